package io.quorate.simulation.remote;

import io.quorate.api.ConsensusError;
import io.quorate.testkit.history.CounterHistory;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;

/** The commands of one world's clients, and the history of the counter that they increment. */
final class Requests {

    private static final double KEYED_SHARE = 0.2;
    private static final double REPEATED_SHARE = 0.1;

    /** One command, however often it is submitted. */
    static final class Request {

        final long number;
        final boolean hasKey;
        private int operation;
        private boolean hasEnded;

        private Request(long number, boolean hasKey) {
            this.number = number;
            this.hasKey = hasKey;
        }
    }

    final CounterHistory history = new CounterHistory();
    private final Applied applied;
    private final boolean usesKeys;
    private final List<Request> keyed = new ArrayList<>();
    private long count;
    private int results;

    Requests(Applied applied, boolean usesKeys) {
        this.applied = applied;
        this.usesKeys = usesKeys;
    }

    /** Draws a new request, or repeats one of any client that has an idempotency key. */
    Request next(SimRandom random) {
        if (!keyed.isEmpty() && random.chance(REPEATED_SHARE)) {
            return keyed.get(random.below(keyed.size()));
        }
        Request request = new Request(++count, usesKeys && random.chance(KEYED_SHARE));
        if (!Journal.isRejected(request.number)) {
            request.operation = history.increment(0);
        }
        if (request.hasKey) {
            keyed.add(request);
        }
        return request;
    }

    int results() {
        return results;
    }

    void onResult(Request request, long result) {
        results++;
        applied.checkResult(request.number, result);
        if (!request.hasEnded) {
            request.hasEnded = true;
            history.ended(request.operation, result);
        }
    }

    void onError(Request request, ConsensusError error) {
        boolean isUnknown = error instanceof ConsensusError.Timeout || error instanceof ConsensusError.LeadershipLost;
        if (!isUnknown && !request.hasKey && !Journal.isRejected(request.number)) {
            applied.onRefused(request.number);
            history.refused(request.operation);
        }
    }
}
