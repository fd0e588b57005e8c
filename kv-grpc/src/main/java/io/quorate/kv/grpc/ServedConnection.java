package io.quorate.kv.grpc;

import io.grpc.Attributes;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** The node's state for one client connection, with which it enforces the per-connection limits. */
final class ServedConnection {

    static final Attributes.Key<ServedConnection> KEY = Attributes.Key.create("served-connection");

    /**
     * Replies up to this size, which include those to plain writes, do not count as unread bytes.
     */
    private static final int SMALL_BYTES = 4 << 10;

    /** A client needs one stream; a proxy may carry the streams of several clients. */
    private static final int STREAMS_MAX = 16;

    private final KvCaller peer;
    private final BooleanSupplier reserveSlot;
    private final long unreadBytesMax;
    private final AtomicLong unreadBytes = new AtomicLong();
    private final AtomicInteger streams = new AtomicInteger();
    private final CallLimit calls;
    private volatile boolean admitted;

    /**
     * @param peer the client's address and certificate
     * @param reserveSlot reserves one of the front end's connection slots, and returns false if
     *     none is free
     */
    ServedConnection(KvCaller peer, BooleanSupplier reserveSlot, FrontEndLimits limits) {
        this.peer = peer;
        this.reserveSlot = reserveSlot;
        this.unreadBytesMax = limits.unreadBytesMax();
        this.calls = new CallLimit(limits.callsMax());
    }

    KvCaller peer() {
        return peer;
    }

    /**
     * Whether this connection's calls are served. The first call reserves a connection slot, if one
     * is free.
     */
    boolean admit() {
        return admitted || takeSlot();
    }

    private synchronized boolean takeSlot() {
        admitted = admitted || reserveSlot.getAsBoolean();
        return admitted;
    }

    /**
     * Counts a new shared stream, and returns whether it is within the limit. Call {@link
     * #streamEnded} in either case.
     */
    boolean admitStream() {
        return streams.incrementAndGet() <= STREAMS_MAX;
    }

    /** The calls in flight on this connection's shared streams. */
    CallLimit calls() {
        return calls;
    }

    void streamEnded() {
        streams.decrementAndGet();
    }

    boolean isAdmitted() {
        return admitted;
    }

    /** The share that one call or stream has in the connection's unread bytes. */
    final class UnreadBytes {
        private long bytes;
        private boolean closed;

        /** Counts a reply as unread, or returns false if that would exceed the limit. */
        boolean reserve(int size) {
            return size <= SMALL_BYTES || reserveLarge(size);
        }

        private synchronized boolean reserveLarge(int size) {
            if (closed) {
                return true;
            }
            if (unreadBytes.addAndGet(size) > unreadBytesMax) {
                unreadBytes.addAndGet(-size);
                return false;
            }
            bytes += size;
            return true;
        }

        /** Stops counting a reply that was written while the client was keeping up. */
        void release(int size) {
            if (size > SMALL_BYTES) {
                releaseLarge(size);
            }
        }

        private synchronized void releaseLarge(int size) {
            if (!closed) {
                unreadBytes.addAndGet(-size);
                bytes -= size;
            }
        }

        /** Stops counting all earlier replies, because the client has read nearly all of them. */
        synchronized void releaseAll() {
            unreadBytes.addAndGet(-bytes);
            bytes = 0;
        }

        synchronized void close() {
            closed = true;
            releaseAll();
        }
    }
}
