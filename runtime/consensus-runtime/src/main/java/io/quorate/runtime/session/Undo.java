package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.CommandUndo;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.CommandBoundary;
import io.quorate.api.internal.FutureFailure;
import io.quorate.api.internal.Shortage;
import io.quorate.api.internal.Spool;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.runtime.platform.ProcessCrash;
import io.quorate.runtime.support.Attempt;
import io.quorate.runtime.support.ShortBatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes back what a failed command or timer has changed in a typed state and its sessions. A state on disk rolls its
 * batch back. One in memory is loaded again from the replica's snapshot and log. Apply thread only. Internal.
 *
 * <p>Invariant: the layers above never see the state go back. Within {@link #during}, a batch with a failure only
 * returns fewer results: those of the decisions before the failed one. So does a batch that a store commits early, and
 * a {@link ShortBatch}.
 *
 * @hidden
 */
public final class Undo implements StateMachine {

    private static final Logger LOG = LoggerFactory.getLogger(Undo.class);

    /**
     * The replica's snapshot and log. Internal.
     *
     * @hidden
     */
    public interface History {

        /** Gives an empty state what the group's state had at a position. */
        void replay(StateMachine state, long position) throws IOException;
    }

    /**
     * A failure that was undone. Internal.
     *
     * @param isShortage whether the machine lacks a resource, so that the step is tried again
     * @param isExact whether this very step has failed; else the commit of the batch that it begins
     * @param nanos the time that the batch and undoing it have taken
     * @hidden
     */
    public record Failure(Step step, Throwable thrown, boolean isShortage, boolean isExact, long nanos) {}

    private final StateMachine sessions;
    private final CommandUndo typed;
    private final ReplicatedContext context;
    private final Runnable discardReports;
    private final LongSupplier nanoTime;

    /** Whether the state is in memory, and has had neither a command nor a snapshot. */
    private boolean isEmpty;

    /** Null if no command has reached the empty state, or that could not be saved. */
    private @Nullable Spool emptyState;

    private @Nullable History history;
    private SpoolFolder spools = SpoolFolder.NONE;
    private boolean isArmed;
    private @Nullable Failure failure;

    /** @param discardReports drops what the sessions have noted for listeners in the open batch */
    Undo(
            StateMachine sessions,
            CommandUndo typed,
            ReplicatedContext context,
            Runnable discardReports,
            LongSupplier nanoTime) {
        this.sessions = sessions;
        this.typed = typed;
        this.context = context;
        this.discardReports = discardReports;
        this.nanoTime = nanoTime;
        this.isEmpty = sessions instanceof MemorySessions && sessions.lastApplied() == 0;
    }

    /**
     * Call it before anything is applied. Without a history, nothing is undone.
     *
     * @param folder takes the copy of the empty state, which may be large
     */
    public void setHistory(History source, SpoolFolder folder) {
        spools = folder;
        history = source;
    }

    /** Runs a call that applies a batch through the layers above, and undoes a failure in it. */
    public List<Bytes> during(Supplier<List<Bytes>> call) {
        isArmed = true;
        failure = null;
        try {
            return call.get();
        } finally {
            isArmed = false;
        }
    }

    /** What has cut the last batch of {@link #during} short; null if nothing has. */
    public @Nullable Failure failure() {
        return failure;
    }

    /** The last step that the state has skipped by a verdict. */
    public Step lastRejected() {
        return context.skipped().last();
    }

    @Override
    public long lastApplied() {
        return sessions.lastApplied();
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        if (isEmpty && history != null) {
            isEmpty = false;
            saveEmptyState();
        }
        long before = sessions.lastApplied();
        long begun = nanoTime.getAsLong();
        typed.expect(isArmed);
        try {
            return isArmed && sessions instanceof DurableSessions durable
                    ? durable.applyBatch(decisions)
                    : sessions.apply(decisions);
        } catch (ProcessCrash e) {
            throw e;
        } catch (Throwable e) {
            List<Bytes> results = isArmed ? undo(decisions, before, begun, e) : null;
            if (results == null) {
                throw e;
            }
            return results;
        } finally {
            typed.expect(false);
        }
    }

    /** Only the application can make an empty state, and it has made just this one. */
    private void saveEmptyState() {
        Spool spool = spools.during(Spool::new);
        Attempt.run(
                () -> {
                    try (StateSnapshot snapshot = spools.during(sessions::prepareSnapshot)) {
                        snapshot.writeTo(spool);
                    }
                    emptyState = spool;
                },
                thrown -> {
                    spool.close();
                    LOG.warn("the empty state cannot be saved, so no command can be undone", thrown);
                });
    }

    /** Returns the results of the decisions before the failed one; null if the replica must stop. */
    private @Nullable List<Bytes> undo(List<Decision> decisions, long before, long begun, Throwable thrown) {
        CommandUndo.Blame blame = typed.blame();
        Step step = blame == null ? new Step(decisions.get(0).position(), 0) : stepOf(blame);
        Throwable cause = FutureFailure.of(blame == null ? thrown : blame.thrown());
        boolean isShortage = blame == null ? isShortageOfStore(thrown) : blame.isShortage();
        List<Decision> earlier = decisions.stream()
                .takeWhile(each -> each.position() < step.position())
                .toList();

        boolean isIntact = false;
        try {
            // An interrupt that the command has left would close the files that are read here.
            Thread.interrupted();
            if (blame == null && !isShortage) {
                return null;
            }
            Attempt.run(() -> returnTo(before), trouble -> {
                throw notUndone(step, cause, trouble);
            });
            List<Bytes> results = earlier.isEmpty() ? List.of() : applyAgain(earlier);
            if (failure == null) {
                failure = new Failure(step, cause, isShortage, blame != null, nanoTime.getAsLong() - begun);
            }
            isIntact = true;
            return results;
        } finally {
            typed.end(isIntact);
        }
    }

    /** A store may fail at these too, as on a full disk. In memory, queries may have seen them. */
    private List<Bytes> applyAgain(List<Decision> earlier) {
        return sessions instanceof DurableSessions
                ? ShortBatch.apply(this, earlier).results()
                : ShortBatch.inSteps(earlier, ShortBatch.UNLIMITED, sessions::apply);
    }

    private static ConsensusException notUndone(Step step, Throwable cause, Throwable trouble) {
        String detail = cause
                + "; it could not be undone, because of "
                + trouble
                + ". Remove that cause, and start this replica again";
        ConsensusException failure =
                new ConsensusException(new ConsensusError.ApplyFailed(step.position(), detail), cause);
        failure.addSuppressed(trouble);
        return failure;
    }

    private Step stepOf(CommandUndo.Blame blame) {
        return blame.position() == 0 ? context.lastTimer() : new Step(blame.position(), 0);
    }

    private boolean isShortageOfStore(Throwable thrown) {
        return sessions instanceof DurableSessions && Shortage.of(thrown).isPresent();
    }

    private void returnTo(long position) throws IOException {
        CommandBoundary.reach();
        typed.rollBack();
        discardReports.run();
        if (sessions instanceof DurableSessions durable) {
            durable.reload();
        } else if (history != null) {
            Replay replay = new Replay();
            history.replay(replay, position);
            replay.skipTo(position);
        }
    }

    @Override
    public void skipTo(long position) {
        try {
            sessions.skipTo(position);
        } catch (RuntimeException e) {
            // Storing this position is optional, so a full disk need not stop the replica.
            if (history == null || !isShortageOfStore(e) || !Attempt.run(() -> returnTo(position), e::addSuppressed)) {
                throw e;
            }
        }
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return sessions.prepareSnapshot();
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        isEmpty = false;
        sessions.restore(position, in);
    }

    /** Frees the copy of the empty state. */
    @Override
    public void close() {
        if (emptyState != null) {
            emptyState.close();
        }
    }

    /** The state in memory as an empty one, which it becomes unless it first gets a snapshot. */
    private final class Replay implements StateMachine {

        private boolean hasBegun;

        private void begin() {
            if (hasBegun) {
                return;
            }
            if (emptyState == null) {
                throw new IllegalStateException("the replica has no snapshot to return to");
            }
            try {
                restore(0, emptyState.open());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public long lastApplied() {
            return hasBegun ? sessions.lastApplied() : 0;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            begin();
            List<Bytes> results = sessions.apply(decisions);
            discardReports.run();
            return results;
        }

        @Override
        public void skipTo(long position) {
            begin();
            sessions.skipTo(position);
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            throw new UnsupportedOperationException("a replay takes no snapshot");
        }

        @Override
        public void restore(long position, InputStream in) throws IOException {
            sessions.restore(position, in);
            hasBegun = true;
        }

        @Override
        public void close() {}
    }
}
