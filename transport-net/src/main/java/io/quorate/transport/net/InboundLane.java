package io.quorate.transport.net;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the deliveries of one caller and channel. Only the newest connection delivers;
 * envelopes that still arrive on an older one are dropped.
 */
public final class InboundLane {

    private final AtomicReference<@Nullable Inflow> newest = new AtomicReference<>();

    /**
     * Makes {@code flow} the newest connection, and closes the previous one. Null only closes it.
     */
    public void take(@Nullable Inflow flow) {
        Inflow before = newest.getAndSet(flow);
        if (before != null) {
            before.end("replaced by a newer connection");
        }
    }

    /**
     * Runs {@code delivery} under the lock of this lane. Before each envelope, it must check the
     * supplier that it is given, which is true while {@code flow} is the newest connection.
     */
    public synchronized void deliver(Inflow flow, Consumer<BooleanSupplier> delivery) {
        delivery.accept(() -> flow == newest.get());
    }
}
