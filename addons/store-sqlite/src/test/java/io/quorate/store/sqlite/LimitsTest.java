package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.Function;

/** Queries end, and files stay small. */
@Timeout(120)
class LimitsTest {

    private static final String ENDLESS =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n";

    /** Writes 16 MB. */
    private static final String REWRITE =
            "REPLACE INTO big (rowid, body) VALUES (1, printf('%.16000000c', char(65 + (SELECT count(*) FROM tags))))";

    private static final String TABLES =
            "CREATE TABLE tags (name); CREATE INDEX i ON tags (name); CREATE TABLE big (body); INSERT INTO tags (rowid) VALUES (7)";

    @TempDir
    private Path folder;

    private Path file() {
        return folder.resolve("a.db");
    }

    private Script open(Duration queryTimeMax) throws IOException {
        return Script.upgraded(SqliteStore.open(file(), db -> {}, Migrations.NONE, queryTimeMax));
    }

    @Test
    void aQueryHasATimeLimit() throws IOException {
        try (Script script = open(Duration.ofMillis(200))) {
            assertThatThrownBy(() -> script.ask(ENDLESS))
                    .hasCauseInstanceOf(SQLTimeoutException.class)
                    .hasMessageContaining("setQueryTimeout");
        }
    }

    @Test
    void aStatementsTimeoutReplacesTheLimit() throws IOException {
        try (Script script = open(Duration.ofMillis(900))) {
            assertThatThrownBy(() -> script.query(db -> {
                        Statement statement = db.createStatement();
                        statement.setQueryTimeout(2);
                        return statement.executeQuery(ENDLESS);
                    }))
                    .hasMessageContaining("has exceeded its timeout");
        }
    }

    @Test
    void anotherThreadCancelsAStatementAndTheQueryGoesOn() throws IOException {
        CompletableFuture<Void> running = new CompletableFuture<>();
        SqliteStore.Setup setup = db -> Function.create(db, "tell", new Function() {
            @Override
            protected void xFunc() {
                running.complete(null);
            }
        });
        try (Script script = Script.upgraded(SqliteStore.open(file(), setup))) {
            long after = script.query(db -> {
                Statement statement = db.createStatement();
                FutureTask<Void> cancel = new FutureTask<>(() -> {
                    running.join();
                    statement.cancel();
                    return null;
                });
                new Thread(cancel).start();
                assertThatThrownBy(() -> statement.executeQuery(ENDLESS + " WHERE tell() IS NULL"))
                        .hasMessageContaining("INTERRUPT");
                cancel.get();
                return Sql.number(db, "SELECT 5");
            });
            assertThat(after).isEqualTo(5);
        }
    }

    @Test
    void aQueryThatNeverEndsIsEndedBeforeTheLogIsTooLarge() throws Exception {
        Script.plain(file(), TABLES);
        CountDownLatch reads = new CountDownLatch(1);
        CountDownLatch written = new CountDownLatch(1);
        try (Script script = open(Duration.ofHours(1))) {
            FutureTask<Long> query = new FutureTask<>(() -> script.query(db -> {
                Sql.number(db, "SELECT count(*) FROM tags");
                reads.countDown();
                written.await();
                return Sql.number(db, "SELECT count(*) FROM tags");
            }));
            new Thread(query).start();
            reads.await();
            long largest = 0;
            try {
                for (int i = 0; i < 20; i++) {
                    assertThat(script.run("INSERT INTO tags VALUES (1)", REWRITE))
                            .isEmpty();
                    script.commit();
                    largest = Math.max(largest, Files.size(folder.resolve("a.db-wal")));
                }
            } finally {
                written.countDown();
            }
            assertThat(largest >> 20).isLessThan(256);
            assertThatThrownBy(query::get).hasMessageContaining("read in smaller parts");
            assertThat(script.ask("SELECT count(*) FROM tags")).isEqualTo("21");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletedDataGivesItsSpaceBackAndRowIdsStay(boolean isExisting) throws Exception {
        if (isExisting) {
            Script.plain(file(), TABLES);
        }
        SqliteStore.Setup limit = db -> Sql.texts(db, "PRAGMA max_page_count = 100000");
        try (Script script = Script.upgraded(SqliteStore.open(file(), limit))) {
            if (!isExisting) {
                script.run(TABLES.split(";", -1));
            }
            String schema = "SELECT group_concat(name) FROM sqlite_master";
            String before = script.run(REWRITE, schema);
            script.commit();

            script.run("DELETE FROM big");
            script.commit();

            assertThat(Files.size(file())).isLessThan(1 << 20);
            assertThat(script.run("SELECT rowid FROM tags")).isEqualTo("7");
            assertThat(script.run(schema)).isEqualTo(before);
        }
    }
}
