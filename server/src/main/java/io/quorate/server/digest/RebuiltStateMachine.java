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
 * A state machine whose state came from another replica, and is ahead of this node's log. Until the log has caught up
 * with the state, it skips the log's decisions and this node's own snapshots, which the state already contains.
 *
 * <p>Invariant: until then, {@link #lastApplied} reports the position that the log has reached, starting at 0.
 */
public final class RebuiltStateMachine implements StateMachine {

    private final StateMachine machine;
    private Runnable whenCaughtUp = () -> {};
    private volatile boolean started;
    private long logPosition;
    private volatile boolean caughtUp;

    /** Wraps {@code machine}, whose state is that of another replica. */
    public RebuiltStateMachine(StateMachine machine) {
        this.machine = machine;
    }

    /** Sets a callback that runs once, when the log has caught up with the state's position. */
    public synchronized void onCaughtUp(Runnable action) {
        whenCaughtUp = action;
        if (caughtUp) {
            action.run();
        }
    }

    /** Called when the engine has started. Any snapshot that is restored after that comes from another replica. */
    public void engineStarted() {
        started = true;
    }

    @Override
    public long lastApplied() {
        return caughtUp ? machine.lastApplied() : logPosition;
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        if (caughtUp) {
            return machine.apply(decisions);
        }
        long statePosition = machine.lastApplied();
        int skipped = 0;
        while (skipped < decisions.size() && decisions.get(skipped).position() <= statePosition) {
            skipped++;
        }
        // No client waits for these results: they were decided before this node started.
        List<Bytes> results = new ArrayList<>(Collections.nCopies(skipped, Bytes.EMPTY));
        if (skipped < decisions.size()) {
            results.addAll(machine.apply(decisions.subList(skipped, decisions.size())));
        }
        moveTo(decisions.get(decisions.size() - 1).position());
        return results;
    }

    @Override
    public void skipTo(long position) {
        if (caughtUp || position > machine.lastApplied()) {
            machine.skipTo(position);
        }
        moveTo(position);
    }

    private synchronized void moveTo(long position) {
        logPosition = Math.max(logPosition, position);
        if (!caughtUp && logPosition >= machine.lastApplied()) {
            caughtUp = true;
            whenCaughtUp.run();
        }
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return caughtUp
                ? machine.prepareSnapshot()
                : new UnavailableSnapshot(
                        logPosition, "the rebuilt state is ahead of position " + logPosition + "; try again later");
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        if (caughtUp || position > machine.lastApplied()) {
            if (!started) {
                throw new IOException("the state that this node was given, at position "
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
