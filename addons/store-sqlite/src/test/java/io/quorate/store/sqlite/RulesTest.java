package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConfig;

/** What the current rules change, and that a store keeps those of 0.6.0 until its upgrade. */
class RulesTest {

    private static final String SHOP = """
            CREATE TABLE "Shop's" (id INTEGER PRIMARY KEY);
            CREATE TABLE orders (shop REFERENCES "shop's" ON DELETE CASCADE);
            INSERT INTO "Shop's" VALUES (1); INSERT INTO orders VALUES (1)
            """;

    private static final String DROP = "DROP TABLE \"SHOP'S\"";

    @TempDir
    private Path folder;

    private Script open(String name, String sql) throws IOException, SQLException {
        return new Script(Script.plain(folder.resolve(name), sql));
    }

    private Script upgraded(String sql) throws IOException, SQLException {
        return Script.upgraded(SqliteStore.open(Script.plain(folder.resolve("a.db"), sql)));
    }

    @Test
    void theyBeginWithTheUpgradeAndTravelInSnapshots() throws Exception {
        Script.Code commit = db -> {
            db.commit();
            return "committed";
        };
        try (Script script = open("a.db", SHOP);
                Script joiner = new Script(folder.resolve("b.db"))) {
            assertThat(script.call(commit)).contains("commit is not allowed");
            assertThat(script.run(DROP, "SELECT count(*) FROM orders")).isEqualTo("0");

            assertThat(script.upgrade()).isEmpty();
            joiner.restoreFrom(script);

            assertThat(script.call(commit)).isEqualTo("committed");
            assertThat(joiner.call(commit)).isEqualTo("committed");
            assertThat(joiner.storeUpgrades().pending()).isEmpty();
        }
    }

    static Stream<Script.Code> drops() {
        return Stream.of(
                db -> db.createStatement().execute(DROP),
                db -> db.prepareStatement("drop table if exists main.'shop''s' -- gone")
                        .execute(),
                db -> db.createStatement().executeUpdate("ALTER TABLE \"Shop's\" RENAME TO old; DROP TABLE [old]"),
                db -> {
                    Statement batch = db.createStatement();
                    batch.addBatch("CREATE TABLE t (x)");
                    batch.addBatch(DROP);
                    return batch.executeBatch();
                });
    }

    @ParameterizedTest
    @MethodSource("drops")
    void noDropCascades(Script.Code drop) throws Exception {
        try (Script script = upgraded(SHOP)) {
            assertThat(script.call(drop)).contains("would delete or change rows of orders");
            assertThat(script.ask("SELECT count(*) FROM orders")).isEqualTo("1");
        }
    }

    @Test
    void aDeletionCascadesAndThenTheTableCanGo() throws Exception {
        try (Script script = upgraded(SHOP)) {
            assertThat(script.call(db -> db.createStatement().executeUpdate("DELETE FROM \"Shop's\"; " + DROP)))
                    .isEqualTo("2");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSearchIndexThatIsTakenBackDoesNotFailTheCommit(boolean isRejected) throws Exception {
        try (Script script = upgraded("CREATE TABLE t (x)")) {
            script.run("INSERT INTO t VALUES (1)");
            script.call(db -> {
                Sql.run(db, "CREATE VIRTUAL TABLE f USING fts5 (x); INSERT INTO f (f) VALUES ('rebuild')");
                if (isRejected) {
                    throw new SQLException("no");
                }
                db.rollback();
                return "taken back";
            });

            assertThat(script.ask("SELECT count(*) FROM t")).isEqualTo("1");
        }
    }

    @Test
    void aScriptMayHaveADefaultOfTheTimeBesideAnIndex() throws Exception {
        String schema =
                "CREATE TABLE t (x, at DEFAULT (datetime('now'))); CREATE INDEX i ON t (x); INSERT INTO t (x) VALUES (1)";
        try (Script script = upgraded("SELECT 1")) {
            assertThat(script.call(db -> db.createStatement().executeUpdate(schema)))
                    .isEqualTo("1");
            assertThat(script.run("CREATE INDEX old ON t (x) WHERE at < datetime('now')"))
                    .startsWith("rejected");
        }
    }

    @Test
    void aTableWithTheLargestRowIdTakesNoRowUntilThatIsChanged() throws Exception {
        try (Script script = upgraded(
                "CREATE TABLE plans (id INTEGER PRIMARY KEY); INSERT INTO plans VALUES (" + Long.MAX_VALUE + ")")) {
            assertThat(script.run("INSERT INTO plans DEFAULT VALUES"))
                    .contains("in plans would make later ones differ");
            assertThat(script.run("ALTER TABLE plans RENAME TO Old", "INSERT INTO old DEFAULT VALUES"))
                    .contains("in Old would");
            assertThat(script.run("UPDATE plans SET id = 5")).isEmpty();
            assertThat(script.run("INSERT INTO plans DEFAULT VALUES RETURNING id"))
                    .isEqualTo("6");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"'2024-03-10 02:30:00.250'", "1710037800250", "2460379.75", "'2024-03-10'", "NULL"})
    @ResourceLock(Resources.TIME_ZONE)
    void datesAreReadAsInTheZoneOfTheFirstLeader(String value) throws Exception {
        Script.Code read = db -> {
            ResultSet row = db.createStatement().executeQuery("SELECT " + value + " AS v");
            List<Callable<Object>> getters = List.of(
                    () -> row.getTimestamp("v").getTime(),
                    () -> row.getDate(1).getTime(),
                    () -> row.getObject(1, Time.class).getTime(),
                    () -> row.getObject(1, LocalDate.class),
                    () -> row.getObject(1, LocalTime.class),
                    () -> row.getObject("v", LocalDateTime.class));
            return getters.stream().map(RulesTest::valueOrError).toList();
        };
        TimeZone original = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        try (Script script = upgraded("SELECT 1");
                Connection plain = new SQLiteConfig().createConnection("jdbc:sqlite::memory:")) {
            String expected = read.run(plain).toString();
            TimeZone.setDefault(TimeZone.getTimeZone("America/Los_Angeles"));

            assertThat(script.call(read)).isEqualTo(expected);
            assertThat(script.<Object>query(read::run)).hasToString(expected);
        } finally {
            TimeZone.setDefault(original);
        }
    }

    private static String valueOrError(Callable<Object> getter) {
        try {
            return String.valueOf(getter.call());
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    @Test
    void aDroppedIndexLeavesNoEstimateInTheConnection() throws Exception {
        String numbers = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000) ";
        String join = "SELECT k || ':' || v FROM small JOIN large ON ref = k";
        try (Script script = upgraded(
                        "CREATE TABLE small (k); CREATE INDEX s ON small (k); INSERT INTO small VALUES (1), (2), (3);"
                                + "CREATE TABLE large (ref, v); CREATE INDEX l ON large (ref);"
                                + numbers
                                + "INSERT INTO large SELECT 3 - i % 3, i FROM n; ANALYZE");
                Script restarted = new Script(folder.resolve("b.db"))) {
            script.run("DROP INDEX s");
            restarted.restoreFrom(script);

            assertThat(script.run(join)).isEqualTo(restarted.run(join));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRAGMA optimize = 0x10002", "ANALYZE", "PRAGMA user_version = 3"})
    void aSetupThatWritesIsRefused(String sql) {
        assertThatThrownBy(() -> SqliteStore.open(folder.resolve("a.db"), db -> Sql.run(db, sql)))
                .hasMessageContaining("its setup writes");
    }
}
