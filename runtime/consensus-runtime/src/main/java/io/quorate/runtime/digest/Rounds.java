package io.quorate.runtime.digest;

import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.runtime.digest.DigestMessages.Answer;
import io.quorate.runtime.digest.DigestMessages.Request;
import io.quorate.runtime.digest.DigestMessages.Stage;
import io.quorate.runtime.digest.Round.Outcome;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Finds a position at which all members can give a sample, without writing to the log: the present one if the group is
 * idle, and otherwise one that it will soon reach. Used on the loop lane.
 */
final class Rounds {

    private static final int ATTEMPTS_MAX = 6;

    /** How long the group's pace is measured before the first attempt. */
    private static final long MEASURE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** How far ahead the position lies, in time. It doubles whenever a member has missed it. */
    private static final long LEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final PeerCalls calls;
    private final Lanes lanes;
    private final Samples samples;
    private final LongSupplier decided;
    private final Progress progress = new Progress(OperationProgress.Kind.DIGEST);
    private long lastRound;
    private long compared;

    /** @param seed differs between nodes and boots */
    Rounds(PeerCalls calls, Lanes lanes, Samples samples, LongSupplier decided, long seed) {
        this.calls = calls;
        this.lanes = lanes;
        this.samples = samples;
        this.decided = decided;
        this.lastRound = seed;
    }

    /** Notes that the rejections up to a position need not be compared again. */
    void onCompared(long position) {
        compared = Math.max(compared, position);
    }

    /** Collects the rejections alone, which members can report for a position that has passed. */
    CompletableFuture<Outcome> ofRejections(Collection<NodeId> members) {
        Request request = new Request(++lastRound, samples.position(), false, compared);
        return new Round(calls, lanes, request, PATIENCE_NANOS).ask(members);
    }

    /** Collects the rejections and the states at this replica's position, which members may have passed. */
    CompletableFuture<Outcome> ofIdleStates(Collection<NodeId> members) {
        Request request = new Request(++lastRound, samples.position(), true, compared);
        return new Round(calls, lanes, request, PATIENCE_NANOS).ask(members);
    }

    /** The furthest position that a member's state has at present. */
    CompletableFuture<Long> furthest(Collection<NodeId> members) {
        return new Round(calls, lanes, new Request(++lastRound, 0, false, compared), PATIENCE_NANOS)
                .ask(members)
                .thenApply(Rounds::furthestOf);
    }

    private static long furthestOf(Outcome outcome) {
        return outcome.answers().values().stream()
                .mapToLong(Answer::position)
                .max()
                .orElse(0);
    }

    /** Empty unless states are being collected. Any thread may ask. */
    Optional<OperationProgress> progress() {
        return progress.read();
    }

    /** Collects the rejections and the states. Only one such search runs at a time. */
    CompletableFuture<Outcome> ofStates(Collection<NodeId> members) {
        Search search = new Search();
        search.measureAndAsk(members);
        return search.result;
    }

    private final class Search {
        private final CompletableFuture<Outcome> result = new CompletableFuture<>();
        private int attempts;
        private long leadNanos = LEAD_NANOS;
        private long furthest;
        private long sinceNanos;
        private long sinceDecided;

        void measureAndAsk(Collection<NodeId> members) {
            progress.begin("chooses a position");
            sinceNanos = lanes.nanoTime();
            sinceDecided = decided.getAsLong();
            lanes.loopAfter(MEASURE_NANOS, () -> ask(members));
        }

        private void ask(Collection<NodeId> members) {
            double pace = (double) Math.max(0, decided.getAsLong() - sinceDecided)
                    / Math.max(1, lanes.nanoTime() - sinceNanos);
            long position = pace == 0
                    ? Math.max(furthest, samples.position())
                    : Math.max(furthest, decided.getAsLong()) + (long) (pace * leadNanos);
            Request request = new Request(++lastRound, position, true, compared);
            Round round = new Round(calls, lanes, request, PATIENCE_NANOS + 2 * leadNanos);
            progress.follow("waits for the members", round::progress);
            round.ask(members).thenAccept(this::onOutcome);
        }

        private void onOutcome(Outcome outcome) {
            Collection<NodeId> answering = outcome.answers().keySet();
            furthest = furthestOf(outcome);
            boolean isMissed = outcome.hasAny(Stage.MISSED);
            boolean isUnreached =
                    outcome.hasAny(Stage.BEHIND) && furthest < outcome.request().position();
            if (++attempts == ATTEMPTS_MAX || !(isMissed || isUnreached)) {
                progress.end();
                result.complete(outcome);
            } else if (isMissed) {
                leadNanos *= 2;
                ask(answering);
            } else {
                measureAndAsk(answering);
            }
        }
    }
}
