package io.quorate.it;

import static io.quorate.it.BackupTest.done;
import static io.quorate.it.Brittle.FAULTY;
import static io.quorate.it.Brittle.MENDED;
import static io.quorate.it.Brittle.withoutSnapshots;
import static io.quorate.it.BrittleGroup.rejectionOf;
import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static io.quorate.it.Polling.awaitEqualStates;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.FeedPlace;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.backup.archive.Identities;
import io.quorate.it.Brittle.Code;
import io.quorate.runtime.restore.Backups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rejected command stays rejected wherever the history goes, also under code that would succeed. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FailedCommandHistoryTest {

    @TempDir
    private Path folder;

    private BrittleGroup group;
    private int restores;

    @AfterEach
    void closeGroup() {
        group.close();
    }

    /** A snapshot would spare the later replicas the rejected command, so there is none. */
    private Position rejectOne() throws IOException {
        return rejectOne(withoutSnapshots(FAULTY));
    }

    /** Leaves the list {@code a, b}, and returns the position of {@code b}. */
    private Position rejectOne(Code code) throws IOException {
        group.begin(code);
        rejectionOf(group.at(1).submit("key", "bad"));
        Position position = join(group.at(1).submitWithPosition("b")).position();
        group.assertAllHave("a", "b");
        return position;
    }

    private static void assertSkipped(BrittleGroup at, int id) {
        assertThat(rejectionOf(at.at(id).submit("key", "bad"))).hasMessage("bad");
        at.assertAllHave("a", "b");
    }

    @ParameterizedTest
    @CsvSource({"raft, MEMORY, true", "paxos, UNVERSIONED, false", "raft, ROCKSDB, false"})
    void aRestartSkipsIt(String engine, Brittle kind, boolean isOnNodes) throws IOException {
        group = new BrittleGroup(folder, engine, kind, isOnNodes);
        rejectOne();

        group.restart(withoutSnapshots(MENDED), 2);
        assertSkipped(group, 2);
        group.restart(MENDED, 1, 2, 3);
        assertSkipped(group, 3);
        awaitEqualStates(group.replica(1));
    }

    @Test
    void theFeedLacksItAlsoAfterARestart() throws IOException {
        group = new BrittleGroup(folder, "paxos", Brittle.MEMORY);
        Position end = rejectOne();

        group.restart(MENDED, 2);

        for (int id = 1; id <= 2; id++) {
            assertThat(FeedReader.of(group.at(id).feed(FeedPlace.START)).upTo(end))
                    .containsExactly("a=a#1", "b=b#2");
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, MEMORY, 0", "paxos, SQLITE, 0", "paxos, MEMORY, 300", "raft, MEMORY, 140"})
    void aNewMemberSkipsItAndTellsTheNextOne(String engine, Brittle kind, int further) throws IOException {
        group = new BrittleGroup(folder, engine, kind);
        group.list(1);
        rejectOne(further == 0 ? withoutSnapshots(FAULTY) : FAULTY);
        while (group.failedAt(1).rejected() <= further) {
            await("a rejection", () -> !FailedCommandTest.isRefused(group.submit(1, "bad")));
        }

        if (further > 0) {
            // That brings back the log whose verdicts are forgotten.
            group.restart(FAULTY, 1);
        }

        for (int id = 2; id <= 3; id++) {
            group.list(id);
            group.start(MENDED, id);
            join(group.replica(id - 1).admin().add(group.member(id)));
            join(group.replica(id).admin().remove(NodeId.of(id - 1)));
            group.stop(id - 1);
            assertSkipped(group, id);
        }
    }

    @ParameterizedTest
    @CsvSource({"paxos, MEMORY", "raft, SQLITE"})
    void aReplacedMemberSkipsItAndTakesPartInTheNextVerdict(String engine, Brittle kind) throws IOException {
        group = new BrittleGroup(folder, engine, kind);
        // A replacement begins with a snapshot.
        rejectOne(FAULTY);
        NodeId lost = NodeId.of(3);

        group.lose(3);
        CompletionStage<Membership> replaced = group.replica(1).admin().replace(lost);
        await(() -> join(group.replica(1).admin().members()).learners().contains(lost));
        group.start(step -> FAULTY.run(step.equals("bad") ? "" : step), 3);
        join(replaced);

        assertSkipped(group, 3);
        rejectionOf(group.submit(3, "deep"));
        group.assertAllHave("a", "b");
    }

    @ParameterizedTest
    @CsvSource({"raft, MEMORY", "paxos, UNVERSIONED"})
    void aSalvageSkipsIt(String engine, Brittle kind) throws IOException {
        group = new BrittleGroup(folder, engine, kind);
        long position = rejectOne().index();
        group.stop(1, 2, 3);

        Path salvaged = folder.resolve("salvaged.backup");
        Backups.salvage(salvaged, group.folder(2));
        assertSkippedAfter(kind, restored -> Backups.restore(salvaged, restored));

        group.start(withoutSnapshots(MENDED), 1, 2, 3);
        join(group.submit(1, "mistake"));
        group.stop(1, 2, 3);
        Path earlier = folder.resolve("earlier.backup");
        Backups.salvageAt(earlier, position, group.folders());
        assertSkippedAfter(kind, restored -> Backups.restore(earlier, restored));
    }

    @ParameterizedTest
    @CsvSource({"paxos, MEMORY", "raft, SQLITE"})
    void aBackupLacksIt(String engine, Brittle kind) throws IOException {
        group = new BrittleGroup(folder, engine, kind);
        rejectOne(FAULTY);
        Path file = folder.resolve("saved.backup");

        join(group.replica(2).admin().backup(file));

        assertSkippedAfter(kind, restored -> Backups.restore(file, restored));
    }

    @ParameterizedTest
    @CsvSource({"raft, MEMORY", "paxos, SQLITE"})
    void aPointInTimeRestoreSkipsIt(String engine, Brittle kind) throws IOException {
        Identities.NewKey key = Identities.generate();
        Path identity = Files.writeString(folder.resolve("backup.key"), key.identityFile());
        Path store = folder.resolve("backups");
        Map<String, String> settings =
                Map.of("folder", "" + store, "recipients", key.recipient(), "log_interval", "20ms");
        group = new BrittleGroup(folder, engine, kind, false, builder -> builder.backups(settings));
        group.begin(FAULTY);
        // The command must be in the backups' log, and not behind their first snapshot.
        ScheduledBackupTest.awaitBackup(group.replica(1));
        rejectionOf(group.at(1).submit("key", "bad"));
        long position = join(group.at(1).submitWithPosition("b")).position().index();
        rejectionOf(group.submit(2, "deep"));
        join(group.submit(1, "mistake"));
        group.stop(1, 2, 3);

        done("backup", "verify", store, "--identity", identity, "--max-age=1h");
        assertSkippedAfter(
                kind, restored -> done("restore", store, "--at", position, "--identity", identity, "--data", restored));
    }

    private interface Restore {
        void into(Path folder) throws IOException;
    }

    /** The restored group grows, so a replica that has never seen the verdict gets its state too. */
    private void assertSkippedAfter(Brittle kind, Restore restore) throws IOException {
        try (BrittleGroup restored = new BrittleGroup(folder.resolve("restored-" + ++restores), "raft", kind)) {
            restore.into(restored.folder(1));
            restored.list(1);
            restored.start(MENDED, 1);
            assertSkipped(restored, 1);
            restored.list(2);
            restored.start(MENDED, 2);
            join(restored.replica(1).admin().add(restored.member(2)));
            assertSkipped(restored, 2);
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, paxos, MEMORY, false", "paxos, raft, UNVERSIONED, true", "raft, paxos, SQLITE, false"})
    void commandsAreRejectedJustBeforeAndAfterAChangeOfEngine(
            String first, String second, Brittle kind, boolean isOnNodes) throws IOException {
        group = new BrittleGroup(folder, first, kind, isOnNodes);
        rejectOne(FAULTY);
        CompletionStage<String> during = group.submit(2, "bad during the change");
        join(group.replica(1).admin().changeEngine(second, Map.of()));
        rejectionOf(group.submit(3, "bad after the change"));

        rejectionOf(during);
        assertSkipped(group, 1);
        assertThat(group.replica(3).engine().name()).isEqualTo(second);
        group.restart(MENDED, 1, 2, 3);
        assertSkipped(group, 2);
        join(group.replica(1).admin().changeEngine(first, Map.of()));
        assertSkipped(group, 3);
    }
}
