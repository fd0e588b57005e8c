package io.quorate.transport.net;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the delivery of the envelopes that one remote node sends on one channel. Only the newest connection
 * delivers; envelopes that still arrive on an older one are dropped.
 */
public final class InboundLane {

    private final AtomicReference<@Nullable Inflow> newest = new AtomicReference<>();

    /**
     * Makes {@code flow} the newest connection, and closes the previous connection. With null, no connection delivers
     * any more.
     */
    public void take(@Nullable Inflow flow) {
        Inflow before = newest.getAndSet(flow);
        if (before != null) {
            before.end("replaced by a newer connection");
        }
    }

    /**
     * Runs {@code delivery} under this object's lock. {@code delivery} is passed a function that tells whether
     * {@code flow} is still the newest connection, and must call it before delivering each envelope.
     */
    @SuppressWarnings("ReferenceEquality")
    public synchronized void deliver(Inflow flow, Consumer<BooleanSupplier> delivery) {
        delivery.accept(() -> flow == newest.get());
    }
}
