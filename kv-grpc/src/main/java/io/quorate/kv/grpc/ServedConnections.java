package io.quorate.kv.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The connections of clients. Each connection that makes calls takes one of a limited number of
 * places. The names in its certificate are read once.
 */
final class ServedConnections extends ServerTransportFilter {

    private final FrontEndLimits limits;
    private final AtomicInteger places = new AtomicInteger();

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
                                this::takePlace,
                                limits))
                .build();
    }

    @Override
    public void transportTerminated(Attributes attributes) {
        // A connection may end before it was ready.
        ServedConnection ended = attributes == null ? null : attributes.get(ServedConnection.KEY);
        if (ended != null && ended.isAdmitted()) {
            places.decrementAndGet();
        }
    }

    /** The open connections that have made a call. */
    int count() {
        return places.get();
    }

    private boolean takePlace() {
        boolean free = places.incrementAndGet() <= limits.connectionsMax();
        if (!free) {
            places.decrementAndGet();
        }
        return free;
    }
}
