package io.quorate.testkit.race;

import io.quorate.api.ConsensusEngine;
import io.quorate.testkit.sim.Fleet;
import java.util.HashSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The clients of a {@link Race} that make one kind of request. They repeat each until it succeeds, and its latency
 * counts from the time when it was due, so an outage is part of it.
 */
final class Callers {

    private static final long RETRY_NANOS = 1_000_000;

    /** If a caller took no time, all callers of a closed loop would stay in one batch for ever. */
    private static final long TURN_NANOS = 10_000;

    /**
     * An open loop gains one part in this many on the syncs, as real ones are a little late. Else the two would keep in
     * step.
     */
    private static final long DRIFT_PARTS = 200;

    /** More would be refused by the engine; they wait here. */
    private static final int IN_FLIGHT_MAX = 8_192;

    private record Request(long dueNanos, long number) implements Comparable<Request> {
        @Override
        public int compareTo(Request other) {
            return Long.compare(number, other.number);
        }
    }

    private final Fleet fleet;
    private final Finish finish;
    private final Supplier<Optional<ConsensusEngine>> server;
    private final Function<ConsensusEngine, CompletionStage<Boolean>> call;
    private final PriorityQueue<Request> waiting = new PriorityQueue<>();
    private Attempts attempts = new Attempts(Optional.empty(), new HashSet<>());
    private boolean isRetryPlanned;
    private boolean isClosedLoop;
    private long beginNanos;
    private long endNanos;
    private long turnNanos;
    private long requestsMax;
    private long requested;
    private long done;
    private long lastDoneNanos;
    private long gapNanos;

    /** The requests that one engine has not answered. */
    private record Attempts(Optional<ConsensusEngine> at, Set<Request> open) {}

    /**
     * @param server the engine that takes the requests now, if there is one
     * @param call makes a request, and completes with whether it has succeeded
     */
    Callers(
            Fleet fleet,
            Finish finish,
            Supplier<Optional<ConsensusEngine>> server,
            Function<ConsensusEngine, CompletionStage<Boolean>> call) {
        this.fleet = fleet;
        this.finish = finish;
        this.server = server;
        this.call = call;
    }

    /** Makes a request now, and after each interval until the end. */
    void startOpenLoop(long intervalNanos, long lengthNanos, long countMax) {
        limit(lengthNanos, countMax);
        requestEvery(intervalNanos - intervalNanos / DRIFT_PARTS);
    }

    /** Keeps this many requests in flight until the end. */
    void startClosedLoop(int outstanding, long lengthNanos, long countMax) {
        limit(lengthNanos, countMax);
        isClosedLoop = true;
        for (int i = 0; i < outstanding; i++) {
            requestInTurn();
        }
    }

    /** The callers of a closed loop share one thread. */
    private void requestInTurn() {
        turnNanos = Math.max(turnNanos, fleet.now()) + TURN_NANOS;
        fleet.after(turnNanos - fleet.now(), () -> {
            if (hasMore()) {
                request();
            }
        });
    }

    private void limit(long lengthNanos, long countMax) {
        beginNanos = fleet.now();
        lastDoneNanos = beginNanos;
        endNanos = beginNanos + lengthNanos;
        requestsMax = countMax;
    }

    private boolean hasMore() {
        return fleet.now() < endNanos && requested < requestsMax;
    }

    private void requestEvery(long intervalNanos) {
        if (hasMore()) {
            request();
            fleet.after(intervalNanos, () -> requestEvery(intervalNanos));
        }
    }

    private void request() {
        finish.requested();
        waiting.add(new Request(fleet.now(), requested++));
        send();
    }

    /** Sends what waits. If another engine serves now, so does what the last has not answered. */
    private void send() {
        Optional<ConsensusEngine> engine = server.get();
        if (!engine.equals(attempts.at())) {
            waiting.addAll(attempts.open());
            attempts.open().clear();
            attempts = new Attempts(engine, new HashSet<>());
        }
        Set<Request> open = attempts.open();
        while (engine.isPresent() && !waiting.isEmpty() && open.size() < IN_FLIGHT_MAX) {
            Request request = waiting.remove();
            open.add(request);
            call.apply(engine.get()).thenAccept(succeeded -> fleet.after(0, () -> onOutcome(request, open, succeeded)));
        }
        if (!isRetryPlanned && done < requested) {
            isRetryPlanned = true;
            fleet.after(RETRY_NANOS, () -> {
                isRetryPlanned = false;
                send();
            });
        }
    }

    private void onOutcome(Request request, Set<Request> open, boolean succeeded) {
        // If the request is not open, it was taken back from this engine.
        if (!open.remove(request) && !(succeeded && waiting.remove(request))) {
            return;
        }
        if (!succeeded) {
            waiting.add(request);
            return;
        }
        done++;
        finish.done(fleet.now() - request.dueNanos());
        gapNanos = Math.max(gapNanos, fleet.now() - lastDoneNanos);
        lastDoneNanos = fleet.now();
        if (isClosedLoop) {
            requestInTurn();
        }
    }

    boolean isFinished() {
        return !hasMore() && done == requested;
    }

    /** Records the pause and the length of the run. */
    void end() {
        finish.gap(isFinished() ? gapNanos : Math.max(gapNanos, fleet.now() - lastDoneNanos));
        finish.lasted(lastDoneNanos - beginNanos);
    }
}
