package io.quorate.kv.grpc;

import io.grpc.Attributes;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.Overload;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** The node's state for one client connection, with which it enforces the per-connection limits. */
public final class ServedConnection {

    static final Attributes.Key<ServedConnection> KEY = Attributes.Key.create("served-connection");

    /**
     * Replies up to this size do not count towards the limit on unread bytes. All replies to plain writes are this
     * small.
     */
    private static final int SMALL_BYTES = BufferLimit.CALL_BYTES;

    /**
     * The most shared call streams on one connection. A client needs only one, but a proxy may carry the streams of
     * several clients.
     */
    private static final int STREAMS_MAX = 16;

    private final KvCaller peer;
    private final ConnectionLimit.Permit permit;
    private final BufferLimit buffers;
    private final long unreadBytesMax;
    private final AtomicLong unreadBytes = new AtomicLong();
    private final AtomicInteger streams = new AtomicInteger();
    private final CallLimit calls;

    /** The wake-up actions of the streams that are paused because the client has too many unread bytes. */
    private final Set<Runnable> pausedStreams = ConcurrentHashMap.newKeySet();

    /** @param peer the client's address and certificate */
    ServedConnection(KvCaller peer, ConnectionLimit.Permit permit, ClientBudget budget) {
        this.peer = peer;
        this.permit = permit;
        this.buffers = budget.buffers();
        this.unreadBytesMax = budget.limits().unreadBytesMax();
        this.calls = new CallLimit(budget.limits().callsMax());
    }

    /** The client's address and certificate. */
    public KvCaller peer() {
        return peer;
    }

    /** The node's memory for clients. */
    BufferLimit buffers() {
        return buffers;
    }

    /**
     * Whether the connection limit lets this connection make a call. Calls of other nodes and of operators are
     * privileged, and may exceed the limit.
     */
    public boolean admit(boolean privileged) {
        return privileged ? permit.admitPrivileged() : permit.admit();
    }

    /** Counts this connection for a namespace; false if that has its share of them already. */
    public boolean admitTo(ClientBudget ofNamespace) {
        return ofNamespace.admit(permit);
    }

    /** Starts to close the connection, without waiting for its calls. */
    public void disconnect() {
        permit.disconnect();
    }

    /**
     * Opens a share of the node's buffer memory for one call or stream. If the client stalls while the share holds
     * memory, the whole connection is closed, since that is the only way to make gRPC free unread replies.
     *
     * @param limit the memory of the node, or of a namespace
     * @param waitsForClient whether the call is waiting for the client; if not, a stall does not close the connection
     */
    public BufferLimit.Share openShare(BufferLimit limit, BooleanSupplier waitsForClient) {
        return limit.open(() -> {
            if (waitsForClient.getAsBoolean()) {
                permit.disconnect();
            }
        });
    }

    /**
     * Counts a new shared stream, and returns whether it is within the limit. Call {@link #streamEnded} in either case.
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

    /**
     * Whether a stream that can pause should send another reply. Such streams use only half of the limit on unread
     * bytes, and leave the rest to other calls.
     *
     * @param wake if the result is false, runs once when the client has caught up; it may run on any thread, and while
     *     a lock is held
     */
    public boolean hasRoomForStream(Runnable wake) {
        if (unreadBytes.get() < unreadBytesMax / 2) {
            return true;
        }
        pausedStreams.add(wake);
        wakeStreams();
        return false;
    }

    /**
     * Wakes all paused streams, but only once the unread bytes are well below the level at which they pause. Otherwise
     * each reply that the client reads would wake them all.
     */
    private void wakeStreams() {
        if (!pausedStreams.isEmpty() && unreadBytes.get() <= unreadBytesMax / 2 - unreadBytesMax / 8) {
            for (Runnable wake : List.copyOf(pausedStreams)) {
                if (pausedStreams.remove(wake)) {
                    wake.run();
                }
            }
        }
    }

    /** Counts the unread bytes of one call or stream, as part of the connection's total. */
    public final class UnreadBytes {
        private final BufferLimit.Share memory;
        private long bytes;
        private boolean closed;

        /** Counts against the node's memory. */
        public UnreadBytes() {
            this(buffers);
        }

        /** Counts against the memory of a namespace. */
        public UnreadBytes(BufferLimit limit) {
            this.memory = openShare(limit, () -> true);
        }

        /**
         * Counts a reply as unread and returns empty. If the reply would exceed a limit, returns that limit instead.
         */
        Optional<Overload> reserve(int size) {
            return size <= SMALL_BYTES ? Optional.empty() : reserveLarge(size, unreadBytesMax);
        }

        /**
         * Like {@link #reserve}, for an API whose replies have no maximum size. The connection's limit on unread bytes
         * is raised by {@code size} for this reply; the node's memory limit still applies.
         */
        public Optional<Overload> reserveAnySize(int size) {
            return size <= SMALL_BYTES ? Optional.empty() : reserveLarge(size, unreadBytesMax + size);
        }

        private synchronized Optional<Overload> reserveLarge(int size, long bytesMax) {
            if (closed) {
                return Optional.empty();
            }
            boolean fits = unreadBytes.addAndGet(size) <= bytesMax;
            if (!fits || !memory.tryAdd(size)) {
                unreadBytes.addAndGet(-size);
                return Optional.of(fits ? Overload.MEMORY : Overload.UNREAD);
            }
            bytes += size;
            return Optional.empty();
        }

        /**
         * Stops counting a reply of {@code size} bytes as unread. Called when the reply was passed to a gRPC stream
         * that was ready, which shows that the client is keeping up.
         */
        void release(int size) {
            if (size > SMALL_BYTES) {
                releaseLarge(size);
            }
        }

        private synchronized void releaseLarge(int size) {
            if (!closed) {
                unreadBytes.addAndGet(-size);
                memory.add(-size);
                bytes -= size;
            }
        }

        /** Stops counting all earlier replies, because the client has read nearly all of them. */
        public synchronized void releaseAll() {
            unreadBytes.addAndGet(-bytes);
            memory.add(-bytes);
            bytes = 0;
            wakeStreams();
        }

        public synchronized void close() {
            closed = true;
            releaseAll();
            memory.close();
        }
    }
}
