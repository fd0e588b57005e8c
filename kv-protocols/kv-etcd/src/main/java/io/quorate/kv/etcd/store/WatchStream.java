package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.v3.WatchRequest;

/** The watches of one client's stream. Thread-safe; no method blocks. */
public interface WatchStream extends AutoCloseable {

    /**
     * Runs a task once the node handles this stream's requests. A node that has just started first waits for a leader,
     * and queues requests without a limit meanwhile.
     */
    void whenOpen(Runnable task);

    /** Handles a request. Requests take effect in the order of the calls. */
    void request(WatchRequest request);

    /** Called when the {@link WatchSink} is ready again. */
    void onReady();

    /** Ends all watches of the stream. A few responses may still reach the sink. */
    @Override
    void close();
}
