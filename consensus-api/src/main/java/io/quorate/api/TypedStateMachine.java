package io.quorate.api;

import io.quorate.api.internal.CommandBoundary;
import io.quorate.api.internal.Spool;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A state in memory, whose commands and results have the application's own types. Use it through {@link Replica#typed}.
 *
 * <p>A subclass needs no synchronization: its methods and the queries of {@link Replica#read} never run at the same
 * time. It must start empty; the replica loads its snapshot and replays the log.
 *
 * <p>For time, timers and safe upgrades, override {@link #stateMachineVersion}. For a state on disk, see
 * {@link TransactionalStateMachine}.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
public abstract class TypedStateMachine<C, R> extends AbstractTypedStateMachine<C, R> {

    private final StateLock lock = new StateLock();

    private final Reload undo = new Reload();

    private volatile long lastApplied;

    /**
     * Whether a change of the state has failed halfway, and left the state incomplete. Later reads and changes are then
     * refused.
     */
    private boolean isBroken;

    /** Creates a state machine with the codecs for its commands and its results. */
    protected TypedStateMachine(Codec<C> commands, Codec<R> results) {
        super(commands, results);
    }

    /**
     * Applies one command. State and result must depend on the commands alone: no clock, randomness or local setting.
     * {@link #groupContext} has the time.
     *
     * <p>To reject a command, throw an exception before changing anything; the caller gets a
     * {@link CommandFailedException}, and the replica logs the stack trace. It may be a checked one, as in Kotlin.
     *
     * <p>An {@link IOException}, an {@link UncheckedIOException}, an {@link InterruptedException} or an {@link Error}
     * may be the trouble of one machine. The replica then undoes the command, by {@link #load} and a replay of its log,
     * and asks its peers. If all have failed, the command is rejected. If one has succeeded, this replica stops.
     */
    protected abstract R execute(C command);

    /**
     * Writes the entire state, which streams to a file in the replica's folder. Commands and queries wait meanwhile,
     * unless this class implements {@link BackgroundSave}.
     */
    protected abstract void save(DataOutputStream out) throws IOException;

    /**
     * Replaces the entire state with one that {@link #save} wrote, perhaps in {@linkplain GroupContext#snapshotVersion
     * another version}. Drop the old state first, or the heap must hold both.
     *
     * <p>If this leaves bytes unread, the replica checks that they are only the trailer of a stream, such as gzip, and
     * refuses the snapshot otherwise. For that it saves the state, and may load it again.
     */
    protected abstract void load(DataInputStream in) throws IOException;

    /** Returns 0 by default, which declares no version. */
    @Override
    public int stateMachineVersion() {
        return 0;
    }

    /**
     * Applies a {@linkplain GroupContext#setTimer timer} that is due, by the rules of {@link #execute}. If this throws,
     * the exception is logged, and the timer does not fire again.
     */
    protected void onGroupTimer(String name) {
        throw new IllegalStateException("a timer was set, but onGroupTimer is not overridden");
    }

    /**
     * The group's time, position and timers.
     *
     * @throws IllegalStateException if no version is declared, or no replica has started yet
     */
    protected final GroupContext groupContext() {
        return requireContext();
    }

    @Override
    public final void applyGroupTimer(String name) {
        lock.lock();
        try {
            beginChange();
            try {
                onGroupTimer(name);
            } catch (Throwable e) {
                HeapReserve.releaseAfter(e);
                if (ThrownExceptions.mayBeLocal(e)) {
                    throw blame(null, e);
                }
                ThrownExceptions.log("the timer '" + name + "'", e);
            }
            isBroken = false;
            undo.onTimerFired();
        } finally {
            endChange();
        }
    }

    @Override
    public final long lastApplied() {
        return lastApplied;
    }

    @Override
    public final List<Bytes> apply(List<Decision> decisions) {
        return applyUntilResultsReach(Long.MAX_VALUE, decisions, null);
    }

    /**
     * As {@link #apply}, but only up to the decision with which the results reach a size. Internal.
     *
     * @param around runs the code of each command; null if nobody observes it
     * @hidden
     */
    public final List<Bytes> applyUntilResultsReach(
            long bytesMax,
            List<Decision> decisions,
            @Nullable BiFunction<Decision, Function<Decision, Bytes>, Bytes> around) {
        lock.lock();
        try {
            beginChange();
            List<Bytes> encoded = new ArrayList<>(decisions.size());
            long bytes = 0;
            for (Decision decision : decisions) {
                CommandBoundary.reach();
                encoded.add(around == null ? resultOf(decision) : around.apply(decision, this::resultOf));
                lastApplied = decision.position();
                bytes += encoded.getLast().size();
                if (bytes >= bytesMax) {
                    break;
                }
            }
            isBroken = false;
            return encoded;
        } finally {
            endChange();
        }
    }

    private Bytes resultOf(Decision decision) {
        C command = decodeCommand(decision);
        R result;
        try {
            checkVersionInUse(command);
            result = execute(command);
        } catch (Throwable e) {
            HeapReserve.releaseAfter(e);
            if (ThrownExceptions.mayBeLocal(e)) {
                throw blame(decision, e);
            }
            return rejection(decision, e);
        }
        return encodeResult(decision, result);
    }

    @Override
    public final void skipTo(long position) {
        lastApplied = position;
    }

    @Override
    public final StateSnapshot prepareSnapshot() {
        lock.lock();
        try {
            checkIntact();
            return this instanceof BackgroundSave background
                    ? new Saved(lastApplied, background.captureState(), () -> {})
                    : saveToSpool();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            lock.unlock();
        }
    }

    private Saved saveToSpool() throws IOException {
        Spool spool = new Spool();
        try {
            SaveStream.save(this::save, spool);
            return new Saved(lastApplied, out -> spool.open().transferTo(out), spool::close);
        } catch (Throwable e) {
            spool.close();
            throw e;
        }
    }

    @Override
    public final void restore(long position, InputStream in) throws IOException {
        try (Spool spool = new Spool()) {
            // Reading everything first leaves the state unchanged if the snapshot is damaged.
            in.transferTo(spool);
            loadAt(position, spool);
        }
    }

    private void loadAt(long position, Spool saved) throws IOException {
        lock.lock();
        try {
            beginChange();
            new SnapshotLoader(this::load, this::saveNow, this::loadsOlderVersion).load(saved);
            lastApplied = position;
            isBroken = false;
        } finally {
            lock.unlock();
        }
    }

    private void saveNow(DataOutputStream out) throws IOException {
        if (this instanceof BackgroundSave background) {
            background.captureState().save(out);
        } else {
            save(out);
        }
    }

    private boolean loadsOlderVersion() {
        GroupContext attached = attachedContext();
        return attached != null && attached.snapshotVersion() < stateMachineVersion();
    }

    private void beginChange() {
        checkIntact();
        isBroken = true;
    }

    private void endChange() {
        if (isBroken && undo.isExpected()) {
            lock.setPaused(true);
        }
        lock.unlock();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public final CommandUndo commandUndo() {
        return undo;
    }

    private void checkIntact() {
        if (isBroken) {
            throw new IllegalStateException("the state is incomplete, since a change has failed");
        }
    }

    /** Writes the canonical form while no query runs. */
    final void writeLocked(CanonicalState self, DataOutputStream out) throws IOException {
        lock.lock();
        try {
            checkIntact();
            self.writeCanonical(out);
        } catch (RuntimeException | Error e) {
            throw new IOException(e);
        } finally {
            lock.unlock();
        }
    }

    /** Runs a query while no other method of this state machine runs. */
    final <T> CompletionStage<T> runQuery(Supplier<T> query, Executor executor) {
        return lock.query(
                () -> {
                    checkIntact();
                    return query.get();
                },
                executor);
    }

    /** As {@link #runQuery}, for a caller that keeps commands away, and waits for other queries. */
    final <T extends @Nullable Object> T runLocked(Supplier<T> query) {
        lock.lock();
        try {
            checkIntact();
            return query.get();
        } finally {
            lock.unlock();
        }
    }

    /** Does nothing by default. */
    @Override
    public void close() {}

    /** Keeps queries waiting, since the state passes through old positions. */
    private final class Reload extends CommandUndo {

        private boolean hasFiredTimer;

        /** A timer is undone too if a later one at its position fails. The caller holds the lock. */
        void onTimerFired() {
            if (isExpected()) {
                hasFiredTimer = true;
                lock.setPaused(true);
            }
        }

        @Override
        void onBatchEnd() {
            if (hasFiredTimer) {
                hasFiredTimer = false;
                set(isBroken, false);
            }
        }

        @Override
        public void rollBack() {
            set(false, true);
        }

        @Override
        public void end(boolean isIntact) {
            set(!isIntact, false);
        }

        private void set(boolean broken, boolean paused) {
            lock.lock();
            isBroken = broken;
            lock.setPaused(paused);
            lock.unlock();
        }
    }

    private record Saved(long position, BackgroundSave.View view, Runnable release) implements StateSnapshot {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            SaveStream.save(view, out);
        }

        @Override
        public void close() {
            release.run();
        }
    }
}
