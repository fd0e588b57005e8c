package io.quorate.server.digest;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Wraps a state machine, and takes a digest of its state at each digest position, which is a
 * multiple of the interval. It splits batches of decisions at these positions. A digest position
 * need not hold a command.
 */
final class DigestedStateMachine implements StateMachine {

    private final StateMachine machine;
    private final StateDigests digests;
    private final long interval;

    /** The last digest position that the state has reached. */
    private long lastDigestPosition;

    DigestedStateMachine(StateMachine machine, StateDigests digests) {
        this.machine = machine;
        this.digests = digests;
        this.interval = digests.interval();
        this.lastDigestPosition = digestPositionUpTo(machine.lastApplied());
    }

    private long digestPositionUpTo(long position) {
        return position - position % interval;
    }

    @Override
    public long lastApplied() {
        return machine.lastApplied();
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        List<Bytes> results = new ArrayList<>(decisions.size());
        int from = 0;
        while (from < decisions.size()) {
            long before = decisions.get(from).position() - 1;
            digestIfDue(before);
            long next = digestPositionUpTo(before) + interval;
            int to = from;
            while (to < decisions.size() && decisions.get(to).position() <= next) {
                to++;
            }
            results.addAll(machine.apply(decisions.subList(from, to)));
            from = to;
        }
        digestIfDue(machine.lastApplied());
        return results;
    }

    /** Takes a digest if one is due, now that everything up to {@code position} is applied. */
    private void digestIfDue(long position) {
        long due = digestPositionUpTo(position);
        if (due > lastDigestPosition && due >= machine.lastApplied()) {
            lastDigestPosition = due;
            machine.skipTo(due);
            digests.reached(due);
        }
    }

    @Override
    public void skipTo(long position) {
        digestIfDue(position);
        machine.skipTo(position);
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return machine.prepareSnapshot();
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        machine.restore(position, in);
        lastDigestPosition = digestPositionUpTo(position);
    }

    @Override
    public void close() {
        machine.close();
    }
}
