package io.quorate.kv.resp.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.blocking.BlockingRequest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The queue of waiters that compete for one key, the oldest first. They retry in rounds: an event starts a round with
 * one waiter, and the result of each retry determines the size of the next round.
 *
 * <p>Invariant: if the key has an element for an idle waiter, then a round is running or due, or an event for the key
 * has yet to arrive.
 */
final class Line {

    private final Bytes key;
    private final Object name;
    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private int idle;
    private int running;
    private int lastTurns;
    private int nextTurns;

    /** Whether the key may have changed since the last round began. */
    private boolean signalled;

    /** Creates a line. The name distinguishes it from other lines of the same key. */
    Line(Bytes key, Object name) {
        this.key = key;
        this.name = name;
    }

    Bytes key() {
        return key;
    }

    Object name() {
        return name;
    }

    Set<Waiter> waiters() {
        return waiters;
    }

    boolean hasIdleWaiter() {
        return idle > 0;
    }

    void countIdle(int change) {
        idle += change;
    }

    void signal() {
        signalled = true;
    }

    /**
     * Sets the size of the next round of retries from the {@code amount} of elements that a probe (a read-only check of
     * the key) has found.
     */
    void found(BlockingRequest request, long amount) {
        lastTurns = amount == 0 ? 0 : lastTurns;
        nextTurns = amount == 0 ? 0 : request.turns(amount, lastTurns);
    }

    void endTurn() {
        running--;
    }

    /**
     * Begins the next round of retries if one is due, and returns the waiters to retry, the oldest first. To keep
     * arrival order, the round stops before the first waiter that is busy with another attempt. If that leaves no
     * waiter to retry, the round stays due.
     */
    List<Waiter> beginRound() {
        int turns = running > 0 ? 0 : Math.max(nextTurns, signalled ? 1 : 0);
        List<Waiter> round = new ArrayList<>();
        for (Waiter waiter : waiters) {
            if (round.size() == turns || waiter.state != Waiter.State.IDLE) {
                break;
            }
            round.add(waiter);
        }
        if (!round.isEmpty()) {
            running = round.size();
            lastTurns = running;
            nextTurns = 0;
            signalled = false;
        }
        return round;
    }
}
