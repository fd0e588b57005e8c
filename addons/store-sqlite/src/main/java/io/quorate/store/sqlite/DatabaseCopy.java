package io.quorate.store.sqlite;

import io.quorate.api.FileSnapshot;
import io.quorate.api.Progress;
import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.core.DB;

/**
 * A copy of the database in a temporary folder, which travels as a {@link FileSnapshot}. It has the same pages, so that
 * row IDs and the order of rows stay.
 */
final class DatabaseCopy implements AutoCloseable {

    /** How SQLite begins a complaint about the structure of pages, which no command can spoil. */
    static final String OF_PAGES = "*** in database";

    private static final String OF_INDEX_SIZE = "wrong # of entries in index";

    private static final String NAME = "database.sqlite";
    private static final int PAGES_PER_STEP = 4_096;
    private static final int STEPS_PER_TICK = 10_000;
    private static final int BUSY_PAUSE_MILLIS = 100;
    private static final int BUSY_PAUSES_MAX = 100;

    /** A copy must leave the database room for its commits. */
    private static final long SPARE_BYTES = 16 << 20;

    private final Path folder;

    private DatabaseCopy(DatabaseFile file) {
        this.folder = file.newCopyFolder();
    }

    /** The newest method of the driver that the store needs. */
    static Method requireDriver() throws NoSuchMethodException {
        return DB.class.getMethod(
                "backup", String.class, String.class, DB.ProgressObserver.class, int.class, int.class, int.class);
    }

    Path path() {
        return folder.resolve(NAME);
    }

    /** Writes the state that a connection's read transaction sees. */
    static void write(DatabaseFile file, SQLiteConnection source, OutputStream out) throws IOException, SQLException {
        long bytes = Sql.number(source, "PRAGMA page_count") * Sql.number(source, "PRAGMA page_size");
        requireSpace(file, bytes);
        try (DatabaseCopy copy = new DatabaseCopy(file)) {
            PrivateFiles.createFolder(copy.folder);
            int code = source.getDatabase()
                    .backup(
                            "main",
                            copy.path().toString(),
                            (pagesLeft, pages) -> Progress.tick(),
                            BUSY_PAUSE_MILLIS,
                            BUSY_PAUSES_MAX,
                            PAGES_PER_STEP);
            requireOk(code);
            long position = OwnTables.position(source);
            copy.verify(file, position, true);
            FileSnapshot.of(position, copy.folder, name -> false).writeTo(out);
        }
    }

    private static void requireSpace(DatabaseFile file, long bytes) throws IOException {
        if (file.freeBytes() < bytes + SPARE_BYTES) {
            throw file.failure("cannot be copied", new IOException("No space left on device for " + bytes + " bytes"));
        }
    }

    private static void requireOk(int code) throws SQLException {
        if (code != SQLiteErrorCode.SQLITE_OK.code) {
            SQLiteErrorCode known = SQLiteErrorCode.getErrorCode(code);
            throw new SQLiteException(known.toString(), known);
        }
    }

    /**
     * Rewrites a database without its free pages, in one transaction, and so that it can give pages back from then on.
     * Unlike a plain {@code VACUUM}, this keeps all row IDs.
     *
     * @param live a connection in no transaction, beside which nothing writes
     */
    static void compact(DatabaseFile file, SQLiteConnection live, long usedBytes) throws IOException, SQLException {
        requireSpace(file, 2 * usedBytes);
        try (DatabaseCopy copy = new DatabaseCopy(file)) {
            PrivateFiles.createFolder(copy.folder);
            Sql.run(live, "PRAGMA auto_vacuum = INCREMENTAL");
            Sql.run(live, "VACUUM INTO " + Sql.literal(copy.path().toString()));
            try (Connection compact = file.connect(copy.path())) {
                restoreSchema(live, compact);
                OutputStream none = OutputStream.nullOutputStream();
                Map<String, String> changed = CanonicalForm.write(live, none);
                changed.entrySet().removeAll(CanonicalForm.write(compact, none).entrySet());
                if (!changed.isEmpty()) {
                    throw new IOException("a compact copy would differ in " + changed.keySet());
                }
            }
            requireOk(live.getDatabase()
                    .restore(
                            "main",
                            copy.path().toString(),
                            (pagesLeft, pages) -> {},
                            BUSY_PAUSE_MILLIS,
                            BUSY_PAUSES_MAX,
                            PAGES_PER_STEP));
        }
        // The driver reports only the errors of the file that it has read.
        if (Sql.number(live, "PRAGMA auto_vacuum") == 0) {
            throw new IOException("its compact copy could not be written back");
        }
    }

