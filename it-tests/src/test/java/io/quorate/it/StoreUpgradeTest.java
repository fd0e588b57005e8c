package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static io.quorate.it.Polling.awaitEqualStates;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Replica;
import io.quorate.api.StateComparison;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.sqlite.Migrations;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a group does for its stores: upgrades, batches that end early, and differences. */
@Timeout(180)
class StoreUpgradeTest {

    @TempDir
    private Path folder;

    /** Each command is a script, and its result says whether the second migration has run. */
    private static final class Shop extends TransactionalStateMachine<String, String, Connection> {

        final SqliteStore store;

        Shop(SqliteStore store) {
            super(store, Codec.STRING, Codec.STRING);
            this.store = store;
        }

        @Override
        protected String execute(Connection db, String sql) throws SQLException {
            db.setAutoCommit(false);
            db.createStatement()
                    .executeUpdate(sql.replace("LOCAL", "'" + store.location().orElseThrow() + "'"));
            db.commit();
            return String.valueOf(Migrations.hasRun(db, "2"));
        }
    }

    /** The state machine that each database has had last. */
    private final Map<Path, Shop> shops = new ConcurrentHashMap<>();

    private DiskGroup.Opener with(String... scripts) throws IOException {
        Path files = Files.createTempDirectory(folder, "migrations");
        for (int i = 0; i < scripts.length; i++) {
            Files.writeString(files.resolve("V" + (i + 1) + "__step.sql"), scripts[i]);
        }
        return database -> {
            shops.put(database, new Shop(SqliteStore.open(database.resolve("shop.db"), Migrations.in(files))));
            return shops.get(database);
        };
    }

    private static void restart(DiskGroup group, int id) throws IOException {
        group.stop(id);
        group.start(id);
    }

    @ParameterizedTest
    @CsvSource({"raft, false", "paxos, true"})
    void aMigrationPrecedesTheFirstCommandAndALaterOneWaitsForAllMembers(String engine, boolean isOnNodes)
            throws IOException {
        String first = "CREATE TABLE t (x)";
        try (DiskGroup group = new DiskGroup(folder, engine, isOnNodes, with(first))) {
            group.start(1, 2, 3);
            assertThat(group.submit(2, "INSERT INTO t VALUES (1)")).isEqualTo("false");

            group.use(with(first, "ALTER TABLE t ADD COLUMN y"));
            restart(group, 1);
            restart(group, 2);
            NodeCluster.lead(group.replica(1), 1);
            assertThat(group.submit(1, "INSERT INTO t (x) VALUES (2)")).isEqualTo("false");
            group.stop(3);
            assertThat(group.submit(1, "INSERT INTO t (x) VALUES (3)")).isEqualTo("false");

            group.start(3);
            join(shops.get(group.database(3)).store.migrated());

            assertThat(group.submit(3, "INSERT INTO t VALUES (4, 4)")).isEqualTo("true");
            awaitEqualStates(group.replica(1));
        }
    }

    @Test
    void aGroupThatBeginsWithoutAVoterHasItsTablesToo() throws IOException {
        try (DiskGroup group = new DiskGroup(folder, "raft", false, with("CREATE TABLE t (x)"))) {
            group.start(1, 2);
            group.replica(1).found();
            group.replica(2).found();

            assertThat(group.submit(2, "INSERT INTO t VALUES (1)")).isEqualTo("false");
        }
    }

    @Test
    void aRejectedMigrationIsAConcernUntilItsFileIsCorrected() throws IOException {
        String first = "CREATE TABLE t (x)";
        try (DiskGroup group = new DiskGroup(folder, "raft", false, with(first, "DROP TABLE missing"))) {
            group.start(1, 2, 3);
            await("the concern", () -> concerns(group).contains("V2__step.sql, line 1"));
            assertThat(group.submit(1, "INSERT INTO t VALUES (1)")).isEqualTo("false");

            group.use(with(first, "DROP TABLE t"));
            for (int id = 1; id <= 3; id++) {
                restart(group, id);
            }

            join(shops.get(group.database(1)).store.migrated());
            assertThat(group.submit(1, "SELECT 1")).isEqualTo("true");
            assertThat(concerns(group)).doesNotContain("store-upgrade");
        }
    }

    private static String concerns(DiskGroup group) {
        return Stream.of(1, 2, 3)
                .map(id -> group.replica(id).concerns())
                .toList()
                .toString();
    }

    @Test
    void aDifferenceNamesItsTable() throws IOException {
        try (DiskGroup group =
                new DiskGroup(folder, "paxos", false, with("CREATE TABLE same (x); CREATE TABLE paths (x)"))) {
            group.start(1, 2, 3);
            group.submit(1, "INSERT INTO same VALUES (1); INSERT INTO paths VALUES (LOCAL)");

            StateComparison comparison = compareAll(group.replica(2));

            assertThat(comparison.members())
                    .allSatisfy(member -> assertThat(member.detail()).endsWith(", in paths"));
            assertThat(concerns(group)).contains("in paths").doesNotContain("CanonicalState");
        }
    }

    /** Asks again while a member is too slow to answer. */
    private static StateComparison compareAll(Replica replica) {
        AtomicReference<StateComparison> last = new AtomicReference<>();
        await("the digests of all members", () -> {
            last.set(join(replica.admin().digest()));
            return last.get().members().stream()
                    .noneMatch(member -> member.digest().isEmpty());
        });
        return last.get();
    }

    /** Each command fills a batch, so the later ones of that batch are applied in further ones. */
    private static final class Bulky extends DiskLetters.InRocks {

        Bulky(Path folder) throws IOException {
            super(folder);
        }

        @Override
        protected String execute(KeyValues data, String letter) {
            data.put(Bytes.utf8("bulk"), Bytes.wrap(new byte[letter.equals("b") ? 9 << 20 : 1]));
            if (letter.equals("x")) {
                throw new StackOverflowError();
            }
            return super.execute(data, letter);
        }
    }

    @ParameterizedTest
    @CsvSource({"raft", "paxos"})
    void aBatchThatEndsEarlyLosesAndRepeatsNothing(String engine) throws IOException {
        try (DiskGroup group = new DiskGroup(folder, engine, false, Bulky::new)) {
            group.start(1, 2, 3);
            group.submit(1, "-");
            List<CompletionStage<String>> results = new ArrayList<>();
            for (String letter : "abcbbxdbe".split("", 9)) {
                results.add(group.submit(1, "key" + results.size(), letter).exceptionally(failure -> "rejected"));
            }

            assertThat(results.stream().map(result -> join(result)))
                    .containsExactly(
                            "-a", "-ab", "-abc", "-abcb", "-abcbb", "rejected", "-abcbbd", "-abcbbdb", "-abcbbdbe");
            assertThat(group.texts()).containsOnly("-abcbbdbe");
        }
    }
}
