package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.TransactionalStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** What SQL in a command does, and that it does not depend on the batch. */
class CommandTest {

    @TempDir
    private Path folder;

    private Script db;

    @BeforeEach
    void open() throws IOException {
        db = new Script(folder.resolve("test.db"));
    }

    @AfterEach
    void close() {
        db.close();
    }

    @Test
    void aViolatedConstraintUndoesOnlyItsCommand() {
        db.run("CREATE TABLE t (x UNIQUE)", "INSERT INTO t VALUES (1)");

        assertThat(db.run("INSERT INTO t VALUES (2)", "INSERT INTO t VALUES (1)"))
                .contains("rejected", "UNIQUE");
        db.run("INSERT INTO t VALUES (3)", "?INSERT INTO t VALUES (1)");

        assertThat(db.ask("SELECT group_concat(x) FROM t")).isEqualTo("1,3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t (x) VALUES (1)",
                "INSERT OR ROLLBACK INTO t (id) VALUES (1)",
                "INSERT INTO t (x) VALUES (-1)"
            })
    void aRollbackOfTheTransactionUndoesOnlyItsCommandEvenIfThatCatchesIt(String violation) {
        db.run(
                "CREATE TABLE t (id INTEGER PRIMARY KEY, x UNIQUE ON CONFLICT ROLLBACK, at DEFAULT CURRENT_TIME)",
                "CREATE TRIGGER positive BEFORE INSERT ON t WHEN new.x < 0 BEGIN SELECT RAISE(ROLLBACK, 'no'); END");
        db.run("INSERT INTO t (x) VALUES (1)");

        assertThat(db.run("INSERT INTO t (x) VALUES (2)", violation)).startsWith("rejected");
        assertThat(db.run("?" + violation, "?INSERT INTO t (x) VALUES (3)")).startsWith("rejected");
        db.run("INSERT INTO t (x) VALUES (4)");

        assertThat(db.ask("SELECT group_concat(x || ' ' || at) FROM t")).isEqualTo("1 04:05:07,4 04:05:10");
    }

    @Test
    void aDeferredForeignKeyIsCheckedAtTheEndOfEachCommand() throws IOException {
        db.run(
                "CREATE TABLE parent (id INTEGER PRIMARY KEY)",
                "CREATE TABLE child (parent REFERENCES parent DEFERRABLE INITIALLY DEFERRED)");

        assertThat(db.run("INSERT INTO child VALUES (1)")).contains("rejected", "FOREIGN KEY");
        assertThat(db.run("INSERT INTO child VALUES (2)", "INSERT INTO parent VALUES (2)"))
                .isEmpty();
        db.run("INSERT INTO parent VALUES (1)");
        db.commit();
        db.close();
        open();

        assertThat(db.run("DELETE FROM parent WHERE id = 2")).contains("rejected", "FOREIGN KEY");
        assertThat(db.ask("SELECT group_concat(parent) FROM child")).isEqualTo("2");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '`', textBlock = """
                    CURRENT_TIMESTAMP | 2031-02-03 04:05:06
                    CURRENT_DATE | 2031-02-03
                    time() | 04:05:06
                    datetime('NOW', '+1 day') | 2031-02-04 04:05:06
                    date(CAST('now' AS BLOB)) | 2031-02-03
                    date('now' || char(0) || 'x') | 2031-02-03
                    strftime('%Y %f') | 2031 06.789
                    time('subsec') | 04:05:06.789
                    unixepoch() | 1927857906
                    typeof(julianday('now')) | real
                    timediff('now', '2031-02-03 04:05:06') | +0000-00-00 00:00:00.789
                    date(86400, 'unixepoch') | 1970-01-02
                    date('no date') | null
                    strftime() | null
                    """)
    void theClockIsTheGroupsTime(String expression, String expected) {
        assertThat(db.run("SELECT " + expression)).isEqualTo(expected);
    }

