package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.StateSnapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store with files that were there before, or that others use. */
class DatabaseFileTest {

    @TempDir
    private Path folder;

    private static Connection connect(Path file) throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + file.toUri());
    }

    private Path existing(String name, String sql) throws SQLException {
        try (Connection connection = connect(folder.resolve(name))) {
            Sql.run(connection, sql);
        }
        return folder.resolve(name);
    }

    private static ByteArrayInputStream snapshotOf(Script script) throws IOException {
        script.commit();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = script.prepareSnapshot()) {
            snapshot.writeTo(out);
        }
        return new ByteArrayInputStream(out.toByteArray());
    }

    @Test
    void aSnapshotHasTheExistingRowsAndKeepsWhatItReplacesIfNoGroupHasThat() throws Exception {
        Path own = existing(
                "a b?c=d#.db",
                "PRAGMA page_size = 1024; PRAGMA encoding = 'UTF-16le'; CREATE TABLE t (x); INSERT INTO t (rowid, x) VALUES (7, 'é')");
        Path other = existing("other.db", "CREATE TABLE precious (x); INSERT INTO precious VALUES (1)");
        try (Script source = new Script(own);
                Script target = new Script(other)) {
            source.run("SELECT 1");

            target.restore(1, snapshotOf(source));
            target.restore(1, snapshotOf(source));

            assertThat(target.ask("SELECT rowid || x FROM t")).isEqualTo("7é");
            assertThat(target.canonical()).isEqualTo(source.canonical());
        }
        try (Connection kept = connect(folder.resolve("other.db.replaced"))) {
            assertThat(Sql.number(kept, "SELECT x FROM precious")).isEqualTo(1);
        }
        assertThat(folder.resolve("other.db.replaced-2")).doesNotExist();
        assertThat(folder.resolve("other.db-quorate").toFile().list()).containsExactly("LOCK");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE t SET x = '1'",
                "UPDATE t SET rowid = 2",
                "CREATE INDEX i ON t (x)",
                "PRAGMA user_version = 1",
                "INSERT INTO w VALUES ('a')"
            })
    void theCanonicalFormShowsEachChange(String change) throws Exception {
        try (Script script = new Script(existing(
                "a.db", "CREATE TABLE t (x); INSERT INTO t VALUES (1); CREATE VIRTUAL TABLE w USING fts5 (x)"))) {
            byte[] before = script.canonical();
            script.run("SELECT 1");
            assertThat(script.canonical()).isEqualTo(before);

            assertThat(script.run(change)).isEmpty();

            assertThat(script.canonical()).isNotEqualTo(before);
        }
    }

    @Test
    void aRestoreWaitsForAnotherProgramThatReads() throws Exception {
        try (Script source = new Script(folder.resolve("a.db"));
                Script target = new Script(folder.resolve("b.db"))) {
            source.run("CREATE TABLE t (x)");
            ByteArrayInputStream snapshot = snapshotOf(source);
            FutureTask<Boolean> restore = new FutureTask<>(() -> {
                target.restore(1, snapshot);
                return true;
            });
            try (Connection reader = connect(folder.resolve("b.db"))) {
                Sql.number(reader, "SELECT count(*) FROM sqlite_master");
                new Thread(restore).start();
                assertThatThrownBy(() -> restore.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
            }
            restore.get();
            assertThat(target.lastApplied()).isEqualTo(1);
        }
    }

    @Test
    void aDamagedDatabaseGivesNoSnapshot() throws Exception {
        Path file = existing("a.db", "CREATE TABLE t (x); INSERT INTO t VALUES (1)");
        try (RandomAccessFile pages = new RandomAccessFile(file.toFile(), "rw")) {
            pages.seek(4096);
            pages.write(new byte[100]);
        }
        try (Script script = new Script(file)) {
            assertThatThrownBy(() -> snapshotOf(script))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("a.db");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE t ADD COLUMN city TEXT AS (json_extract(x, '$.city'))",
                "CREATE VIRTUAL TABLE f USING fts4 (x, content='t')"
            })
    void aValidDatabaseHasSnapshotsAndADigestWhateverItsCheckSays(String sql) throws Exception {
        try (Script source = new Script(existing("a.db", "CREATE TABLE t (x); INSERT INTO t VALUES (''), ('a b')"));
                Script target = new Script(folder.resolve("b.db"))) {
            assertThat(source.run(sql)).isEmpty();

            target.restoreFrom(source);

            assertThat(target.canonical()).isEqualTo(source.canonical());
            assertThat(target.run("DELETE FROM t WHERE rowid = 2")).isEmpty();
            assertThat(target.canonical()).isNotEqualTo(source.canonical());
        }
    }

    @Test
    void aQueryThatFindsDamageStopsTheReplicaEvenIfItCatchesTheException() throws Exception {
        Path file = existing("a.db", "CREATE TABLE t (x); INSERT INTO t VALUES (1)");
        try (RandomAccessFile pages = new RandomAccessFile(file.toFile(), "rw")) {
            pages.seek(4096);
            pages.write(new byte[100]);
        }
        List<ConsensusError> stops = new ArrayList<>();
        try (Script script = new Script(file)) {
            script.whenStoreIsDamaged(stops::add);

            assertThatThrownBy(() -> script.query(db -> catchThrowable(() -> Sql.number(db, "SELECT x FROM t"))))
                    .isInstanceOf(ConsensusException.class)
                    .hasMessageContaining("a.db is damaged");
            assertThat(stops).singleElement().isInstanceOf(ConsensusError.StorageFailed.class);
        }
    }

    @Test
    void aSnapshotArrivesInTheTargetOfALink() throws Exception {
        Path target = Files.createDirectory(folder.resolve("volume")).resolve("b.db");
        Path link = Files.createSymbolicLink(folder.resolve("b.db"), folder.relativize(target));
        try (Script source = new Script(existing("a.db", "CREATE TABLE t (x)"));
                Script linked = new Script(link)) {
            source.run("INSERT INTO t VALUES (4)");
            linked.restoreFrom(source);
        }
        assertThat(link).isSymbolicLink();
        try (Connection kept = connect(target)) {
            assertThat(Sql.number(kept, "SELECT x FROM t")).isEqualTo(4);
        }
    }

    @Test
    void whatCannotBeOpenedIsNamedAndLeftAlone() throws IOException {
        Path text = Files.writeString(folder.resolve("notes.txt"), "no database ".repeat(100));

        assertThatThrownBy(() -> SqliteStore.open(text)).hasMessageContainingAll("notes.txt", "not a database");
        assertThatThrownBy(() -> SqliteStore.open(text)).hasMessageContaining("not a database");
        assertThat(text).hasContent("no database ".repeat(100));
        assertThatThrownBy(() -> SqliteStore.open(folder)).hasMessageContaining("is a folder");
        try (SqliteStore first = SqliteStore.open(folder.resolve("new/a.db"))) {
            assertThatThrownBy(() -> SqliteStore.open(folder.resolve("new/a.db")))
                    .hasMessageContaining("in use");
            assertThat(first.position()).isZero();
        }
    }
}
