package io.quorate.api;

import io.quorate.api.support.CommandBoundary;
import io.quorate.api.support.Spool;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A state in memory, whose commands and results have the application's own types. Use it through
 * {@link Replica#typed}.
 *
 * <p>A subclass needs no synchronization: its methods and the queries of {@link Replica#read} never
 * run at the same time. It must start empty; the replica loads its snapshot and replays the log.
 *
 * <p>For time, timers and safe upgrades, override {@link #stateMachineVersion}.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
public abstract class TypedStateMachine<C, R> implements VersionedStateMachine {

    private static final Bytes RETURNED = Bytes.wrap(new byte[] {0});
    private static final Bytes THROWN = Bytes.wrap(new byte[] {1});

    private static final Bytes RETURNED_NULL = Bytes.wrap(new byte[] {2});
    private static final Bytes NOT_ENCODED = Bytes.wrap(new byte[] {3});

    private final Codec<C> commands;
    private final Codec<R> results;
    private final StateLock lock = new StateLock();
    private final ThrownExceptions thrown = new ThrownExceptions();
    private volatile long lastApplied;
    private volatile @Nullable GroupContext context;

    /**
     * Whether a change of the state has failed halfway, and left the state incomplete. Later reads
     * and changes are then refused.
     */
    private boolean isBroken;

    /** Creates a state machine with the codecs for its commands and its results. */
    protected TypedStateMachine(Codec<C> commands, Codec<R> results) {
        this.commands = commands;
        this.results = results;
    }

    /**
     * Applies one command. State and result must depend on the commands alone: no clock, randomness
     * or local setting. {@link #groupContext} has the time.
     *
     * <p>To reject a command, throw an exception before changing anything; the caller gets a {@link
     * CommandFailedException}, and the replica logs the stack trace. It may be a checked one, as in
     * Kotlin. An {@link IOException}, an {@link UncheckedIOException}, an {@link
     * InterruptedException} or an {@link Error} stops the replica instead, since the other replicas
     * may not have failed.
     */
    protected abstract R execute(C command);

    /**
     * Writes the entire state, which streams to a file in the replica's folder. Commands and
     * queries wait meanwhile, unless this class implements {@link BackgroundSave}.
     */
    protected abstract void save(DataOutputStream out) throws IOException;

    /**
     * Replaces the entire state with one that {@link #save} wrote, perhaps in {@linkplain
     * GroupContext#snapshotVersion another version}. Drop the old state first, or the heap must
     * hold both.
     *
     * <p>If this leaves bytes unread, the replica checks that they are only the trailer of a
     * stream, such as gzip, and refuses the snapshot otherwise. For that it saves the state, and
     * may load it again.
     */
    protected abstract void load(DataInputStream in) throws IOException;

    /** Returns 0 by default, which declares no version. */
    @Override
    public int stateMachineVersion() {
        return 0;
    }

    /**
     * As {@link #requiredVersionOf}, for a decoded command. Returns 0 by default. A command that
     * reaches the log although its version, 2 or higher, is not in use is rejected, also in a
     * replay.
     */
    protected int versionRequiredBy(C command) {
        return 0;
    }

    /**
     * Applies a {@linkplain GroupContext#setTimer timer} that is due, by the rules of {@link
     * #execute}. If this throws, the exception is logged, and the timer does not fire again.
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
        GroupContext attached = context;
        if (attached == null) {
            throw new IllegalStateException(
                    stateMachineVersion() == 0
                            ? "time and timers need a version: override stateMachineVersion() to return 1"
                            : "the group's context exists only once a replica has started");
        }
        return attached;
    }

    @Override
    public final void attachGroupContext(GroupContext attached) {
        context = attached;
    }

    @Override
    public final int requiredVersionOf(Bytes command) {
        return versionRequiredBy(commands.decode(command));
    }

    @Override
    public final void applyGroupTimer(String name) {
        lock.lock();
        try {
            beginChange();
            try {
                onGroupTimer(name);
            } catch (Throwable e) {
                ApplicationCode.rethrowIfLocal(e);
                ThrownExceptions.log("the timer '" + name + "'", e);
            }
            isBroken = false;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Encodes a command for {@link Replica#submit} or {@link Replica#propose}.
     *
     * @throws RuntimeException if the codec fails
     */
    public final Bytes encodeCommand(C command) {
        return commands.encode(command);
    }

    /** What {@link #execute} has recently thrown at this replica for a command; null if nothing. */
    final @Nullable Throwable causeOf(Bytes command, CommandFailedException failure) {
        return thrown.of(command, failure.type());
    }

    /** Why these bytes are not a valid command; null if they are one. */
    final @Nullable ConsensusError problemOf(Bytes command) {
        C decoded;
        try {
            decoded = commands.decode(command);
        } catch (Throwable e) {
            ApplicationCode.rethrowIfError(e);
            return new ConsensusError.Invalid("the state machine cannot decode the command: " + e);
        }
        try {
            return stateMachineVersion() == 0 && versionRequiredBy(decoded) > 0
                    ? new ConsensusError.Invalid(
                            "the command requires a version, but stateMachineVersion() declares none")
                    : null;
        } catch (Throwable e) {
            ApplicationCode.rethrowIfError(e);
            return new ConsensusError.Invalid(
                    "the state machine cannot tell which version the command requires: " + e);
        }
    }

    /**
     * Decodes a result of {@link #apply}.
     *
     * @throws CommandFailedException if {@link #execute} threw an exception
     * @throws IllegalStateException if the command was applied, but the codec failed on its result
     */
    // The result is null only if execute() has returned null.
    @SuppressWarnings("NullAway")
    public final R decodeResult(Bytes result) {
        Bytes body = result.slice(1, result.size());
        if (result.startsWith(RETURNED)) {
            return results.decode(body);
        }
        if (result.startsWith(RETURNED_NULL)) {
            return null;
        }
        if (result.startsWith(NOT_ENCODED)) {
            throw new IllegalStateException(
                    "the command was applied, but its result cannot be encoded: " + body.toUtf8());
        }
        String[] typeAndMessage = body.toUtf8().split(" ", 2);
        throw new CommandFailedException(typeAndMessage[0], typeAndMessage[1]);
    }

    @Override
    public final long lastApplied() {
        return lastApplied;
    }

    @Override
    public final List<Bytes> apply(List<Decision> decisions) {
        lock.lock();
        try {
            beginChange();
            List<Bytes> encoded = new ArrayList<>(decisions.size());
            for (Decision decision : decisions) {
                CommandBoundary.reach();
                encoded.add(resultOf(decision));
                lastApplied = decision.position();
            }
            isBroken = false;
            return encoded;
        } finally {
            lock.unlock();
        }
    }

    private Bytes resultOf(Decision decision) {
        C command = commands.decode(decision.command());
        R result;
        try {
            checkVersionInUse(command);
            result = execute(command);
        } catch (Throwable e) {
            ApplicationCode.rethrowIfLocal(e);
            thrown.onCommand(decision, e);
            String type = e.getClass().getName();
            return THROWN.concat(Bytes.utf8(type + " " + Objects.toString(e.getMessage(), type)));
        }
        try {
            return result == null ? RETURNED_NULL : RETURNED.concat(results.encode(result));
        } catch (Throwable e) {
            ApplicationCode.rethrowIfError(e);
            return NOT_ENCODED.concat(Bytes.utf8(e.toString()));
        }
    }

    /**
     * Rejects a command that was submitted at a replica which did not know it, and so asked for no
     * version. That replica has rejected it too. Version 1 may be required by commands from the
     * time before versions.
     */
    private void checkVersionInUse(C command) {
        GroupContext attached = context;
        int required = attached == null ? 0 : versionRequiredBy(command);
        if (attached != null && required > Math.max(1, attached.versionInUse())) {
            throw new IllegalStateException(
                    "the command requires version "
                            + required
                            + ", but was submitted at a replica that did not know so");
        }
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
        GroupContext attached = context;
        return attached != null && attached.snapshotVersion() < stateMachineVersion();
    }

    private void beginChange() {
        checkIntact();
        isBroken = true;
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

    /** Does nothing by default. */
    @Override
    public void close() {}

    private record Saved(long position, BackgroundSave.View view, Runnable release)
            implements StateSnapshot {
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
