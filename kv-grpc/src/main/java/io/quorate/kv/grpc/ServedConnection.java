package io.quorate.kv.grpc;

import io.grpc.Attributes;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** A client's connection, seen from the node. */
final class ServedConnection {

    static final Attributes.Key<ServedConnection> KEY = Attributes.Key.create("served-connection");

    /** Answers up to this size are not counted, those to plain writes among them. */
    private static final int SMALL_BYTES = 4 << 10;

    /** A client needs one stream; a proxy may carry the streams of several clients. */
    private static final int STREAMS_MAX = 16;

    private final KvCaller peer;
    private final BooleanSupplier place;
    private final long unreadBytesMax;
    private final AtomicLong unreadBytes = new AtomicLong();
    private final AtomicInteger streams = new AtomicInteger();
    private final CallCount calls;
    private volatile boolean admitted;

    /**
     * @param peer the client's address and certificate
     * @param place takes one of the places of connections that are served, if one is free
     */
    ServedConnection(KvCaller peer, BooleanSupplier place, FrontEndLimits limits) {
        this.peer = peer;
        this.place = place;
        this.unreadBytesMax = limits.unreadBytesMax();
        this.calls = new CallCount(limits.callsMax());
    }

    KvCaller peer() {
        return peer;
    }

    /**
     * Whether its calls are served. The first call reserves one of the places for connections, if
     * one is free.
     */
    boolean admit() {
        return admitted || takePlace();
    }

    private synchronized boolean takePlace() {
        admitted = admitted || place.getAsBoolean();
        return admitted;
    }

    /** Whether one more stream of many calls is served; call {@link #streamEnded} after it. */
    boolean admitStream() {
        return streams.incrementAndGet() <= STREAMS_MAX;
    }

    /** The running calls of its shared streams. */
    CallCount calls() {
        return calls;
    }

    void streamEnded() {
        streams.decrementAndGet();
    }

    boolean isAdmitted() {
        return admitted;
    }

    /** The answer to a call, until the client has read it or gone. */
    final class Answer {
        private long bytes;
        private boolean over;

        /** Returns false if the client leaves too much unread for one more answer. */
        boolean fits(int size) {
            return size <= SMALL_BYTES || fitsToo(size);
        }

        private synchronized boolean fitsToo(int size) {
            if (over) {
                return true;
            }
            if (unreadBytes.addAndGet(size) > unreadBytesMax) {
                unreadBytes.addAndGet(-size);
                return false;
            }
            bytes += size;
            return true;
        }

        /** An answer is on its way, with a client that reads. */
        void taken(int size) {
            if (size > SMALL_BYTES) {
                forget(size);
            }
        }

        private synchronized void forget(int size) {
            if (!over) {
                unreadBytes.addAndGet(-size);
                bytes -= size;
            }
        }

        /** The client has read nearly all that was sent so far. */
        synchronized void taken() {
            unreadBytes.addAndGet(-bytes);
            bytes = 0;
        }

        synchronized void over() {
            over = true;
            taken();
        }
    }
}
