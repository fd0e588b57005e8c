package io.quorate.runtime.digest;

import io.quorate.api.NodeId;
import io.quorate.runtime.digest.DigestMessages.Answer;
import io.quorate.runtime.digest.DigestMessages.Request;
import io.quorate.runtime.digest.DigestMessages.Stage;
import io.quorate.runtime.digest.Round.Outcome;
import io.quorate.runtime.host.Lanes;
import io.quorate.runtime.peer.PeerCalls;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Finds a position at which all members can give a sample, without writing to the log: the present
 * one if the group is idle, and otherwise one that it will soon reach. Used on the loop lane.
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
    private long lastRound;
    private long compared;

    /**
     * @param seed differs between nodes and boots
     */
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

    /** Collects the rejections and the states. */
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
            sinceNanos = lanes.nanoTime();
            sinceDecided = decided.getAsLong();
            lanes.loopAfter(MEASURE_NANOS, () -> ask(members));
        }

        private void ask(Collection<NodeId> members) {
            double pace =
                    (double) Math.max(0, decided.getAsLong() - sinceDecided)
                            / Math.max(1, lanes.nanoTime() - sinceNanos);
            long position =
                    pace == 0
                            ? Math.max(furthest, samples.position())
                            : Math.max(furthest, decided.getAsLong()) + (long) (pace * leadNanos);
            Request request = new Request(++lastRound, position, true, compared);
            new Round(calls, lanes, request, PATIENCE_NANOS + 2 * leadNanos)
                    .ask(members)
                    .thenAccept(this::onOutcome);
        }

        private void onOutcome(Outcome outcome) {
            Collection<NodeId> answering = outcome.answers().keySet();
            furthest =
                    outcome.answers().values().stream().mapToLong(Answer::position).max().orElse(0);
            boolean isMissed = outcome.hasAny(Stage.MISSED);
            boolean isUnreached =
                    outcome.hasAny(Stage.BEHIND) && furthest < outcome.request().position();
            if (++attempts == ATTEMPTS_MAX || !(isMissed || isUnreached)) {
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
