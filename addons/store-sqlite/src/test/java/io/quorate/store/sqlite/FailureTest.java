package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Bytes;
import io.quorate.api.TransactionalStore.UncertainFailure;
import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.Shortage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.Function;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Which failures are rejections, which are this machine's, and which the group must judge. */
class FailureTest {

    private static final String SEARCH = """
            CREATE VIRTUAL TABLE search USING fts5 (x, content = 't', content_rowid = 'id');
            CREATE TRIGGER added AFTER INSERT ON t BEGIN
                INSERT INTO search (rowid, x) VALUES (new.id, new.x); END;
            CREATE TRIGGER deleted AFTER DELETE ON t BEGIN
                INSERT INTO search (search, rowid, x) VALUES ('delete', old.id, old.x); END
            """;

    private static final String TOO_LARGE = "INSERT INTO t (x) VALUES (zeroblob(1000000))";

    private interface Code {
        void run(Connection db) throws SQLException;
    }

    @TempDir
    private Path folder;

    private SqliteStore store;
    private volatile boolean isInterrupted;

    @BeforeEach
    void create() throws Exception {
        open();
        commit("CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, x UNIQUE); INSERT INTO t VALUES (1, 'one')");
    }

    private void open() throws IOException {
        store = SqliteStore.open(folder.resolve("test.db"), this::prepare);
    }

