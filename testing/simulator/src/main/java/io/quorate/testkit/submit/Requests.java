package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The requests of the clients in one simulation run, and the checks of their outcomes. */
final class Requests {

    private static final double KEYED_SHARE = 0.3;
    private static final double REPEATED_SHARE = 0.2;

    /** @param key null if the request has no idempotency key */
    record Request(int number, @Nullable String key, Bytes command) {}

    private final Commands commands;
    private final Executions executions;
    private final boolean usesKeys;
    private final List<Request> keyed = new ArrayList<>();
    private int count;
    private int results;
    private long acknowledged;
    private Position latestPosition = Position.START;

    Requests(Commands commands, Executions executions, boolean usesKeys) {
        this.commands = commands;
        this.executions = executions;
        this.usesKeys = usesKeys;
    }

    /** Draws a new request, or repeats an earlier one that has an idempotency key, regardless of that one's outcome. */
    Request next(SimRandom random) {
        if (!keyed.isEmpty() && random.chance(REPEATED_SHARE)) {
            return keyed.get(random.below(keyed.size()));
        }
        count++;
        boolean hasKey = usesKeys && random.chance(KEYED_SHARE);
        Request request = new Request(count, hasKey ? "key-" + count : null, commands.draw(count, random));
        if (hasKey) {
            keyed.add(request);
        }
        return request;
    }

    /** The highest position whose result a client has received; 0 if there is none. */
    long acknowledged() {
        return acknowledged;
    }

    int results() {
        return results;
    }

    /** A request with a key has no order, since other clients repeat it. */
    void requireOrder(Request request, AtomicInteger highestOfClient) {
        if (request.key == null) {
            executions.requireOrder(request.number, highestOfClient);
        }
    }

    void onResult(Request request, Bytes result) {
        results++;
        acknowledged = Math.max(acknowledged, executions.onResult(request.number, result));
    }

    /** The latest position that a client has got with a result. */
    Position latestPosition() {
        return latestPosition;
    }

    /** Returns false if the position lies before that of the command. */
    boolean onPosition(Request request, Positioned<Bytes> result) {
        if (result.position().isAfter(latestPosition)) {
            latestPosition = result.position();
        }
        return result.position().index() >= executions.onResult(request.number, result.value());
    }

    void onError(Request request, ConsensusError error) {
        boolean isUnknown = error instanceof ConsensusError.Timeout || error instanceof ConsensusError.LeadershipLost;
        if (!isUnknown && request.key == null) {
            executions.onRefused(request.number);
        }
    }
}
