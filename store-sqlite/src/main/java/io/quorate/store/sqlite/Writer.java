package io.quorate.store.sqlite;

import io.quorate.api.Bytes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteCommitListener;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * The connection on which commands run. A batch is a transaction, and a command a savepoint within
 * it. An {@link SQLException} that a method throws is a failure of the database. For one thread.
 */
final class Writer implements AutoCloseable {

    private static final long LOG_BYTES_KEPT = 64 << 20;

    /** A lower limit of pages is the application's: every version of SQLite allows so many. */
    private static final long PAGES_UNLIMITED = (1 << 30) - 1;

    private final SQLiteConnection connection;
    private final DeterministicFunctions functions;
    private final Schema schema;
    private final DeferredKeys deferredKeys;
    private final PreparedStatement savepoint;
    private final PreparedStatement flush;
    private final PreparedStatement release;
    private final long pagesMax;
    private @Nullable OwnTables tables;
    private @Nullable GuardedConnection command;
    private long position;

    /** The time of the open batch's first command, in nanoseconds. */
    private OptionalLong batchBegan = OptionalLong.empty();

    /** Whether SQLite has rolled the transaction back, as for {@code ON CONFLICT ROLLBACK}. */
    private boolean isBatchLost;

    private Writer(SQLiteConnection connection) throws SQLException {
        this.connection = connection;
        Sql.setJournalMode(connection, "wal");
        Sql.texts(connection, "PRAGMA journal_size_limit = " + LOG_BYTES_KEPT);
        this.position = OwnTables.position(connection);
        this.pagesMax = Sql.number(connection, "PRAGMA max_page_count");
        this.schema = new Schema(connection);
        this.deferredKeys = new DeferredKeys(connection);
        this.savepoint = connection.prepareStatement("SAVEPOINT quorate_command");
        this.flush = connection.prepareStatement("SAVEPOINT quorate_flush");
        this.release = connection.prepareStatement("RELEASE quorate_command");
        connection.setAutoCommit(false);
        connection.addCommitListener(new RollbackListener());
        connection.addUpdateListener((type, database, table, rowId) -> onRow(table, rowId));
        this.functions = new DeterministicFunctions(connection, schema, e -> command().fail(e));
    }

    static Writer open(DatabaseFile file) throws SQLException {
        SQLiteConnection connection = file.connect();
        try {
            return new Writer(connection);
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    long position() {
        return position;
    }

    /** How long the open batch has run. */
    long batchNanos() {
        long now = System.nanoTime();
        return now - batchBegan.orElse(now);
    }

    /** Whether the application has any table. */
    boolean hasTables() throws SQLException {
        return !CanonicalForm.tables(connection).isEmpty();
    }

    private OwnTables tables() throws SQLException {
        if (tables == null) {
            tables = new OwnTables(connection);
        }
        return tables;
    }

    private GuardedConnection command() {
        return Objects.requireNonNull(command, "no command is running");
    }

    Connection beginCommand(InstantSource time) throws SQLException {
        if (batchBegan.isEmpty()) {
            batchBegan = OptionalLong.of(System.nanoTime());
        }
        // So the command learns nothing of the one before, which a restart would forget.
        tables().setPosition(position);
        Sql.run(savepoint);
        functions.setTime(time);
        schema.refresh();
        command = new GuardedConnection(connection, schema::onStatement);
        return command.connection();
    }

    /** Keeps the command's changes, unless the result says why it must be undone. */
    Optional<SQLException> endCommand() throws SQLException {
        Optional<SQLException> rejection = command().finish();
        if (rejection.isEmpty() && schema.mayHaveVirtualTable()) {
            // A search index keeps changes in memory until the next savepoint. If it cannot write
            // them, this command must fail, and neither the next one nor the commit.
            Sql.run(flush);
            rejection = command().finish();
        }
        if (rejection.isEmpty() && schema.hasExhaustedSequence()) {
            rejection =
                    Optional.of(
                            new SQLException(
                                    "the row ID "
                                            + Long.MAX_VALUE
                                            + " would leave AUTOINCREMENT no further one"));
        }
        if (rejection.isEmpty() && schema.mayHaveDeferredKey() && deferredKeys.areViolated()) {
            rejection =
                    Optional.of(
                            new SQLiteException(
                                    "[SQLITE_CONSTRAINT_FOREIGNKEY] a deferred FOREIGN KEY constraint fails at the end of the command",
                                    SQLiteErrorCode.SQLITE_CONSTRAINT_FOREIGNKEY));
        }
        if (rejection.isEmpty()) {
            Sql.run(release);
            command = null;
        }
        return rejection;
    }

    /** Returns whether the rest of the batch is left. */
    boolean undoCommand() throws SQLException {
        command().finish();
        command = null;
        boolean isLeft = !isBatchLost;
        Sql.run(
                connection,
                isLeft ? "ROLLBACK TO quorate_command; RELEASE quorate_command" : "BEGIN");
        isBatchLost = false;
        return isLeft;
    }

    void commit(long next, Map<Bytes, Optional<Bytes>> sessionRows) throws SQLException {
        // The application's limit must fail commands, which can be rejected, and never a commit.
        limitPages(PAGES_UNLIMITED);
        tables().write(sessionRows);
        tables().setPosition(next);
        connection.commit();
        position = next;
        batchBegan = OptionalLong.empty();
        limitPages(pagesMax);
    }

    private void limitPages(long pages) throws SQLException {
        if (pagesMax < PAGES_UNLIMITED) {
            Sql.texts(connection, "PRAGMA max_page_count = " + pages);
        }
    }

    /**
     * Discards the batch and frees the write lock, in any state. Only {@link #close} may follow.
     */
    void abandon() throws SQLException {
        if (command != null) {
            command.close();
        }
        try {
            Sql.run(connection, "ROLLBACK");
        } catch (SQLException e) {
            // SQLite ends the transaction by itself after some failures.
            if (e.getErrorCode() != SQLiteErrorCode.SQLITE_ERROR.code) {
                throw e;
            }
        }
    }

    private void onRow(String table, long rowId) {
        if (rowId == Long.MAX_VALUE && command != null) {
            command.rejectLargestRowId(table);
        }
    }

    private final class RollbackListener implements SQLiteCommitListener {

        @Override
        public void onCommit() {}

        /** Any further statement of the command would be committed at once. */
        @Override
        public void onRollback() {
            if (command != null) {
                isBatchLost = true;
                schema.invalidate();
                command.reject("a statement has rolled the command back");
            }
        }
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            functions.close();
        }
    }
}