    /** A vacuum sorts the schema by kinds, and drops a table of sequences that nothing uses. */
    private static void restoreSchema(Connection source, Connection target) throws SQLException {
        if (Sql.hasTable(source, "sqlite_sequence")) {
            Sql.run(
                    target,
                    "CREATE TABLE quorate_counted (id INTEGER PRIMARY KEY AUTOINCREMENT); DROP TABLE quorate_counted");
        }
        String changes =
                "SELECT printf('UPDATE sqlite_master SET rowid = %d WHERE type = %Q AND name = %Q;', rowid, type, name) FROM sqlite_master";
        Sql.run(
                target,
                "PRAGMA writable_schema = ON; BEGIN; UPDATE sqlite_master SET rowid = -rowid;"
                        + String.join("", Sql.texts(source, changes))
                        + "COMMIT; PRAGMA writable_schema = RESET");
    }

    /** Reads the result of {@link #write} into a durable file. */
    static DatabaseCopy read(DatabaseFile file, long position, InputStream in) throws IOException, SQLException {
        DatabaseCopy copy = new DatabaseCopy(file);
        try {
            FileSnapshot.unpack(in, copy.folder);
            if (!Files.exists(copy.path())) {
                throw new IOException("the snapshot was not written by an SqliteStore");
            }
            copy.verify(file, position, false);
            return copy;
        } catch (IOException | SQLException | RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    /** @param readsAll for a new snapshot: a damaged database must not replace the last intact one */
    private void verify(DatabaseFile file, long position, boolean readsAll) throws SQLException {
        try (Connection connection = file.connect(path())) {
            long found = OwnTables.position(connection);
            if (found != position) {
                throw new SQLException("the snapshot is at position " + found + ", not " + position);
            }
            String damage = readsAll ? firstComplaint(connection) : "ok";
            // The other complaints are about rows and search indexes, which commands can spoil.
            if (damage.startsWith(OF_PAGES) || damage.startsWith(OF_INDEX_SIZE)) {
                throw new SQLException("it is damaged: [" + damage + "]");
            }
        }
    }

    /** Checks a whole database, first its pages and then its rows, and returns SQLite's answer. */
    static String firstComplaint(Connection connection) throws SQLException {
        Sql.run(connection, "PRAGMA ignore_check_constraints = true");
        ProgressHandler.setHandler(connection, STEPS_PER_TICK, new Ticks());
        try (Statement statement = connection.createStatement()) {
            return statement.executeQuery("PRAGMA quick_check(1)").getString(1);
        } catch (SQLException e) {
            // The check computes generated columns, and reads search indexes.
            if (GuardedConnection.isRejection(e)
                    || (e instanceof SQLiteException exact
                            && exact.getResultCode() == SQLiteErrorCode.SQLITE_CORRUPT_VTAB)) {
                return String.valueOf(e.getMessage());
            }
            throw e;
        }
    }

    @Override
    public void close() {
        try {
            DurableFiles.deleteTree(folder);
        } catch (IOException e) {
            // The next start deletes it.
        }
    }

    /** Reports that the check of a copy goes on. */
    private static final class Ticks extends ProgressHandler {

        @Override
        protected int progress() {
            Progress.tick();
            return 0;
        }
    }
}
