package io.quorate.api;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The database beneath a {@link TransactionalStateMachine}. Besides the application's data, it keeps a position and the
 * replica's session rows, which the application must not see. {@code TransactionalStoreTck} checks an implementation.
 *
 * <p>A <em>batch</em> is all commands since the last {@link #commit}. Each of them runs between {@link #beginCommand}
 * and either {@link #endCommand} or {@link #undoCommand}. What a command sees and does must not depend on where batches
 * begin, since that differs between replicas.
 *
 * <p>An {@link IOException} reports the trouble of one machine, such as a full disk, and never rejects a command,
 * unless it is an {@link UncertainFailure}. If its message or that of a cause says "No space left", "quota exceeded" or
 * "Too many open files", the replica calls {@link #rollBack} and tries again. Any other one stops the replica.
 *
 * <p>Any thread may call {@link #position}, {@link #upgrades} and {@link #query}; the other methods are called by one
 * thread at a time.
 *
 * @param <T> what the application reads and writes through, such as a JDBC connection
 */
public interface TransactionalStore<T> extends AutoCloseable {

    /**
     * Reads a state.
     *
     * @param <T> what it reads through
     * @param <V> the type of its result
     */
    @FunctionalInterface
    interface Query<T, V extends @Nullable Object> {
        V run(T transaction) throws Exception;
    }

    /**
     * A failure of the database during a command, whose cause may be the command or this machine. The group compares
     * what its members have met, and rejects the command if all have failed. Only {@link #endCommand} and
     * {@link #undoCommand} throw it, and {@link #rollBack} must succeed afterwards.
     */
    final class UncertainFailure extends IOException {

        private static final long serialVersionUID = 1L;

        /** The command's caller learns the type and the message of {@code cause}. */
        public UncertainFailure(Throwable cause) {
            super(cause);
        }
    }

    /**
     * A query has found that this machine's database is damaged or cannot be read, whatever the query has done with the
     * exception. The replica stops, so that callers ask another one.
     */
    final class Damaged extends IOException {

        private static final long serialVersionUID = 1L;

        /** The message should name the database's file or folder. */
        public Damaged(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * Changes of the database that come with the application's code, such as migrations of its schema. The leader puts
     * them into the log once all members have the same ones.
     *
     * @param id stands for all that this code has, whether applied or not; 0 for none
     * @param pending those that the committed state lacks, in their order, for {@link #upgrade}
     */
    record Upgrades(long id, List<Bytes> pending) {

        public static final Upgrades NONE = new Upgrades(0, List.of());

        public Upgrades {
            pending = List.copyOf(pending);
        }
    }

    /** A {@link #canonicalForm} with which a difference between replicas names its tables. */
    interface Tables extends StateSnapshot {

        /** After {@link #writeTo}: for each table's name, a text that is equal for equal rows. */
        Map<String, String> checksums();
    }

    /** The position of the last commit or restore; 0 in a database that was never replicated. */
    long position();

    /** All committed session rows. */
    Map<Bytes, Bytes> sessionRows() throws IOException;

    /**
     * Begins a command, which sees the changes of the batch so far.
     *
     * @param time the group's time, for a database that has a clock of its own
     * @return valid until the command is ended or undone
     */
    T beginCommand(InstantSource time) throws IOException;

    /**
     * Adds the command's changes to the batch. Afterwards, they cannot make {@link #commit} fail.
     *
     * @throws IOException if the database has failed during the command, even if the application has caught that
     *     failure
     * @throws Exception any other one rejects the command, which is then undone. Every replica must throw it alike, as
     *     for a violated constraint
     */
    void endCommand() throws Exception;

    /**
     * Discards the command's changes.
     *
     * @return false if the database has discarded the whole batch. Its other commands then run again
     * @throws IOException if the database has failed during the command, whatever the application has thrown
     */
    boolean undoCommand() throws IOException;

    /**
     * Whether the batch should be committed before a further command, as when it takes much memory. By default, only
     * the number and the size of its commands limit a batch.
     */
    default boolean isBatchFull() {
        return false;
    }

    /** By default, a store has none. This is called for each command, so it must be quick. */
    default Upgrades upgrades() {
        return Upgrades.NONE;
    }

    /**
     * Applies one of the {@link #upgrades} of some member, by the rules of a command. That command has begun, and is
     * the only one of its batch. An upgrade that has been applied before must change nothing.
     *
     * @throws Exception rejects the upgrade; the replica reports its message as a concern
     */
    default void upgrade(Bytes upgrade) throws Exception {
        throw new IOException(getClass().getName() + " does not implement upgrade");
    }

    /**
     * Discards the whole batch after any failure, also within a command or a commit, and returns to the last commit.
     * The failure may be an {@link Error} that has cut any call short, and {@link #undoCommand} need not have been
     * called. Afterwards, commands must behave as in a store that was just opened. Queries and snapshots may be open
     * meanwhile.
     *
     * @throws IOException if the store cannot go on before it is opened again, as by default, or after an I/O error or
     *     a failed sync. The replica then stops, and its group cannot reject the command
     */
    default void rollBack() throws IOException {
        throw new IOException(getClass().getName() + " does not implement rollBack");
    }

    /**
     * Commits atomically: the batch, which may be empty, the position, and the changed session rows. It need not sync.
     *
     * @param position above {@link #position}
     * @param sessionRows the new value for each key; an empty one deletes the row, if it exists
     */
    void commit(long position, Map<Bytes, Optional<Bytes>> sessionRows) throws IOException;

    /**
     * Runs a query that sees one committed state, the newest at its start, and cannot change it. Commands go on
     * meanwhile.
     *
     * @throws Damaged if the database has failed during the query
     */
    <V extends @Nullable Object> V query(Query<T, V> query) throws Exception;

    /**
     * As {@link #query}, for a query that is created with the position of the state that it sees.
     *
     * @return the query's result. By default it is empty, and no query has run; the replica then holds up its commands
     *     during each read with a position
     */
    default <V> Optional<V> queryWithPosition(LongFunction<Query<T, V>> query) throws Exception {
        return Optional.empty();
    }

    /** As {@link StateMachine#prepareSnapshot}, for the committed state with its session rows. No batch is open. */
    StateSnapshot snapshot() throws IOException;

    /**
     * As {@link #snapshot}, but the result writes the application's data in a {@linkplain CanonicalState canonical
     * form}: without the position and the session rows. It need not make anything durable, and may be open together
     * with a snapshot.
     */
    StateSnapshot canonicalForm() throws IOException;

    /**
     * As {@link StateMachine#restore}. No batch is open, but queries may run, and a snapshot may still be open; writing
     * that one may fail afterwards.
     */
    void restore(long position, InputStream in) throws IOException;

    /**
     * The file or folder that holds the data; by default, none is known. The replica reports a concern if all users of
     * the machine can read it.
     */
    default Optional<Path> location() {
        return Optional.empty();
    }

    /** Discards an open batch, and closes the database. Does nothing the second time. */
    @Override
    void close();
}
