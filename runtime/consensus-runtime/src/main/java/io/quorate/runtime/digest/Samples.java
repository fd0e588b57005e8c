package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.runtime.digest.DigestMessages.Answer;
import io.quorate.runtime.digest.DigestMessages.Request;
import io.quorate.runtime.digest.DigestMessages.Stage;
import io.quorate.runtime.digest.StateReader.Reading;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One replica's side of comparisons: it notes the positions that peers ask for, and answers with its {@link Sample} of
 * each. Thread-safe; answering never waits for the state machine.
 */
final class Samples implements DigestPositions {

    private static final int ROUNDS_MAX = 8;

    /** A request that was not repeated for this long is not worth a digest. */
    private static final long ABANDONED_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** A request for the state. Guarded by the enclosing object. */
    private static final class Wanted {
        final long position;
        long askedNanos;

        /** The {@link Sample#version} when the state was read. */
        int version;

        /** The reader's {@link StateReader#endedUses} when a miss was first answered. */
        OptionalInt missedAt = OptionalInt.empty();

        /** Null until the state has reached the position; cancelled if it has missed it. */
        @Nullable
        CompletableFuture<Reading> reading;

        Wanted(long position) {
            this.position = position;
        }

        void miss() {
            reading = new CompletableFuture<>();
            reading.cancel(false);
        }
    }

    private final IntSupplier version;
    private final StateReader reader;
    private final Optional<Rejections> rejections;
    private final LongSupplier nanoTime;

    /** By round, the least recently asked first. */
    private final Map<Long, Wanted> wanted = new LinkedHashMap<>(2, 0.75f, true);

    private volatile boolean isWaiting;

    /** Where the state is. Changes only after all that belongs to the position is recorded. */
    private volatile long position;

    private volatile long answered;

    /** @param hasRejections whether the results are those of a typed state machine */
    Samples(IntSupplier version, long position, boolean hasRejections, StateReader reader, LongSupplier nanoTime) {
        this.version = version;
        this.position = position;
        this.rejections = hasRejections ? Optional.of(new Rejections(position)) : Optional.empty();
        this.reader = reader;
        this.nanoTime = nanoTime;
    }

    long position() {
        return position;
    }

    /** The highest position of a sample that this replica has given. */
    long answered() {
        return answered;
    }

    long newestRejection() {
        return rejections.map(Rejections::newest).orElse(0L);
    }

    /** Whether a request waits for the state to reach its position. */
    boolean isWaiting() {
        return isWaiting;
    }

    synchronized Answer answer(Request request) {
        long now = position;
        Optional<CompletableFuture<Reading>> reading = request.withState()
                ? readingFor(request, now)
                : Optional.of(CompletableFuture.completedFuture(Reading.NONE));
        // Asked once and first, since another thread may cancel the reading at any moment.
        boolean isDone = reading.isPresent() && reading.get().isDone();
        if (isDone && reading.get().isCancelled()) {
            return new Answer(isStillTaken(request) ? Stage.WORKING : Stage.MISSED, now);
        }
        if (!isDone || now < request.position()) {
            boolean isReached = now >= request.position() || (request.withState() && reading.isPresent());
            return new Answer(isReached ? Stage.WORKING : Stage.BEHIND, now);
        }
        answered = Math.max(answered, request.position());
        return new Answer(
                Stage.DONE, now, Optional.of(sample(request, reading.get().join())));
    }

    /**
     * Whether the snapshot or digest that has made a request miss its position still runs. The caller hears of the miss
     * only afterwards, since it would miss its next position too.
     */
    private boolean isStillTaken(Request request) {
        Wanted asked = Objects.requireNonNull(wanted.get(request.round()));
        int ended = reader.endedUses();
        asked.missedAt = OptionalInt.of(asked.missedAt.orElse(ended));
        return !reader.isFree() && asked.missedAt.getAsInt() == ended;
    }

    private Sample sample(Request request, Reading reading) {
        rejections.ifPresent(known -> known.release(request.compared()));
        Wanted asked = request.withState() ? wanted.get(request.round()) : null;
        return new Sample(
                asked == null ? version.getAsInt() : asked.version,
                rejections.map(known -> known.upTo(request.position())).orElse(RejectedPositions.UNKNOWN),
                reading.state(),
                reading.problem());
    }

    private Optional<CompletableFuture<Reading>> readingFor(Request request, long now) {
        Wanted asked = wanted.computeIfAbsent(request.round(), round -> new Wanted(request.position()));
        asked.askedNanos = nanoTime.getAsLong();
        if (wanted.size() > ROUNDS_MAX) {
            wanted.remove(wanted.keySet().iterator().next());
        }
        dropWaiting(now);
        return Optional.ofNullable(asked.reading);
    }

    /** Gives up the requests that are abandoned, or below {@code reached}. */
    private void dropWaiting(long reached) {
        long now = nanoTime.getAsLong();
        waiting()
                .filter(each -> each.position < reached || now - each.askedNanos > ABANDONED_NANOS)
                .forEach(Wanted::miss);
        isWaiting = waiting().findAny().isPresent();
    }

    private Stream<Wanted> waiting() {
        return wanted.values().stream().filter(each -> each.reading == null);
    }

    private LongStream waitingPositions() {
        return waiting().mapToLong(each -> each.position);
    }

    /** Whether this replica's present state gave {@code digest} in a round. */
    synchronized boolean gave(long round, Bytes digest) {
        return Optional.ofNullable(wanted.get(round))
                .map(asked -> asked.reading)
                .filter(reading -> reading.isDone() && !reading.isCancelled())
                .flatMap(reading -> reading.join().state())
                .filter(state -> state.digest().equals(digest))
                .isPresent();
    }

    /** Answers the requests for the present position without a state. */
    void decline(String problem) {
        claim(position, CompletableFuture.completedFuture(new Reading(Optional.empty(), problem)));
    }

    // ---- with exclusive use of the state machine ----

    @Override
    public synchronized long lastUpTo(long limit) {
        return waitingPositions().filter(each -> each <= limit).max().orElse(0);
    }

    @Override
    public synchronized long firstAfter(long limit) {
        return waitingPositions().filter(each -> each > limit).min().orElse(Long.MAX_VALUE);
    }

    @Override
    public void reached(long reached) {
        CompletableFuture<Reading> shared = new CompletableFuture<>();
        if (reader.isFree() && claim(reached, shared)) {
            reader.read().whenComplete((reading, cancelled) -> {
                if (cancelled == null) {
                    shared.complete(reading);
                } else {
                    shared.cancel(false);
                }
            });
        }
    }

    /** Gives {@code reading} to the requests for a position, and returns whether there are any. */
    private synchronized boolean claim(long reached, CompletableFuture<Reading> reading) {
        dropWaiting(reached);
        List<Wanted> due = waiting().filter(each -> each.position == reached).toList();
        for (Wanted each : due) {
            each.reading = reading;
            each.version = version.getAsInt();
        }
        isWaiting = waiting().findAny().isPresent();
        return !due.isEmpty();
    }

    /** Records a batch, and returns whether a command was rejected. */
    boolean onApplied(List<Decision> decisions, List<Bytes> results) {
        boolean isRejected = rejections.isPresent() && rejections.get().record(decisions, results);
        position = decisions.get(decisions.size() - 1).position();
        return isRejected;
    }

    void onSkipped(long reached) {
        position = Math.max(position, reached);
    }

    /** Forgets what the replaced state gave. */
    synchronized void onRestored(long reached) {
        rejections.ifPresent(known -> known.restartAt(reached));
        wanted.values().removeIf(each -> each.reading != null);
        position = reached;
    }
}
