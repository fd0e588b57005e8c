package io.quorate.kv.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tracks the client connections of a front end. A connection takes one of a limited number of slots
 * at its first call. Its certificate is read once, when it opens.
 */
final class ServedConnections extends ServerTransportFilter {

    private final FrontEndLimits limits;
    private final AtomicInteger slots = new AtomicInteger();

    ServedConnections(FrontEndLimits limits) {
        this.limits = limits;
    }

    @Override
    public Attributes transportReady(Attributes attributes) {
        return attributes.toBuilder()
                .set(
                        ServedConnection.KEY,
                        new ServedConnection(
                                KvCaller.ofPeer(
                                        attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                                        attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION)),
                                this::takeSlot,
                                limits))
                .build();
    }

    @Override
    public void transportTerminated(Attributes attributes) {
        // The attributes are null if the connection closed before it was ready.
        ServedConnection ended = attributes == null ? null : attributes.get(ServedConnection.KEY);
        if (ended != null && ended.isAdmitted()) {
            slots.decrementAndGet();
        }
    }

    /** The number of open connections that have made a call. */
    int count() {
        return slots.get();
    }

    private boolean takeSlot() {
        boolean free = slots.incrementAndGet() <= limits.connectionsMax();
        if (!free) {
            slots.decrementAndGet();
        }
        return free;
    }
}
