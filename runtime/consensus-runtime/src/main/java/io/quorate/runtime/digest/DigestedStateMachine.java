package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Wraps a state machine, and lets it pause at the {@link DigestPositions}, where it splits batches of decisions. A
 * digest position need not hold a command; of several that no command separates, only the last may be reported.
 */
public final class DigestedStateMachine implements StateMachine {

    private final StateMachine machine;
    private final DigestPositions positions;

    /** Digest positions up to this one are reported, or passed over. */
    private long passed;

    public DigestedStateMachine(StateMachine machine, DigestPositions positions) {
        this.machine = machine;
        this.positions = positions;
        this.passed = machine.lastApplied();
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
            long next = positions.firstAfter(before);
            // Positions ascend, so at most next - before decisions lie up to the next digest.
            int to = from + (int) Math.min(decisions.size() - from, next - before);
            while (decisions.get(to - 1).position() > next) {
                to--;
            }
            results.addAll(machine.apply(decisions.subList(from, to)));
            if (results.size() < to) {
                break;
            }
            from = to;
        }
        digestIfDue(machine.lastApplied());
        return results;
    }

    /** Takes a digest if one is due, now that everything up to {@code position} is applied. */
    private void digestIfDue(long position) {
        long due = positions.lastUpTo(position);
        if (due > passed && due >= machine.lastApplied()) {
            passed = due;
            if (machine.lastApplied() < due) {
                machine.skipTo(due);
            }
            positions.reached(due);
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
        passed = position;
    }

    @Override
    public void close() {
        machine.close();
    }
}
