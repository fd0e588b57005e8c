package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.internal.CommandBoundary;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.support.ShortBatch;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Adds sessions to a state machine on disk. That state machine commits the {@link SessionRows} together with its own
 * data.
 */
final class DurableSessions implements StateMachine {

    private static final String WAY_BACK =
            ". Delete no file: no command is lost. If all replicas stop here, change execute so that it returns a result for this command, or the code of this timer so that it returns, and start them with that code; otherwise fix this machine, and start its replica again";

    /** The state machines whose transaction was left open when their replica was closed. */
    private static final Set<DurableStateMachine> CUT_OFF =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private final DurableStateMachine state;
    private final SessionRows rows;
    private final Deduplicator deduplicator;
    private final ReplicatedContext context;
    private final LongConsumer marker;
    private final DatabaseOwner owner;

    /** Whether the stored rows name another version than this state machine's as their writer. */
    private boolean hasOtherWriter;

    /**
     * @param rows must track the changes of {@code deduplicator}
     * @param marker durably records the first position at which the state depends on sessions, so that a restart can
     *     detect that they were lost; see {@link PositionMarker#firstSession}
     */
    DurableSessions(
            DurableStateMachine state,
            SessionRows rows,
            Deduplicator deduplicator,
            LongConsumer marker,
            DatabaseOwner owner) {
        if (CUT_OFF.contains(state)) {
            throw new ConsensusError.Invalid(
                            "this state machine has uncommitted commands of a closed replica; close it, and create a new one")
                    .asException();
        }
        this.marker = marker;
        this.owner = owner;
        this.state = state;
        this.rows = rows;
        this.deduplicator = deduplicator;
        this.context = deduplicator.context();
        Map<Bytes, Bytes> stored = state.sessionRows();
        owner.onStart(state.lastApplied(), stored);
        load(stored);
        context.attach(stored);
    }

    /** Loads the committed rows, unless they are too new. */
    private void load(Map<Bytes, Bytes> stored) {
        context.own().checkReads(stored);
        deduplicator.load(stored, List.of());
        hasOtherWriter = !StateVersion.of(stored).equals(context.own());
    }

    /** Returns the sessions to the last commit, after the state has been rolled back. */
    void reload() {
        rows.takeChanges();
        load(state.sessionRows());
    }

    @Override
    public long lastApplied() {
        return state.lastApplied();
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        return ShortBatch.inSteps(decisions, ShortBatch.resultBytesMax(), this::applyBatch);
    }

    /** Applies as many of the decisions as one commit may have, and returns their results. */
    List<Bytes> applyBatch(List<Decision> decisions) {
        List<Bytes> results = new ArrayList<>(decisions.size());
        long bytes = 0;
        try {
            do {
                results.addAll(deduplicator.apply(
                        List.of(decisions.get(results.size())),
                        (own, bytesMax) -> context.execute(own, bytesMax, this::execute)));
                bytes += results.getLast().size();
            } while (results.size() < decisions.size()
                    && !ShortBatch.reaches(bytes, ShortBatch.RESULT_BYTES_MAX)
                    && !endsBefore(decisions, results.size()));
            CommandBoundary.reach();
        } catch (ConsensusException e) {
            if (e.error() instanceof ConsensusError.Closed) {
                CUT_OFF.add(state);
            }
            throw e;
        } catch (RuntimeException | Error e) {
            throw applyFailed(decisions.get(0), e);
        }
        commit(decisions.get(results.size() - 1).position());
        return results;
    }

    private boolean endsBefore(List<Decision> decisions, int next) {
        TransactionalStateMachine<?, ?, ?> stored = StoreWrapper.storeOf(state);
        return stored != null
                && (stored.isStoreBatchFull()
                        || ContextCommand.Upgrade.isOne(decisions.get(next - 1).command())
                        || ContextCommand.Upgrade.isOne(decisions.get(next).command()));
    }

    private void commit(long position) {
        Map<Bytes, Optional<Bytes>> changes = rows.takeChanges();
        if (hasOtherWriter) {
            changes.put(SessionRows.WRITER_KEY, context.own().encode());
            changes.put(SessionRows.TIME_KEY, timeRow());
            hasOtherWriter = false;
        }
        context.feed().beforeCommit(position);
        owner.commit(state, position, changes);
    }

    /** Its format depends on the writer, and keeps out a build without versions even at time 0. */
    private Optional<Bytes> timeRow() {
        return deduplicator.isInUse() || context.needsContext()
                ? Optional.of(rows.timeRow(deduplicator.timeMillis(), context.needsContext()))
                : Optional.empty();
    }

    private List<Bytes> execute(List<Decision> decisions) {
        List<Bytes> results = new ArrayList<>(decisions.size());
        for (Decision decision : decisions) {
            CommandBoundary.reach();
            results.add(execute(decision));
        }
        return results;
    }

    private Bytes execute(Decision decision) {
        ObservedExecutions executions = deduplicator.executions();
        executions.beginBatch();
        try {
            return executions.isObserved() ? executions.apply(decision, state::execute) : state.execute(decision);
        } catch (RuntimeException | Error e) {
            if (e instanceof ConsensusException) {
                throw e;
            }
            throw applyFailed(decision, e);
        } finally {
            executions.endBatch();
        }
    }

    private static ConsensusException applyFailed(Decision decision, Throwable thrown) {
        Throwable cause = FutureFailure.of(thrown);
        return new ConsensusException(new ConsensusError.ApplyFailed(decision.position(), cause + WAY_BACK), cause);
    }

    @Override
    public void skipTo(long position) {
        if (owner.hasChange()) {
            commit(position);
        } else {
            context.feed().beforeCommit(position);
            state.skipTo(position);
        }
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        if (hasOtherWriter) {
            commit(state.lastApplied());
        }
        return state.prepareSnapshot();
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        SnapshotWithRows snapshot = SnapshotWithRows.open(in);
        owner.beforeRestore(position);
        if (snapshot.rows().isEmpty()) {
            // The rows are within the state, so one that is too new is refused only afterwards,
            // and again at each start.
            context.restore(versionRows(), () -> state.restore(position, snapshot.state()));
        } else {
            // The snapshot has session rows in front of the state, so it dates from before the
            // application became a DurableStateMachine. First record durably that the state depends
            // on sessions: if a crash keeps the restored state but loses the rows, the next start
            // then detects the loss.
            context.own().checkReads(snapshot.rows());
            if (snapshot.hasSessions()) {
                marker.accept(position);
            }
            context.restore(snapshot::rows, () -> state.restore(position, snapshot.state()));
            Map<Bytes, Optional<Bytes>> added = new HashMap<>();
            snapshot.rows().forEach((key, value) -> added.put(key, Optional.of(value)));
            for (byte[] packed : snapshot.packedKeys()) {
                Map.Entry<Bytes, Bytes> row = SessionRows.rowOf(UsedKey.unpack(packed));
                added.put(row.getKey(), Optional.of(row.getValue()));
            }
            state.commit(position, added);
        }
        Map<Bytes, Bytes> stored = state.sessionRows();
        owner.onRestored(position, stored);
        load(stored);
        deduplicator.onPlainCommands();
    }

    /** The rows about versions, read only once, since they come with millions of others. */
    private Supplier<Map<Bytes, Bytes>> versionRows() {
        AtomicReference<Map<Bytes, Bytes>> known = new AtomicReference<>();
        return () -> known.updateAndGet(read -> read != null ? read : SessionRows.ofVersions(state.sessionRows()));
    }

    /** Does nothing: the application owns its state machine. */
    @Override
    public void close() {}
}
