package io.quorate.server.kv;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.ReadMode;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvChange;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.protocol.KvStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A watch. It reads one page whenever its client has room for it, and keeps only that page in
 * memory. A slow client falls behind, until the changes that it has not seen are no longer kept.
 * While the group has no leader the watch waits for some time, since only a new leader can decide
 * changes.
 *
 * <p>Invariant: one page is read at a time, and each begins where the last one ended.
 */
final class Watch implements KvStream {

    /** A node that has lost contact for longer serves no watches, since it gets no new changes. */
    private static final ReadMode IN_TOUCH = new ReadMode.Stale(Duration.ofSeconds(10));

    /** How long a watch continues while reads are refused. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Larger pages, from versions that wrote much, count towards a limit for all watches. */
    static final int LARGE_PAGE_BYTES = 128 << 10;

    /** The receiver of the changes. */
    interface Client {
        /**
         * Whether it accepts another page now. If not, it calls {@link Watch#wake} once it does.
         */
        boolean hasRoom();

        void send(ChangePage page);

        /** The last call. */
        void end(Throwable failure);
    }

    /**
     * The parts that all watches of a node share.
     *
     * @param largeBytes the bytes that are left for large pages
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

    /** Whether it was woken while a page was read. */
    private boolean again;

    /** Whether the next page is sent even if it is empty. */
    private boolean ticked;

    private boolean refused;
    private long refusedSinceNanos;

    /** The bytes of the last page, if it was a large one. */
    private int held;

    private boolean ended;

    Watch(Shared shared, ChangeQuery query, Client client) {
        this.shared = shared;
        this.query = query;
        this.client = client;
    }

    /** Called once a second. */
    void tick() {
        synchronized (this) {
            ticked = true;
        }
        wake();
    }

    /** Called when there may be more changes, or more room. */
    @Override
    public void wake() {
        ChangeQuery next;
        synchronized (this) {
            again = reading;
            if (ended || reading || !client.hasRoom()) {
                return;
            }
            release();
            reading = true;
            next = query;
        }
        shared.database().changes(next, IN_TOUCH).whenComplete(this::read);
    }

    private void read(@Nullable ChangePage page, @Nullable Throwable failure) {
        if (failure != null || page == null) {
            failed(failure == null ? new IllegalStateException("no page was read") : failure);
            return;
        }
        int bytes = bytes(page);
        if (!take(bytes)) {
            failed(
                    new ConsensusError.Overloaded(
                                    "bytes of large changes on their way to watches",
                                    shared.largeBytesMax())
                            .asException());
            return;
        }
        boolean goOn;
        synchronized (this) {
            reading = false;
            refused = false;
            if (ended) {
                release();
                return;
            }
            if (ticked || !page.changes().isEmpty()) {
                ticked = false;
                client.send(page);
            }
            boolean moved = page.throughVersion() >= query.fromVersion();
            query = query.from(page.throughVersion() + 1);
            goOn = again || moved;
        }
        if (goOn) {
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
        held += large;
        return true;
    }

    private synchronized void release() {
        shared.largeBytes().release(held);
        held = 0;
    }

    /** Tries again at the next tick or change, unless the failure is final or lasts too long. */
    private void failed(Throwable failure) {
        synchronized (this) {
            if (isPassing(failure) && isPatient()) {
                reading = false;
                return;
            }
        }
        end(failure);
    }

    private boolean isPatient() {
        long now = shared.nanoTime().getAsLong();
        if (!refused) {
            refused = true;
            refusedSinceNanos = now;
        }
        return now - refusedSinceNanos < PATIENCE_NANOS;
    }

    private static boolean isPassing(Throwable failure) {
        if (!(Failures.unwrap(failure) instanceof ConsensusException refusal)) {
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
