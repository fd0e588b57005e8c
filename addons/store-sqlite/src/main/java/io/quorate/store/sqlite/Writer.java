package io.quorate.store.sqlite;

import io.quorate.api.Bytes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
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
import org.sqlite.SQLiteUpdateListener;

/**
 * The connection on which commands run. A batch is a transaction, and a command a savepoint within it. An
 * {@link SQLException} that a method throws is a failure of the database. For one thread.
 */
final class Writer implements AutoCloseable {

    /** The savepoint before the command. */
    static final String COMMAND = "quorate_command";

    /** Makes the search indexes write the changes that they keep in memory. */
    static final String FLUSH = "SAVEPOINT quorate_flush";

    /** A lower limit of pages is the application's: every version of SQLite allows so many. */
    private static final long PAGES_UNLIMITED = (1 << 30) - 1;

    private final SQLiteConnection connection;
    private final DeterministicFunctions functions;
    private final Schema schema;
    private final DeferredKeys deferredKeys;
    private final PreparedStatement savepoint;
    private final PreparedStatement flush;
    private final PreparedStatement release;
    private final PreparedStatement freePages;
    private final PreparedStatement allPages;
    private final long pageBytes;
    private final long pagesMax;
    private final boolean enforcesKeys;

    private Rules rules;

    /** As of the last commit. */
    private Housekeeping.Pages pages;

    /** Whether the open batch is an upgrade, for which foreign keys are turned off. */
    private boolean isUpgrading;

    private @Nullable OwnTables tables;
    private @Nullable GuardedConnection command;
    private long position;

    /** The time of the open batch's first command, in nanoseconds. */
    private OptionalLong batchBegan = OptionalLong.empty();

    /** Whether SQLite has rolled the transaction back, as for {@code ON CONFLICT ROLLBACK}. */
    private boolean isBatchLost;

