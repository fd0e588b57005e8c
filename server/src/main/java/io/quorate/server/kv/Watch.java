package io.quorate.server.kv;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.ReadMode;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvChange;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.protocol.KvStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One client's stream of changes. It reads the next page whenever the client has capacity for it, and keeps only that
 * page in memory. A slow client falls behind, and fails once the changes that it has not seen have left the history.
 * While the group has no leader, the watch waits up to a timeout for a new one.
 *
 * <p>Invariant: one page is read at a time, and each begins where the last one ended.
 */
final class Watch implements KvStream {

    /**
     * The read mode of watches. A node that has been out of contact with the leader for longer than this staleness
     * bound ends its watches, since it gets no new changes.
     */
    private static final ReadMode IN_CONTACT = new ReadMode.Stale(Duration.ofSeconds(10));

    /** How long a watch retries while the engine refuses its reads. */
    static final long REFUSAL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Pages above this size, which come from large transactions, count against a memory limit for all watches. */
    static final int LARGE_PAGE_BYTES = 128 << 10;

    /** The receiver of the changes. */
    interface Client {
        /** Whether the client accepts another page now. If not, it calls {@link Watch#wake} once it does. */
        boolean hasRoom();

        void send(ChangePage page);

        /** Ends the stream with an error. No call follows. */
        void end(Throwable failure);
    }

    /**
     * The parts that all watches of a node share.
     *
     * @param largeBytes the remaining memory budget for large pages
     * @param nanoTime the clock
     * @param onEnd called when a watch ends
     */
    record Shared(
            KvDatabase database,
            Semaphore largeBytes,
            int largeBytesMax,
            LongSupplier nanoTime,
            Consumer<Watch> onEnd) {}

    private final Shared shared;
    private final Client client;
    private ChangeQuery query;
    private boolean reading;

    /** Whether {@link #wake} was called while a page was being read. */
    private boolean wokenWhileReading;

    /** Whether a heartbeat is due, so that the next page is sent even if it is empty. */
    private boolean heartbeatDue;

    private boolean refused;
    private long refusedSinceNanos;

    /**
     * The bytes that this watch's last page has taken from the memory budget that all watches share for large pages.
     */
    private int heldBytes;

    private boolean ended;

    Watch(Shared shared, ChangeQuery query, Client client) {
        this.shared = shared;
        this.query = query;
        this.client = client;
    }

    /** Sends a page even if it is empty, so that the client learns the current version. Called once a second. */
    void heartbeat() {
        synchronized (this) {
            heartbeatDue = true;
        }
        wake();
    }

    /**
     * Sends the changes that were just applied. If the watch keeps up, they are in memory, and only its heartbeats
     * check that the node is in contact with a leader.
     */
    void onApplied() {
        synchronized (this) {
            Optional<ChangePage> page = ended || reading || refused || heartbeatDue || !client.hasRoom()
                    ? Optional.empty()
                    : shared.database().appliedChanges(query);
            if (page.isPresent() && bytes(page.get()) <= LARGE_PAGE_BYTES) {
                release();
                send(page.get());
                return;
            }
        }
        wake();
    }

    private void send(ChangePage page) {
        if (heartbeatDue || !page.changes().isEmpty()) {
            heartbeatDue = false;
            client.send(page);
        }
        query = query.from(page.throughVersion() + 1);
    }

    /** Reads the next page. Called when there may be more changes, or the client has more capacity. */
    @Override
    public void wake() {
        ChangeQuery next;
        synchronized (this) {
            wokenWhileReading = reading;
            if (ended || reading || !client.hasRoom()) {
                return;
            }
            release();
            reading = true;
            next = query;
        }
        shared.database().changes(next, IN_CONTACT).whenComplete(this::read);
    }

    private void read(@Nullable ChangePage page, @Nullable Throwable failure) {
        if (failure != null || page == null) {
            failed(failure == null ? new IllegalStateException("no page was read") : failure);
            return;
        }
        int bytes = bytes(page);
        if (!take(bytes)) {
            failed(new ConsensusError.Overloaded("bytes of large changes in flight to watches", shared.largeBytesMax())
                    .asException());
            return;
        }
        boolean hasMore;
        synchronized (this) {
            reading = false;
            refused = false;
            if (ended) {
                release();
                return;
            }
            boolean moved = page.throughVersion() >= query.fromVersion();
            send(page);
            hasMore = wokenWhileReading || moved;
        }
        if (hasMore) {
            wake();
        }
    }

    private static int bytes(ChangePage page) {
        long bytes = 0;
        for (KvChange change : page.changes()) {
            bytes += change.key().size();
            if (change.value().isPresent()) {
                bytes += change.value().get().size();
            }
        }
        return (int) Math.min(Integer.MAX_VALUE, bytes);
    }

    private synchronized boolean take(int bytes) {
        int large = bytes <= LARGE_PAGE_BYTES ? 0 : Math.min(bytes, shared.largeBytesMax());
        if (!shared.largeBytes().tryAcquire(large)) {
            return false;
        }
        heldBytes += large;
        return true;
    }

    private synchronized void release() {
        shared.largeBytes().release(heldBytes);
        heldBytes = 0;
    }

    /** Retries at the next heartbeat or change, unless the failure is permanent or has outlasted the timeout. */
    private void failed(Throwable failure) {
        synchronized (this) {
            if (isTransient(failure) && mayRetry()) {
                reading = false;
                return;
            }
        }
        end(failure);
    }

    private boolean mayRetry() {
        long now = shared.nanoTime().getAsLong();
        if (!refused) {
            refused = true;
            refusedSinceNanos = now;
        }
        return now - refusedSinceNanos < REFUSAL_TIMEOUT_NANOS;
    }

    private static boolean isTransient(Throwable failure) {
        if (!(FutureFailure.of(failure) instanceof ConsensusException refusal)) {
            return false;
        }
        ConsensusError error = refusal.error();
        return error instanceof ConsensusError.NotLeader
                || error instanceof ConsensusError.NoQuorum
                || error instanceof ConsensusError.LeadershipLost
                || error instanceof ConsensusError.Timeout
                || error instanceof ConsensusError.Overloaded;
    }

    /** Ends the watch with an error, unless it has ended. */
    void end(Throwable failure) {
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            release();
            client.end(failure);
        }
        shared.onEnd().accept(this);
    }

    /** Called when the client has gone. */
    @Override
    public void cancel() {
        synchronized (this) {
            ended = true;
            release();
        }
        shared.onEnd().accept(this);
    }
}
