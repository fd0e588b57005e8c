package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TypedStateMachine;
import io.quorate.api.internal.CommandBoundary;
import io.quorate.runtime.support.ShortBatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Adds sessions to an in-memory state machine. The sessions are rebuilt like the state, from the snapshot and the log.
 *
 * <p>Until the first session is opened, the application's state machine sees no difference, and its snapshots are
 * stored unchanged. After that, or if it declares a version, a snapshot begins with {@link SessionCommand#MARK} and the
 * {@link SessionRows}.
 */
final class MemorySessions implements StateMachine, Deduplicator.State {

    private final StateMachine state;
    private final Deduplicator deduplicator;
    private final LongConsumer marker;

    /** The position of the last session command, which the application's state may not have seen. */
    private long lastSessionCommand;

    /**
     * @param marker durably records the first position at which the state depends on sessions, so that a restart can
     *     detect that they were lost; see {@link PositionMarker#firstSession}
     */
    MemorySessions(StateMachine state, Deduplicator deduplicator, LongConsumer marker) {
        this.state = state;
        this.deduplicator = deduplicator;
        this.marker = marker;
        deduplicator.context().attach(Map.of());
    }

    @Override
    public long lastApplied() {
        return Math.max(lastSessionCommand, state.lastApplied());
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        if (SessionCommand.countPlain(decisions) == decisions.size()
                && !deduplicator.context().skipped().sheds(decisions.get(0).position())) {
            deduplicator.onPlainCommands();
            return executePlain(decisions, ShortBatch.resultBytesMax());
        }
        List<Bytes> results = deduplicator.apply(decisions, this);
        lastSessionCommand = decisions.get(results.size() - 1).position();
        if (state.lastApplied() < lastSessionCommand) {
            CommandBoundary.reach();
            state.skipTo(lastSessionCommand);
        }
        return results;
    }

    @Override
    public List<Bytes> execute(List<Decision> decisions, long bytesMax) {
        CommandBoundary.reach();
        deduplicator.executions().beginBatch();
        try {
            return deduplicator.context().execute(decisions, bytesMax, own -> applyToState(own, bytesMax));
        } finally {
            deduplicator.executions().endBatch();
        }
    }

    /** A state machine on plain bytes is promised the batches of the log for its proposals. */
    @Override
    public List<Bytes> executePlain(List<Decision> decisions, long bytesMax) {
        return execute(decisions, state instanceof TypedStateMachine<?, ?> ? bytesMax : ShortBatch.UNLIMITED);
    }

    /** Only a typed state machine can end a batch, so any other gets one decision at a time. */
    private List<Bytes> applyToState(List<Decision> decisions, long bytesMax) {
        ObservedExecutions executions = deduplicator.executions();
        if (state instanceof TypedStateMachine<?, ?> typed) {
            return typed.applyUntilResultsReach(bytesMax, decisions, executions.isObserved() ? executions : null);
        }
        return bytesMax == ShortBatch.UNLIMITED
                ? executions.applyTogether(decisions, state)
                : ShortBatch.inSteps(
                        decisions, bytesMax, rest -> executions.applyTogether(List.of(rest.getFirst()), state));
    }

    @Override
    public void onFirstRows(long position) {
        marker.accept(position);
    }

    @Override
    public void skipTo(long position) {
        state.skipTo(position);
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        StateSnapshot snapshot = state.prepareSnapshot();
        return deduplicator.isInUse()
                        || deduplicator.context().own().isDeclared()
                        || deduplicator.context().skipped().row().isPresent()
                ? new WithRows(Math.max(lastSessionCommand, snapshot.position()), deduplicator.captureRows(), snapshot)
                : snapshot;
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        SnapshotWithRows snapshot = SnapshotWithRows.open(in);
        ReplicatedContext context = deduplicator.context();
        context.own().checkReads(snapshot.rows());
        if (snapshot.hasSessions()) {
            marker.accept(position);
        }
        context.restore(snapshot::rows, () -> state.restore(position, snapshot.state()));
        deduplicator.load(snapshot.rows(), snapshot.packedKeys());
        deduplicator.onPlainCommands();
        lastSessionCommand = 0;
    }

    /** Does nothing: the application owns its state machine. */
    @Override
    public void close() {}

    private record WithRows(long position, Iterable<Map.Entry<Bytes, Bytes>> rows, StateSnapshot state)
            implements StateSnapshot {

        @Override
        public void writeTo(OutputStream out) throws IOException {
            SnapshotWithRows.writeRows(rows, out);
            state.writeTo(out);
        }

        @Override
        public void close() {
            state.close();
        }
    }
}
