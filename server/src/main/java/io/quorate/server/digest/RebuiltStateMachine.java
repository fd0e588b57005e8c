package io.quorate.server.digest;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.server.trial.UnavailableSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A state machine whose state came from another replica, and is ahead of this node's log. Until the
 * log has caught up, its decisions are in the state already, and this node's own snapshots are
 * ignored.
 *
 * <p>Invariant: {@link #lastApplied} follows the log from 0 up until it reaches the state.
 */
public final class RebuiltStateMachine implements StateMachine {

    private final StateMachine machine;
    private Runnable whenMet = () -> {};
    private volatile boolean started;
    private long behind;
    private volatile boolean met;

    /** Wraps {@code machine}, whose state is that of another replica. */
    public RebuiltStateMachine(StateMachine machine) {
        this.machine = machine;
    }

    /** Sets the action that runs once when the log has reached the state. */
    public synchronized void onceMet(Runnable action) {
        whenMet = action;
        if (met) {
            action.run();
        }
    }

    /** Called when the engine has started: further snapshots come from other replicas. */
    public void engineStarted() {
        started = true;
    }

    @Override
    public long lastApplied() {
        return met ? machine.lastApplied() : behind;
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        if (met) {
            return machine.apply(decisions);
        }
        long held = machine.lastApplied();
        int known = 0;
        while (known < decisions.size() && decisions.get(known).position() <= held) {
            known++;
        }
        // No client waits for these results: they were decided before this node started.
        List<Bytes> results = new ArrayList<>(Collections.nCopies(known, Bytes.EMPTY));
        if (known < decisions.size()) {
            results.addAll(machine.apply(decisions.subList(known, decisions.size())));
        }
        moveTo(decisions.get(decisions.size() - 1).position());
        return results;
    }

    @Override
    public void skipTo(long position) {
        if (met || position > machine.lastApplied()) {
            machine.skipTo(position);
        }
        moveTo(position);
    }

    private synchronized void moveTo(long position) {
        behind = Math.max(behind, position);
        if (!met && behind >= machine.lastApplied()) {
            met = true;
            whenMet.run();
        }
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return met
                ? machine.prepareSnapshot()
                : new UnavailableSnapshot(
                        behind,
                        "the rebuilt state is ahead of position " + behind + "; try again later");
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        if (met || position > machine.lastApplied()) {
            if (!started) {
                throw new IOException(
                        "the state that this node was given, at position "
                                + machine.lastApplied()
                                + ", is older than this node's own snapshot; rebuild it again");
            }
            machine.restore(position, in);
        }
        moveTo(position);
    }

    @Override
    public void close() {
        machine.close();
    }
}
