package io.quorate.api;

import io.quorate.api.internal.CommandBoundary;
import io.quorate.api.internal.Shortage;
import io.quorate.api.internal.SpoolFolder;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A state on disk, whose commands and results have the application's own types. Use it through {@link Replica#typed}.
 * The modules {@code store-sqlite} and {@code store-rocksdb} have stores for it.
 *
 * <pre>{@code
 * final class Names extends TransactionalStateMachine<String, Long, Connection> {
 *     Names(Path file) throws IOException {
 *         super(SqliteStore.open(file), Codec.STRING, Codec.LONG);
 *     }
 *
 *     protected Long execute(Connection db, String name) throws SQLException {
 *         PreparedStatement insert = db.prepareStatement("INSERT INTO names VALUES (?)");
 *         insert.setString(1, name);
 *         return insert.executeLargeUpdate();
 *     }
 * }
 * }</pre>
 *
 * <p>All state belongs into the store, none into fields: a field is not undone, saved or restored. The store may have
 * data before the group begins. Close the state machine after its replica.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 * @param <T> what commands and queries reach the store through
 */
public abstract class TransactionalStateMachine<C, R, T> extends AbstractTypedStateMachine<C, R>
        implements DurableStateMachine, CanonicalState {

    /**
     * A command or a timer that has succeeded.
     *
     * @param code runs it again
     * @param context what it sees of the group; null without a version
     */
    private record Step<T>(
            TransactionalStore.Query<T, ?> code, @Nullable CommandContext context) {}

    private record Running<T>(
            Thread thread, T transaction, @Nullable CommandContext context) {}

    private final TransactionalStore<T> store;

    /** The steps that have succeeded since the last commit. */
    private final List<Step<T>> batch = new ArrayList<>();

    /** Rows of commits that did not move the position. They only say who has written the state. */
    private final Map<Bytes, Optional<Bytes>> unwrittenRows = new LinkedHashMap<>();

    private final CommandUndo undo = new RollBack();

    private volatile @Nullable Running<T> running;

    private volatile Consumer<ConsensusError> onDamage = error -> {};

    /** The transaction that all queries of a thread share, within {@link #queryOneState}. */
    // A thread may query several state machines at once.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable T> reading = new ThreadLocal<>();

    /** Whether a change has failed halfway, so that the store's open batch is unknown. */
    private boolean isBroken;

    /** Creates a state machine that owns {@code store}, with the codecs for commands and results. */
    protected TransactionalStateMachine(TransactionalStore<T> store, Codec<C> commands, Codec<R> results) {
        super(commands, results);
        this.store = store;
    }

    /**
     * Applies one command in a transaction. Changes and result must depend on the command and the store alone: no
     * clock, randomness or local setting. {@link #groupContext} has the time. A replica may run a command again after
     * it has undone it, so it must have no other effect.
     *
     * <p>To reject the command, throw an exception. Its changes and timers are undone, and the caller gets a
     * {@link CommandFailedException}.
     *
     * <p>An {@link IOException}, an {@link UncheckedIOException}, an {@link InterruptedException} or an {@link Error}
     * may be the trouble of one machine, and so may a failure of the store, even if this method catches it. The replica
     * then undoes the command, and asks its peers. If all have failed, the command is rejected. If one has succeeded,
     * or the disk has failed, this replica stops.
     *
     * @param transaction valid until this method returns
     */
    protected abstract R execute(T transaction, C command) throws Exception;

    /**
     * Applies a {@linkplain GroupContext#setTimer timer} that is due, by the rules of a command. If this throws, its
     * changes are undone, the exception is logged, and the timer does not fire again.
     */
    protected void onGroupTimer(T transaction, String name) throws Exception {
        throw new IllegalStateException("a timer was set, but onGroupTimer is not overridden");
    }

    /** Returns 1 by default, so that the group has time and timers. */
    @Override
    public int stateMachineVersion() {
        return 1;
    }

    /**
     * The group's time, position and timers. Call this anew in each command.
     *
     * @throws IllegalStateException if no replica has started yet
     */
    protected final GroupContext groupContext() {
        Running<T> here = runningHere();
        return here != null && here.context != null ? here.context : requireContext();
    }

    /**
     * Reads the store. Call it within {@link Replica#read}, on any number of threads: the query sees one committed
     * state, and commands go on meanwhile. Within a command, it runs in that command's transaction.
     *
     * @throws java.util.concurrent.CompletionException for a checked exception of the query; a read then fails with
     *     that exception itself
     */
    // Not final, so that a proxy forwards it to the object that has the store.
    public <V extends @Nullable Object> V query(TransactionalStore.Query<T, V> query) {
        Running<T> here = runningHere();
        try {
            T open = here == null ? reading.get() : here.transaction;
            return open == null ? store.query(query) : query.run(open);
        } catch (IOException e) {
            throw queryFailed(e);
        } catch (Exception e) {
            if (here != null) {
                throw TransactionalStateMachine.<RuntimeException>undeclared(e);
            }
            throw ThrownExceptions.unchecked(e);
        }
    }

    /**
     * Runs code whose calls of {@link #query} all see one state, and gives it that state's position. Empty if the store
     * cannot tell the position.
     */
    final <V> Optional<V> queryOneState(LongFunction<V> code) {
        try {
            return store.queryWithPosition(position -> transaction -> {
                reading.set(transaction);
                try {
                    return code.apply(position);
                } finally {
                    reading.remove();
                }
            });
        } catch (IOException e) {
            throw queryFailed(e);
        } catch (Exception e) {
            throw ThrownExceptions.unchecked(e);
        }
    }

    private RuntimeException queryFailed(IOException thrown) {
        if (!(thrown instanceof TransactionalStore.Damaged)) {
            return new UncheckedIOException(thrown);
        }
        ConsensusError error = new ConsensusError.StorageFailed(thrown.getMessage()
                + ". Check the disk, move the database away, and start the replica again, which rebuilds it");
        onDamage.accept(error);
        return new ConsensusException(error, thrown);
    }

    /**
     * Sets what stops the replica if a query finds damage. Internal.
     *
     * @hidden
     */
    public final void whenStoreIsDamaged(Consumer<ConsensusError> stop) {
        onDamage = stop;
    }

    /** The command may throw any exception, and its caller must learn the original one. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <E extends Exception> E undeclared(Exception thrown) throws E {
        throw (E) thrown;
    }

    private @Nullable Running<T> runningHere() {
        Running<T> now = running;
        return now != null && now.thread.equals(Thread.currentThread()) ? now : null;
    }

    // ---- commands ----

    @Override
    public final Bytes execute(Decision decision) {
        C command = decodeCommand(decision);
        R result;
        try {
            // The first run may change the decoded command, so a further one decodes it anew.
            result = transact(
                    decision,
                    first -> executeChecked(first, command),
                    again -> executeChecked(again, decodeAgain(decision)));
        } catch (Rejected e) {
            return rejection(decision, e.reason);
        }
        return encodeResult(decision, result);
    }

    private R executeChecked(T transaction, C command) throws Exception {
        checkVersionInUse(command);
        return execute(transaction, command);
    }

    @Override
    public final void applyGroupTimer(String name) {
        TransactionalStore.Query<T, Boolean> timer = transaction -> {
            onGroupTimer(transaction, name);
            return true;
        };
        try {
            transact(null, timer, timer);
        } catch (Rejected e) {
            ThrownExceptions.log("the timer '" + name + "'", e.reason);
        }
    }

    /**
     * As {@link TransactionalStore#upgrades}. Internal.
     *
     * @hidden
     */
    public final TransactionalStore.Upgrades storeUpgrades() {
        return store.upgrades();
    }

    /**
     * Applies an upgrade of the store, and returns why it is rejected, if it is. Internal.
     *
     * @hidden
     */
    public final Optional<String> applyStoreUpgrade(Bytes upgrade) {
        TransactionalStore.Query<T, Boolean> step = transaction -> {
            store.upgrade(upgrade);
            return true;
        };
        try {
            transact(null, step, step);
            return Optional.empty();
        } catch (Rejected e) {
            ThrownExceptions.log("an upgrade of the store", e.reason);
            return Optional.of(String.valueOf(e.reason.getMessage()));
        }
    }

    /**
     * As {@link TransactionalStore#isBatchFull}. Internal.
     *
     * @hidden
     */
    public final boolean isStoreBatchFull() {
        return store.isBatchFull();
    }

    /** A step has thrown, and is undone. */
    private static final class Rejected extends Exception {

        private static final long serialVersionUID = 1;

        private final Throwable reason;

        Rejected(Throwable reason) {
            super(null, reason, false, false);
            this.reason = reason;
        }
    }

    /** Tells the store's own {@link IOException} from one of the application. */
    private static final class StoreFailed extends Exception {
        private static final long serialVersionUID = 1;

        private final IOException reason;

        StoreFailed(IOException reason) {
            super(reason.toString(), reason, false, false);
            this.reason = reason;
        }
    }

    /** @param decision null for a timer or an upgrade */
    private <V extends @Nullable Object> V transact(
            @Nullable Decision decision, TransactionalStore.Query<T, V> code, TransactionalStore.Query<T, V> again)
            throws Rejected {
        GroupContext group = attachedContext();
        Step<T> step = new Step<>(again, group == null ? null : new CommandContext(group));
        beginChange();
        try {
            T transaction = begin();
            V result;
            try {
                result = run(code, step.context, transaction);
            } catch (StoreFailed e) {
                throw e.reason;
            } catch (Throwable e) {
                HeapReserve.releaseAfter(e);
                // First, since the application may only have passed on a failure of the disk.
                boolean isBatchLeft = store.undoCommand();
                if (ThrownExceptions.mayBeLocal(e)) {
                    throw blame(decision, e);
                }
                if (!isBatchLeft) {
                    for (Step<T> earlier : batch) {
                        redo(earlier);
                    }
                }
                isBroken = false;
                throw new Rejected(e);
            }
            if (step.context != null) {
                step.context.publish();
            }
            batch.add(step);
            isBroken = false;
            return result;
        } catch (TransactionalStore.UncertainFailure e) {
            throw blame(decision, Objects.requireNonNullElse(e.getCause(), e));
        } catch (IOException e) {
            throw Shortage.of(e).isPresent() ? blame(decision, e, true) : new UncheckedIOException(e);
        }
    }

    private T begin() throws IOException {
        return store.beginCommand(() -> groupContext().now());
    }

    private <V extends @Nullable Object> V run(
            TransactionalStore.Query<T, V> code, @Nullable CommandContext context, T transaction) throws Exception {
        running = new Running<>(Thread.currentThread(), transaction, context);
        try {
            V result = code.run(transaction);
            try {
                store.endCommand();
            } catch (IOException e) {
                throw new StoreFailed(e);
            }
            return result;
        } finally {
            running = null;
        }
    }

    private void redo(Step<T> step) throws IOException {
        CommandBoundary.reach();
        if (step.context != null) {
            step.context.rewind();
        }
        T transaction = begin();
        try {
            run(step.code, step.context, transaction);
        } catch (Exception e) {
            throw new IOException("a command has succeeded, but fails when it runs again: " + e, e);
        }
    }

    private void beginChange() {
        if (isBroken) {
            throw new IllegalStateException("a change of the store has failed; open it again");
        }
        isBroken = true;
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

    /** Queries see only committed states, so they need not wait. */
    private final class RollBack extends CommandUndo {

        @Override
        public void rollBack() throws IOException {
            isBroken = true;
            store.rollBack();
            batch.clear();
            unwrittenRows.clear();
            isBroken = false;
        }

        @Override
        public void end(boolean isIntact) {
            isBroken |= !isIntact;
        }
    }

    // ---- the store's part ----

    @Override
    public final long lastApplied() {
        return store.position();
    }

    @Override
    public final List<Bytes> apply(List<Decision> decisions) {
        return DurableStateMachine.super.apply(decisions);
    }

    @Override
    public final void skipTo(long position) {
        commit(position, Map.of());
    }

    @Override
    public final void commit(long position, Map<Bytes, Optional<Bytes>> sessionRows) {
        beginChange();
        unwrittenRows.putAll(sessionRows);
        try {
            if (position > store.position() || !batch.isEmpty()) {
                store.commit(position, Collections.unmodifiableMap(unwrittenRows));
                unwrittenRows.clear();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        batch.clear();
        isBroken = false;
    }

    @Override
    public final Map<Bytes, Bytes> sessionRows() {
        return betweenBatches(store::sessionRows);
    }

    @Override
    public final StateSnapshot prepareSnapshot() {
        return betweenBatches(store::snapshot);
    }

    /**
     * Captures the {@linkplain TransactionalStore#canonicalForm canonical form}, which another thread may write while
     * commands go on. Internal.
     *
     * @hidden
     */
    public final StateSnapshot prepareCanonicalForm() {
        return betweenBatches(store::canonicalForm);
    }

    /**
     * The {@linkplain TransactionalStore#location location} of the store. Internal.
     *
     * @hidden
     */
    public final Optional<Path> storeLocation() {
        return store.location();
    }

    @Override
    public final void writeCanonical(DataOutputStream out) throws IOException {
        try (StateSnapshot form = prepareCanonicalForm()) {
            form.writeTo(out);
        }
    }

    @Override
    public final void restore(long position, InputStream in) throws IOException {
        requireNoBatch();
        store.restore(position, in);
        unwrittenRows.clear();
    }

    private <V> V betweenBatches(SpoolFolder.Call<V, IOException> call) {
        requireNoBatch();
        try {
            return call.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void requireNoBatch() {
        if (isBroken || !batch.isEmpty()) {
            throw new ConsensusError.Invalid(
                            "this state machine has uncommitted commands of a replica that has stopped; close it, and create a new one")
                    .asException();
        }
    }

    /** Closes the store. */
    @Override
    public void close() {
        store.close();
    }
}