    private void prepare(Connection db) throws SQLException {
        Sql.texts(db, "PRAGMA max_page_count = 60");
        Sql.texts(db, "PRAGMA busy_timeout = 0");
        Function.create(db, "broken", new Function() {
            @Override
            protected void xFunc() throws SQLException {
                if (value_text(0).equals("stack")) {
                    throw new StackOverflowError();
                }
                if (value_text(0).equals("heap")) {
                    throw new OutOfMemoryError("Java heap space");
                }
                throw new IllegalArgumentException("no java.lang.Error: only an exception");
            }
        });
        ProgressHandler.setHandler(db, 1, new ProgressHandler() {
            @Override
            protected int progress() {
                return isInterrupted ? 1 : 0;
            }
        });
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Connection begin() throws IOException {
        return store.beginCommand(InstantSource.fixed(Script.NOW));
    }

    private void commit(String sql) throws Exception {
        Sql.run(begin(), sql);
        store.endCommand();
        store.commit(store.position() + 1, Map.of());
    }

    private static Code batchOf(String sql) {
        return db -> {
            Statement batch = db.createStatement();
            batch.addBatch(sql);
            batch.executeBatch();
        };
    }

    /** Runs a command that catches what its code throws, and returns what the store throws. */
    private Throwable failureOf(Code code) throws IOException {
        Connection db = begin();
        try {
            code.run(db);
        } catch (SQLException e) {
            // The store must have noticed it.
        }
        Throwable failure = catchThrowable(store::endCommand);
        assertThat(failure).isInstanceOf(IOException.class);
        assertThatThrownBy(store::undoCommand).isInstanceOf(failure.getClass());
        assertThatThrownBy(() -> store.commit(99, Map.of())).isInstanceOf(IOException.class);
        return failure;
    }

    private void assertUncertain(Code code, String cause) throws Exception {
        assertThat(failureOf(code))
                .isInstanceOf(UncertainFailure.class)
                .cause()
                .isInstanceOf(SQLException.class)
                .hasMessageContaining(cause);
        assertGoesOn();
    }

    private void assertShortage(Throwable failure) throws IOException {
        assertThat(failure).isExactlyInstanceOf(IOException.class);
        assertThat(Shortage.of(failure)).contains(Shortage.SPACE);
        store.rollBack();
    }

    private void assertStops(Code code, String cause) throws IOException {
        Throwable failure = failureOf(code);
        assertThat(failure).isExactlyInstanceOf(IOException.class).hasMessageContaining(cause);
        assertThat(Shortage.of(failure)).isEmpty();
        isInterrupted = false;
        assertThatThrownBy(store::rollBack).hasMessageContaining(cause);
    }

    private void assertGoesOn() throws Exception {
        store.rollBack();
        commit("PRAGMA user_version = 7");
        long version = store.query(db -> Sql.number(db, "PRAGMA user_version"));
        assertThat(version).isEqualTo(7);
    }

    @Test
    void aQueryWithoutRowsAndADuplicateInABatchAreRejections() throws Exception {
        Connection db = begin();

        assertThatThrownBy(() -> db.createStatement().executeQuery("UPDATE t SET x = 'other'"))
                .isInstanceOf(SQLException.class);
        assertThatThrownBy(() -> batchOf("INSERT INTO t VALUES (1, 'again')").run(db))
                .hasMessageContaining("UNIQUE");
        assertThatThrownBy(() -> Sql.run(db, "SELECT broken('argument')"))
                .hasMessageContaining("IllegalArgumentException");

        assertThat(store.undoCommand()).isTrue();
        assertThat(Sql.texts(begin(), "SELECT x FROM t")).containsExactly("one");
    }

    @Test
    void deletingARowThatASearchIndexLacksIsUncertain() throws Exception {
        commit(SEARCH);

        assertUncertain(db -> Sql.run(db, "DELETE FROM t"), "SQLITE_CORRUPT_VTAB");
        assertUncertain(batchOf("DELETE FROM t"), "SQLITE_CORRUPT_VTAB");

        commit("INSERT INTO search (search) VALUES ('rebuild'); DELETE FROM t");
    }

    @Test
    void findingAReplacedRowIsUncertain() throws Exception {
        commit(SEARCH + "; INSERT INTO t VALUES (2, 'two')");
        commit("INSERT OR REPLACE INTO t VALUES (3, 'two')");

        assertUncertain(db -> Sql.texts(db, "SELECT x FROM search('two')"), "SQLITE_CORRUPT_VTAB");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '`', textBlock = """
                    SELECT padl('a', 3000000000) | SQLITE_NOMEM
                    SELECT broken('stack') | StackOverflowError
                    SELECT broken('heap') | OutOfMemoryError
                    """)
    void aLackOfMemoryIsUncertain(String sql, String cause) throws Exception {
        assertUncertain(db -> Sql.texts(db, sql), cause);
    }

    @Test
    void aResultThatAChangeOfTheSchemaHasEndedIsUncertain() throws Exception {
        assertUncertain(
                db -> {
                    ResultSet rows = db.createStatement().executeQuery("SELECT x FROM t UNION ALL SELECT id FROM t");
                    Sql.run(db, "CREATE VIRTUAL TABLE words USING fts5 (x)");
                    rows.next();
                    rows.next();
                },
                "SQLITE_ABORT_ROLLBACK");
    }

    @Test
    void aCommandThatCancelsItselfIsUncertain() throws Exception {
        assertUncertain(
                db -> {
                    Statement statement = db.createStatement();
                    ResultSet rows = statement.executeQuery("VALUES (1), (2)");
                    statement.cancel();
                    rows.next();
                    rows.next();
                },
                "cancelled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fts5", "fts4", "rtree"})
    void aSpoiledVirtualTableFailsOnlyWithinCommands(String module) throws Exception {
        commit("CREATE VIRTUAL TABLE v USING " + module + " (a, b, c)");
        commit("INSERT INTO v VALUES (1, 2, 3)");
        List<String> spoilers = new ArrayList<>();
        for (String table : store.query(db -> Sql.texts(db, "SELECT name FROM sqlite_master WHERE name GLOB 'v_*'"))) {
            spoilers.add("DROP TABLE " + table);
            spoilers.add("DELETE FROM " + table);
        }
        int failures = 0;
        for (String spoiler : spoilers) {
            for (String sql : List.of(
                    spoiler + "; INSERT INTO v VALUES (4, 5, 6)", "INSERT INTO v VALUES (4, 5, 6); " + spoiler)) {
                Connection db = begin();
                Throwable thrown = catchThrowable(() -> {
                    Sql.run(db, sql);
                    store.endCommand();
                });
                if (thrown == null) {
                    // A savepoint makes the table write what it has kept in memory, as a commit
                    // does.
                    begin();
                } else {
                    failures++;
                    assertThat(Stream.of(thrown, catchThrowable(store::undoCommand)))
                            .as(sql)
                            .noneMatch(each -> each != null && each.getClass() == IOException.class);
                }
                store.rollBack();
            }
        }

        assertThat(failures).isPositive();
        commit("INSERT INTO v VALUES (4, 5, 6)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TOO_LARGE,
                "INSERT OR IGNORE INTO t VALUES (9223372036854775807, 'one'), (NULL, 'two')",
                "UPDATE sqlite_sequence SET seq = 9223372036854775807; INSERT INTO t (x) VALUES (2)"
            })
    void aFullDatabaseOnADiskWithRoomIsUncertainAtTheSecondAttempt(String sql) throws Exception {
        assertShortage(failureOf(db -> Sql.run(db, sql)));

        assertUncertain(db -> Sql.run(db, sql), "SQLITE_FULL");
    }

    @Test
    void aFullDatabaseStaysAShortageWhileNoFileCanBeWritten() throws Exception {
        Path work = folder.resolve("test.db-quorate");
        assertShortage(failureOf(batchOf(TOO_LARGE)));

        DurableFiles.deleteTree(work);
        assertShortage(failureOf(batchOf(TOO_LARGE)));
        assertShortage(failureOf(batchOf(TOO_LARGE)));
        Files.createDirectory(work);
        assertShortage(failureOf(batchOf(TOO_LARGE)));

        assertGoesOn();
    }

    @Test
    void theLimitOfPagesFailsNoCommit() throws Exception {
        store.commit(2, Map.of(Bytes.EMPTY, Optional.of(Bytes.wrap(new byte[500_000]))));

        assertThat(store.sessionRows()).hasSize(1);
        assertShortage(failureOf(db -> Sql.run(db, TOO_LARGE)));
    }

    @Test
    void anInterruptInABatchStopsTheStore() throws IOException {
        assertStops(
                db -> {
                    isInterrupted = true;
                    batchOf("INSERT INTO t VALUES (2, 'two')").run(db);
                },
                "SQLITE_INTERRUPT");
    }

    @Test
    void aDamagedPageStopsTheStore() throws Exception {
        long page = store.query(db -> Sql.number(db, "SELECT rootpage FROM sqlite_master WHERE name = 't'"));
        store.close();
        try (RandomAccessFile pages =
                new RandomAccessFile(folder.resolve("test.db").toFile(), "rw")) {
            pages.seek((page - 1) * 4096);
            pages.write(new byte[100]);
        }
        open();

        assertStops(db -> Sql.run(db, "DELETE FROM t WHERE id = 1"), "SQLITE_CORRUPT");
    }

    @Test
    void theLockOfAnotherProgramStopsTheStore() throws Exception {
        try (Connection other = DriverManager.getConnection(
                "jdbc:sqlite:" + folder.resolve("test.db").toUri())) {
            Sql.run(other, "BEGIN IMMEDIATE");

            assertThatThrownBy(this::begin)
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContaining("SQLITE_BUSY");
        }

        assertThatThrownBy(store::rollBack).hasMessageContaining("SQLITE_BUSY");
    }

    @ParameterizedTest
    @CsvSource({
        "SQLITE_IOERR_FSYNC, true",
        "SQLITE_IOERR_WRITE, true",
        "SQLITE_CANTOPEN, true",
        "SQLITE_READONLY_DBMOVED, true",
        "SQLITE_CORRUPT, false",
        "SQLITE_MISUSE, false",
        "UNKNOWN_ERROR, false"
    })
    void onlyKnownCodesAreBlamedOnAnIntactMachine(SQLiteErrorCode code, boolean isBlamed) throws Exception {
        commit(SEARCH);
        store.close();
        try (DatabaseFile file = DatabaseFile.lock(folder.resolve("test.db"), db -> {});
                Writer writer = Writer.open(file)) {
            Optional<IOException> trouble = new Diagnosis(file).troubleBehind(new SQLiteException("", code), writer);

            assertThat(trouble.isPresent()).isEqualTo(isBlamed);
            assertThat(trouble.flatMap(Shortage::of)).isEmpty();
        }
    }
}
