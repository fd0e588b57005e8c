package io.quorate.store.sqlite;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStore;
import io.quorate.api.library.Library;
import io.quorate.api.library.LibraryCheck;
import io.quorate.api.support.OpenParts;
import io.quorate.api.support.Shortage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * An SQLite database as the store of a {@link io.quorate.api.TransactionalStateMachine}. It may be
 * one that the application has used so far. The store switches it to WAL mode, and adds two tables
 * whose names begin with {@code quorate_}. Nothing else may write to it; other programs may read.
 *
 * <p>Commands and queries get a JDBC connection, whose statements are closed when they return.
 * Foreign keys are enforced, and deferred ones at the end of each command. In a command, {@code
 * CURRENT_TIMESTAMP} and {@code 'now'} are the group's time. What would differ between replicas
 * fails with an {@link SQLException}: {@code random()}, local time, temporary tables, {@code
 * ATTACH}, most pragmas, and the control of transactions.
 */
public final class SqliteStore implements TransactionalStore<Connection> {

    /** Prepares each connection that the store opens, in the same way on all replicas. */
    @FunctionalInterface
    public interface Setup {

        /**
         * Registers the application's functions and collations, or sets pragmas such as {@code
         * cache_size} and {@code foreign_keys}. It must not change the database.
         */
        void prepare(Connection connection) throws SQLException;
    }

    private final DatabaseFile file;
    private final Readers readers;
    private final Diagnosis diagnosis;
    private Writer writer;
    private volatile long position;

    /** Why the files cannot be trusted until they are opened again; null while they can. */
    private volatile @Nullable IOException failure;

    /** Why the batch cannot go on until {@link #rollBack}; null while it can. */
    private @Nullable IOException batchFailure;

    private SqliteStore(DatabaseFile file) throws SQLException {
        this.file = file;
        this.writer = Writer.open(file);
        this.readers = new Readers(file);
        this.diagnosis = new Diagnosis(file);
        this.position = writer.position();
    }

    /**
     * Opens a database, and creates it if the file is missing. Temporary copies go into a folder
     * beside it, whose name ends with {@code -quorate}.
     *
     * @throws IOException if it is no SQLite database, or another store has it open
     */
    public static SqliteStore open(Path file) throws IOException {
        return open(file, connection -> {});
    }