    @Test
    void aParentTableIsRebuiltTogetherWithItsChildren() {
        db.run(
                "CREATE TABLE parent (id INTEGER PRIMARY KEY)",
                "CREATE TABLE child (id REFERENCES parent ON DELETE CASCADE)",
                "INSERT INTO parent VALUES (1)",
                "INSERT INTO child VALUES (1)");

        db.run(
                "CREATE TABLE parent2 (id INTEGER PRIMARY KEY, name)",
                "CREATE TABLE child2 (id REFERENCES parent2 ON DELETE CASCADE)",
                "INSERT INTO parent2 SELECT id, 'a' FROM parent",
                "INSERT INTO child2 SELECT id FROM child",
                "DROP TABLE child",
                "DROP TABLE parent",
                "ALTER TABLE parent2 RENAME TO parent",
                "ALTER TABLE child2 RENAME TO child");

        assertThat(db.ask("SELECT name FROM child JOIN parent USING (id)")).isEqualTo("a");
        assertThat(db.run("INSERT INTO child VALUES (2)")).contains("FOREIGN KEY");
    }

    @Test
    void aDateMayBeIndexed() {
        db.run("CREATE TABLE t (at)", "CREATE INDEX days ON t (date(at))", "INSERT INTO t VALUES (CURRENT_TIMESTAMP)");

        assertThat(db.ask("SELECT count(*) FROM t INDEXED BY days WHERE date(at) = '2031-02-03'"))
                .isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT random()",
                "INSERT INTO t (id) VALUES (1)",
                "SELECT datetime(0, 'localtime')",
                "SELECT total_changes()",
                "INSERT INTO t VALUES (9223372036854775807, 1)",
                "INSERT INTO t VALUES (9223372036854775807, 1), (NULL, 2)",
                "INSERT OR IGNORE INTO t VALUES (9223372036854775807, 7)",
                "SAVEPOINT a",
                "SELECT file FROM pragma_database_list",
                "/* first */ commit",
                "END TRANSACTION",
                "ROLLBACK",
                "PRAGMA defer_foreign_keys = true",
                "EXPLAIN PRAGMA main.case_sensitive_like = true",
                "ATTACH ':memory:' AS other",
                "CREATE TEMP TABLE u (x)",
                "CREATE TABLE IF NOT EXISTS \"temp\".u (x)",
                "DELETE FROM [Quorate_Sessions]",
                "VACUUM",
                "SELECT missing FROM t",
                "SELECT abs(-9223372036854775807 - 1)"
            })
    void whatWouldDifferOrIsWrongIsRejected(String sql) {
        db.run("CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, token UNIQUE DEFAULT (hex(randomblob(4))))");

        assertThat(db.run("INSERT INTO t VALUES (7, 7)", sql)).startsWith("rejected");

        assertThat(db.ask("SELECT count(*) FROM t")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 'a; COMMIT', \"x\" FROM t -- ; COMMIT",
                "CREATE TRIGGER u AFTER INSERT ON t BEGIN SELECT CASE 1 WHEN 1 THEN 2 END; SELECT 3; END; SELECT 1;",
                "CREATE VIEW v AS SELECT temp.x FROM t AS temp",
                "INSERT INTO t VALUES ('quorate_'); SELECT name FROM pragma_table_info('t')",
                "pragma main.user_version = 2"
            })
    void ordinaryStatementsPass(String sql) throws SQLException {
        assertThat(SqlRules.check(sql)).isNotEmpty();
        assertThatThrownBy(() -> SqlRules.check(sql + "\n;COMMIT")).hasMessageContaining("one transaction");
        db.run("CREATE TABLE t (x)");
        assertThat(db.run(sql)).doesNotContain("rejected");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE INDEX i ON t (at) WHERE at < datetime('now')",
                "ALTER TABLE t ADD COLUMN day AS (datetime(at))"
            })
    void thePresentTimeStaysOutOfIndexesAndGeneratedColumns(String definition) throws IOException {
        db.run("CREATE TABLE t (at, note DEFAULT (date('now')))");
        assertThat(db.run(definition, "INSERT INTO t (at) VALUES ('now')")).contains("takes no 'now'");
        assertThat(db.run("SELECT datetime('now')")).startsWith("2031");

        db.run(definition);
        db.commit();
        db.close();
        open();

        assertThat(db.run("INSERT INTO t (at) VALUES ('now')")).contains("takes no 'now'");
        assertThat(db.run("SELECT date('now') || datetime(CURRENT_TIMESTAMP)")).startsWith("2031");
        assertThat(db.canonical()).isNotEmpty();
    }

    @Test
    void thePlannersStatisticsCannotBeChanged() {
        assertThatThrownBy(() -> SqlRules.check("DELETE FROM sqlite_stat1")).hasMessageContaining("may differ");
    }

    @Test
    void aMistakeWithASavepointIsTheSameRejectionInEveryBatch() throws Exception {
        try (SqliteStore store = SqliteStore.open(folder.resolve("other.db"))) {
            Connection first = store.beginCommand(InstantSource.fixed(Script.NOW));
            Sql.run(first, "CREATE TABLE t (x); INSERT INTO t VALUES (1), (2), (3)");
            String name = first.setSavepoint().getSavepointName();
            store.endCommand();

            Connection second = store.beginCommand(InstantSource.fixed(Script.NOW));
            ResultSet rows = second.createStatement().executeQuery("SELECT x FROM t");
            rows.next();
            Savepoint savepoint = second.setSavepoint();
            Sql.run(second, "DELETE FROM t");
            second.rollback(savepoint);

            assertThat(savepoint.getSavepointName()).isEqualTo(name);
            assertThatThrownBy(rows::next).hasMessageContaining("has ended this result");
            assertThat(Sql.number(second, "SELECT count(*) FROM t")).isEqualTo(3);
            second.prepareStatement("INSERT INTO t VALUES (4) RETURNING x").executeQuery();
            assertThatThrownBy(second::setSavepoint).hasMessageContaining("in progress");
            assertThat(store.undoCommand()).isTrue();
        }
    }

    @Test
    void aCommandThatRunsAgainIsDecodedAgain() throws IOException {
        Codec<Queue<String>> queues = Codec.text(text -> new ArrayDeque<>(List.of(text)));
        try (var draining =
                new TransactionalStateMachine<Queue<String>, String, Connection>(
                        SqliteStore.open(folder.resolve("other.db")), queues, Codec.STRING) {
                    @Override
                    protected String execute(Connection connection, Queue<String> statements) throws SQLException {
                        while (!statements.isEmpty()) {
                            Sql.run(connection, statements.remove());
                        }
                        return "";
                    }
                }) {
            draining.apply(List.of(
                    new Decision(
                            1,
                            1,
                            Bytes.utf8("CREATE TABLE t (x UNIQUE ON CONFLICT ROLLBACK); INSERT INTO t VALUES (1)")),
                    new Decision(2, 1, Bytes.utf8("INSERT INTO t VALUES (1)"))));

            long rows = draining.query(each -> Sql.number(each, "SELECT count(*) FROM t"));
            assertThat(rows).isEqualTo(1);
        }
    }

    @Test
    void theConnectionCannotEndItsTransactionOrGiveAwayTheRealOne() throws Exception {
        try (SqliteStore store = SqliteStore.open(folder.resolve("other.db"))) {
            Connection connection = store.beginCommand(InstantSource.fixed(Script.NOW));
            connection.close();
            connection.setAutoCommit(false);

            assertThatThrownBy(connection::commit).hasMessageContaining("one transaction");
            assertThatThrownBy(connection::rollback).hasMessageContaining("one transaction");
            assertThatThrownBy(() -> connection.setAutoCommit(true)).hasMessageContaining("one transaction");
            assertThatThrownBy(() -> connection.unwrap(SQLiteConnection.class)).isInstanceOf(SQLException.class);
            assertThat(connection
                            .createStatement()
                            .executeQuery("SELECT 1")
                            .getStatement()
                            .getConnection())
                    .isSameAs(connection);
            assertThat(connection.getMetaData().getConnection()).isSameAs(connection);
        }
    }

    @Test
    void aFullDiskStopsTheStateMachineAlthoughTheCommandCatchesIt() throws IOException {
        db.close();
        db = new Script(
                SqliteStore.open(folder.resolve("test.db"), each -> Sql.texts(each, "PRAGMA max_page_count = 20")));
        db.run("CREATE TABLE t (x)");

        assertThatThrownBy(() -> db.run("?INSERT INTO t VALUES (zeroblob(1000000))"))
                .isInstanceOf(RuntimeException.class)
                .hasMessageContaining("SQLITE_FULL");
        assertThatThrownBy(db::commit).hasMessageContaining("open it again");
    }

    @Test
    void onlyKnownCodesAreRejections() {
        Set<String> rejections = new TreeSet<>();
        for (SQLiteErrorCode code : SQLiteErrorCode.values()) {
            if (GuardedConnection.isRejection(new SQLiteException("", code))) {
                rejections.add(code.name().split("_", -1)[1]);
            }
        }

        assertThat(rejections).containsExactly("CONSTRAINT", "DONE", "ERROR", "LOCKED", "MISMATCH", "RANGE", "TOOBIG");
        assertThat(GuardedConnection.isRejection(new SQLException("Out of memory")))
                .isFalse();
        assertThat(GuardedConnection.isRejection(new SQLException("no such column: 'x'")))
                .isTrue();
    }

    @Test
    void resultsAndDataDoNotDependOnBatchesOrRestarts() throws IOException {
        List<String> statements = List.of(
                "INSERT INTO parent (name) VALUES (#)",
                "INSERT OR IGNORE INTO parent (name) VALUES (#)",
                "?INSERT OR ROLLBACK INTO parent (name) VALUES (#)",
                "INSERT INTO child VALUES (#, datetime()) RETURNING rowid",
                "INSERT INTO child VALUES (last_insert_rowid(), changes())",
                "DELETE FROM parent WHERE name = #",
                "DELETE FROM child WHERE parent = #",
                "INSERT INTO words VALUES ('word# text')",
                "SELECT count(*) FROM words('word#')",
                "CREATE TABLE extra (x COLLATE NOCASE, y, PRIMARY KEY (y DESC, x)) WITHOUT ROWID",
                "INSERT INTO extra VALUES ('a', #.5)",
                "DROP TABLE extra",
                "SELECT name FROM parent",
                "SELECT last_insert_rowid() || ' ' || changes()");
        String[] schema = {
            "CREATE TABLE parent (id INTEGER PRIMARY KEY AUTOINCREMENT, name UNIQUE)",
            "CREATE TABLE child (parent REFERENCES parent DEFERRABLE INITIALLY DEFERRED, note)",
            "CREATE VIRTUAL TABLE words USING fts5 (text)"
        };
        Random random = new Random(1);
        List<String> results = new ArrayList<>();
        try (Script batched = new Script(folder.resolve("batched.db"))) {
            assertThat(db.run(schema)).isEqualTo(batched.run(schema)).isEmpty();
            for (int i = 0; i < 600; i++) {
                String[] lines = random.ints(1 + random.nextInt(3), 0, statements.size())
                        .mapToObj(pick -> statements.get(pick).replace("#", "" + random.nextInt(20)))
                        .toArray(String[]::new);
                db.commit();
                if (i % 20 == 0) {
                    db.close();
                    open();
                }
                results.add(db.run(lines));
                assertThat(batched.run(lines)).as("%s", List.of(lines)).isEqualTo(results.get(i));
                if (i % 50 == 49) {
                    assertThat(batched.canonical()).isEqualTo(db.canonical());
                }
            }
        }
        assertThat(String.join("\n", results)).contains("UNIQUE", "deferred", "rolled", "0 1");
    }
}