    private Writer(SQLiteConnection connection) throws SQLException {
        this.connection = connection;
        TemporaryFolder.provide(connection);
        if (Sql.number(connection, "PRAGMA page_count") == 0) {
            // Only a file that is created so can give free pages back a few at a time.
            Sql.run(connection, "PRAGMA auto_vacuum = INCREMENTAL");
        }
        Sql.setJournalMode(connection, "wal");
        Sql.texts(connection, "PRAGMA journal_size_limit = " + Housekeeping.LOG_BYTES_KEPT);
        this.position = OwnTables.position(connection);
        this.pagesMax = Sql.number(connection, "PRAGMA max_page_count");
        this.schema = new Schema(connection);
        this.deferredKeys = new DeferredKeys(connection);
        this.savepoint = connection.prepareStatement("SAVEPOINT " + COMMAND);
        this.flush = connection.prepareStatement(FLUSH);
        this.release = connection.prepareStatement("RELEASE " + COMMAND);
        this.freePages = connection.prepareStatement("PRAGMA freelist_count");
        this.allPages = connection.prepareStatement("PRAGMA page_count");
        this.pageBytes = Sql.number(connection, "PRAGMA page_size");
        this.enforcesKeys = Sql.number(connection, "PRAGMA foreign_keys") != 0;
        this.rules = Rules.in(connection);
        this.pages = countPages();
        connection.setAutoCommit(false);
        connection.addCommitListener(new RollbackListener());
        connection.addUpdateListener((type, database, table, rowId) -> onRow(type, table, rowId));
        this.functions =
                new DeterministicFunctions(connection, schema, e -> command().fail(e));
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

    Rules rules() {
        return rules;
    }

    Housekeeping.Pages pages() {
        return pages;
    }

    private Housekeeping.Pages countPages() throws SQLException {
        try (ResultSet free = freePages.executeQuery();
                ResultSet all = allPages.executeQuery()) {
            return new Housekeeping.Pages(all.getLong(1), free.getLong(1), pageBytes);
        }
    }

    boolean isUpgrading() {
        return isUpgrading;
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
        if (rules.areCurrent()) {
            schema.findExhaustedTables();
        }
        schema.refresh();
        command = GuardedConnection.ofCommand(connection, rules, schema);
        return command.connection();
    }

    /**
     * Runs an upgrade as the command that has begun, which is the only one of its batch.
     *
     * @throws SQLException for a rejection too; {@link #undoCommand} tells which it is
     */
    void upgrade(Upgrade upgrade) throws SQLException {
        GuardedConnection running = command();
        isUpgrading = true;
        schema.invalidate();
        try {
            // SQLite ignores this pragma within a transaction. The commit stores nothing new.
            Sql.run(connection, "COMMIT; PRAGMA foreign_keys = OFF; BEGIN; SAVEPOINT " + COMMAND);
            switch (upgrade) {
                case Upgrade.Migrate order ->
                    new MigrationRun(order, connection, running.connection()).run(enforcesKeys);
                case Upgrade.ToCurrentRules(String zone) -> Rules.makeCurrent(connection, zone);
            }
        } catch (SQLException e) {
            running.classify(e);
            throw e;
        }
    }

    /** Keeps the command's changes, unless the result says why it must be undone. */
    Optional<SQLException> endCommand() throws SQLException {
        Optional<SQLException> rejection = command().finish();
        if (rejection.isEmpty() && schema.mayHaveVirtualTable()) {
            // If an index cannot, this command must fail, and neither the next one nor the commit.
            Sql.run(flush);
            rejection = command().finish();
        }
        if (rejection.isEmpty() && schema.hasExhaustedSequence()) {
            rejection = Optional.of(
                    new SQLException("the row ID " + Long.MAX_VALUE + " would leave AUTOINCREMENT no further one"));
        }
        if (rejection.isEmpty() && schema.mayHaveDeferredKey() && deferredKeys.areViolated()) {
            rejection = Optional.of(new SQLiteException(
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
        if (!isBatchLost && schema.mayHaveNewVirtualTable()) {
            Sql.run(connection, "ROLLBACK");
            isBatchLost = true;
        }
        boolean isLeft = !isBatchLost;
        Sql.run(connection, isLeft ? "ROLLBACK TO " + COMMAND + "; RELEASE " + COMMAND : "BEGIN");
        isBatchLost = false;
        return isLeft;
    }

    void commit(long next, Map<Bytes, Optional<Bytes>> sessionRows) throws SQLException {
        // The application's limit must fail commands, which can be rejected, and never a commit.
        limitPages(PAGES_UNLIMITED);
        tables().write(sessionRows);
        tables().setPosition(next);
        pages = countPages();
        if (isUpgrading) {
            rules = Rules.in(connection);
            Sql.run(connection, "COMMIT; PRAGMA foreign_keys = " + enforcesKeys + "; BEGIN");
            isUpgrading = false;
        } else {
            connection.commit();
        }
        position = next;
        batchBegan = OptionalLong.empty();
        if (pagesMax < PAGES_UNLIMITED) {
            limitPages(pagesMax);
            // The pragma has begun to read, and the writer must hold no state between batches.
            connection.commit();
        }
    }

    private void limitPages(long pages) throws SQLException {
        if (pagesMax < PAGES_UNLIMITED) {
            Sql.texts(connection, "PRAGMA max_page_count = " + pages);
        }
    }

    /** Discards the batch and frees the write lock, in any state. Only {@link #close} may follow. */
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

    private void onRow(SQLiteUpdateListener.Type type, String table, long rowId) {
        if (command == null) {
            return;
        }
        boolean isFreeing = rules.areCurrent() && type == SQLiteUpdateListener.Type.DELETE;
        boolean mayBeRandom =
                rules.areCurrent() && type == SQLiteUpdateListener.Type.INSERT && schema.isExhausted(table);
        if ((rowId == Long.MAX_VALUE && !isFreeing) || mayBeRandom) {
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
