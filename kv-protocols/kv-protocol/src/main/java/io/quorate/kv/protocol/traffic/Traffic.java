package io.quorate.kv.protocol.traffic;

import java.util.concurrent.CompletableFuture;

/** Synthetic clients that spread their requests over the nodes of a cluster, and watch the keys. */
public interface Traffic extends AutoCloseable {

    /**
     * Begins a client's next step, which consists of one or a few requests. Does not block.
     *
     * @param client any number from 0 up; each client takes one step at a time
     */
    CompletableFuture<?> step(int client);

    /** How many events the watch or subscription has received. */
    long events();

    /** Disconnects. Keys may stay, unless the provider says otherwise. */
    @Override
    void close();
}