    /** As {@link #open(Path)}, with the application's own setup of connections. */
    public static SqliteStore open(Path file, Setup setup) throws IOException {
        LibraryCheck.of("the store on SQLite", SqliteStore.class)
                .needs(Library.SQLITE, () -> DatabaseCopy.requireDriver())
                .enforce();
        DatabaseFile locked = DatabaseFile.lock(file, setup);
        try {
            return new SqliteStore(locked);
        } catch (SQLException | RuntimeException e) {
            locked.close();
            throw locked.failure("cannot be opened", e);
        }
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public Optional<Path> location() {
        return Optional.of(file.path());
    }

    @Override
    public Map<Bytes, Bytes> sessionRows() throws IOException {
        try {
            return readers.read(OwnTables::sessionRows);
        } catch (SQLException e) {
            throw file.failure("cannot be read", e);
        }
    }

    @Override
    public Connection beginCommand(InstantSource time) throws IOException {
        try {
            return intactWriter().beginCommand(time);
        } catch (SQLException e) {
            throw failBatch(e, this::hasFailed);
        }
    }

    @Override
    public void endCommand() throws IOException, SQLException {
        Optional<SQLException> rejection;
        try {
            rejection = intactWriter().endCommand();
        } catch (SQLException e) {
            throw failBatch(e, UncertainFailure::new);
        }
        if (rejection.isPresent()) {
            throw rejection.get();
        }
    }

    @Override
    public boolean undoCommand() throws IOException {
        try {
            return intactWriter().undoCommand();
        } catch (SQLException e) {
            throw failBatch(e, UncertainFailure::new);
        }
    }

    @Override
    public void rollBack() throws IOException {
        requireIntactFiles();
        // A new connection has no statement that was cut off, and no cache of a virtual table.
        // It opens first, since SQLite deletes the log's files with the last connection, and a
        // full disk would not take them again.
        Writer former = writer;
        try {
            former.abandon();
        } catch (SQLException e) {
            throw fail(e);
        }
        reopen();
        position = writer.position();
        batchFailure = null;
        try {
            former.close();
        } catch (SQLException e) {
            // It is in no transaction, and nothing uses it again.
        }
    }

    @Override
    public void commit(long next, Map<Bytes, Optional<Bytes>> sessionRows) throws IOException {
        try {
            intactWriter().commit(next, sessionRows);
            position = next;
        } catch (SQLException e) {
            throw failBatch(e, this::hasFailed);
        }
    }

    private Writer intactWriter() throws IOException {
        requireIntactFiles();
        if (batchFailure != null) {
            throw batchFailure;
        }
        return writer;
    }

    private void requireIntactFiles() throws IOException {
        IOException earlier = failure;
        if (earlier != null) {
            throw new IOException(earlier.getMessage(), earlier);
        }
    }

    /**
     * @param otherwise makes the result for a failure that need not be this machine's
     */
    private IOException failBatch(SQLException thrown, Function<Throwable, IOException> otherwise) {
        Throwable cause =
                thrown instanceof GuardedConnection.Failure noted ? noted.original : thrown;
        Optional<IOException> trouble = diagnosis.troubleBehind(cause, writer);
        if (trouble.isPresent() && Shortage.of(trouble.get()).isEmpty()) {
            failure = trouble.get();
        }
        batchFailure = trouble.orElseGet(() -> otherwise.apply(cause));
        return batchFailure;
    }

    private IOException hasFailed(Throwable cause) {
        return file.failure("has failed", cause);
    }

    private IOException fail(Exception cause) {
        IOException first = hasFailed(cause);
        failure = first;
        return first;
    }

    @Override
    public <V extends @Nullable Object> V query(Query<Connection, V> query) throws Exception {
        return readers.<V, Exception>read(connection -> run(query, connection));
    }

    @Override
    public <V> Optional<V> queryWithPosition(LongFunction<Query<Connection, V>> query)
            throws Exception {
        return Optional.of(
                readers.<V, Exception>read(
                        connection ->
                                run(query.apply(OwnTables.position(connection)), connection)));
    }

    private static <V extends @Nullable Object> V run(
            Query<Connection, V> query, SQLiteConnection connection) throws Exception {
        try (GuardedConnection guarded = new GuardedConnection(connection, tokens -> {})) {
            return query.run(guarded.connection());
        }
    }

    @Override
    public StateSnapshot snapshot() throws IOException {
        return capture(
                (connection, out) -> {
                    sync();
                    DatabaseCopy.write(file, connection, out);
                });
    }

    private void sync() throws IOException {
        requireIntactFiles();
        Optional<IOException> failed = file.syncLog();
        if (failed.isPresent()) {
            throw fail(failed.get());
        }
    }

    @Override
    public StateSnapshot canonicalForm() throws IOException {
        return capture(CanonicalForm::write);
    }

    private StateSnapshot capture(Readers.Export export) throws IOException {
        try {
            return readers.capture(export);
        } catch (SQLException e) {
            throw file.failure("cannot be read", e);
        }
    }

    @Override
    public void restore(long restored, InputStream in) throws IOException {
        intactWriter();
        try (DatabaseCopy copy = DatabaseCopy.read(file, restored, in)) {
            readers.withoutConnections(
                    () -> {
                        replaceWith(copy.path());
                        position = restored;
                    });
        } catch (SQLException e) {
            throw file.failure("cannot be replaced by a snapshot", e);
        }
    }

    private void replaceWith(Path copy) throws IOException, SQLException {
        boolean isOriginal = position == 0 && writer.hasTables();
        writer.close();
        try {
            file.leaveWalMode();
        } catch (SQLException e) {
            reopen();
            throw e;
        }
        try {
            if (isOriginal) {
                file.setAside();
            }
            file.replaceWith(copy);
        } catch (IOException e) {
            throw fail(e);
        }
        reopen();
    }

    private void reopen() throws IOException {
        try {
            writer = Writer.open(file);
        } catch (SQLException e) {
            throw fail(e);
        }
    }

    @Override
    public void close() {
        OpenParts.closeAll(readers, writer, file);
    }
}
