package io.quorate.it;

import static io.quorate.it.BackupTest.cluster;
import static io.quorate.it.BackupTest.done;
import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.Heartbeat;
import io.quorate.backup.archive.Identities;
import io.quorate.backup.store.FolderStore;
import io.quorate.testing.s3.S3Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scheduled backups of applications, and their restores. */
@Tag("slow")
class ScheduledBackupTest {
    private static final Identities.NewKey KEY = Identities.generate();

    @TempDir
    Path directory;

    private Path key;

    @BeforeEach
    void writeKey() throws IOException {
        key = Files.writeString(directory.resolve("backup.key"), KEY.identityFile());
    }

    private static Map<String, String> settings(String kind, Object location) {
        return new HashMap<>(Map.of(kind, location.toString(), "recipients", KEY.recipient(), "log_interval", "20ms"));
    }

    static void awaitBackup(Replica replica) {
        await(
                "the backups to catch up",
                () -> replica.admin()
                        .backupStatus()
                        .filter(status -> status.position() > 0 && status.age().isZero())
                        .isPresent());
    }

    @Test
    void aGroupGoesBackToTheMomentBeforeAMistakeAcrossChanges() throws Exception {
        Path store = directory.resolve("backups");
        Instant before;
        try (ReplicaGroup group = new ReplicaGroup(
                directory.resolve("old"), "raft", "inmemory", builder -> builder.backups(settings("folder", store)))) {
            group.start(1, 2, 3);
            join(group.at(1).submit("order-1", "a"));
            awaitBackup(group.replica(1));
            join(group.replica(1).admin().changeEngine("paxos", Map.of()));
            join(group.at(2).submit("b"));
            int leader = group.leader();
            int other = leader % 3 + 1;
            group.stop(leader);
            join(group.at(other).submit("c"));
            join(group.replica(other).admin().remove(NodeId.of(leader)));
            before = Instant.now();
            // A command's time may be older than its submission by some milliseconds.
            await("the next second", () -> Instant.now().isAfter(before.plusSeconds(1)));
            join(group.at(other).submit("mistake"));
        }

        assertThat(cluster("backup", "list", store, "--identity", key, "--commands")
                        .out())
                .contains("mistake");
        done("backup", "verify", store, "--identity", key, "--max-age=1h");
        try (ReplicaGroup group = new ReplicaGroup(directory.resolve("new"), "raft", "inmemory", any -> any)) {
            // One command for each folder, as on three machines.
            for (int id = 1; id <= 3; id++) {
                done("restore", store, "--at", before, "--identity", key, "--data", group.folder(id));
            }
            group.start(1, 2, 3);
            assertThat(join(group.at(2).submit("order-1", "a"))).isEqualTo("1");
            assertThat(group.commandsAt(3)).containsExactly("a", "b", "c");
        }
    }

    @Test
    void commandsWaitWhileTheFolderIsUnmountedAlsoThroughARestart() throws Exception {
        Path store = directory.resolve("backups");
        Path disk = directory.resolve("disk");
        try (ReplicaGroup group = new ReplicaGroup(
                directory.resolve("old"), "raft", "inmemory", builder -> builder.backups(settings("folder", store)))) {
            group.start(1, 2, 3);
            join(group.at(1).submit("a"));
            IntStream.of(1, 2, 3).forEach(id -> awaitBackup(group.replica(id)));
            IntStream.of(1, 2, 3).forEach(group::stop);
            Files.move(store, disk);
            Files.createDirectory(store);

            group.start(1, 2, 3);
            join(group.at(1).submit("b"));
            for (int id = 1; id <= 3; id++) {
                Replica replica = group.replica(id);
                await("a concern", () -> replica.concerns().toString().contains("mount its disk"));
            }
            assertThat(store).isEmptyDirectory();

            Files.move(disk, store, StandardCopyOption.ATOMIC_MOVE);
            awaitBackup(group.replica(group.leader()));
        }
        done("backup", "verify", store, "--identity", key, "--max-age=1h");
        assertThat(cluster("backup", "list", store, "--identity", key).out()).containsOnlyOnce("restorable from");
    }

    @Test
    void eachGroupOfANodeHasItsOwnBackupsAlsoOneThatIsAddedAgain() throws IOException {
        Path store = directory.resolve("backups");
        try (NodeCluster nodes = new NodeCluster(
                directory.resolve("old"), 1, "inmemory", builder -> builder.backups(settings("folder", store)))) {
            for (int group : new int[] {7, 8, 8}) {
                if (nodes.node(1).hasHosted(group)) {
                    nodes.node(1).destroy(group);
                }
                nodes.add(group, "raft", 1);
                join(nodes.submit(1, group, "of " + group));
                awaitBackup(nodes.replica(1, group));
            }
            join(nodes.submit(1, 7, "last"));
        }

        try (NodeCluster nodes = new NodeCluster(directory.resolve("new"), 1, "inmemory", any -> any)) {
            Object[] restore = {"restore", store, "--at", "latest", "--identity", key, "--data", nodes.folder(1)};
            assertThat(cluster(restore, "--group", 8).err()).contains("choose by --of");
            done(restore, "--group", 7);
            nodes.add(7, "paxos", 1);
            assertThat(nodes.commandsAt(1, 7)).containsExactly("of 7", "last");
        }
    }

    @Test
    void aNodeWithoutAMarkWaitsForItsDiskAndItsIdleGroupsReachOneTime() throws IOException {
        Path store = directory.resolve("backups");
        Path disk = directory.resolve("disk");
        int[] groups = {0, 7, 8};
        Instant idle;
        try (NodeCluster nodes = backedUpNode(store)) {
            for (int group : groups) {
                nodes.add(group, "raft", 1);
                join(nodes.submit(1, group, "a"));
                awaitBackup(nodes.replica(1, group));
            }
            // Release 0.6.0 keeps no such record.
            Files.delete(nodes.folder(1).resolve("backup-spool/folder-mark"));
        }
        Files.move(store, disk);
        Files.createDirectory(store);

        try (NodeCluster nodes = backedUpNode(store)) {
            for (int group : groups) {
                nodes.add(group, "raft", 1);
                join(nodes.submit(1, group, "b"));
            }
            await("a concern", () -> nodes.replica(1, 7).concerns().toString().contains("mount its disk"));
            assertThat(store).isEmptyDirectory();

            Files.move(disk, store, StandardCopyOption.ATOMIC_MOVE);
            IntStream.of(groups).forEach(group -> awaitBackup(nodes.replica(1, group)));
            idle = Instant.now();
            await("heartbeats", () -> haveHeartbeatsAfter(store, idle));
        }

        try (NodeCluster nodes = new NodeCluster(directory.resolve("new"), 1, "inmemory", any -> any)) {
            for (int group : groups) {
                done("restore", store, "--at", idle, "--identity", key, "--data", nodes.folder(1), "--group", group);
                nodes.add(group, "raft", 1);
                assertThat(nodes.commandsAt(1, group)).containsExactly("a", "b");
            }
        }
    }

    private NodeCluster backedUpNode(Path store) throws IOException {
        return new NodeCluster(
                directory.resolve("old"), 1, "inmemory", builder -> builder.backups(settings("folder", store)));
    }

    private static boolean haveHeartbeatsAfter(Path folder, Instant time) {
        try (FolderStore store = new FolderStore(folder)) {
            for (ArchiveId id : ArchiveId.allIn(store)) {
                if (Heartbeat.lastOf(new Archive(store, id))
                        .filter(last -> last.timeMillis() > time.toEpochMilli())
                        .isEmpty()) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aGroupGoesOnWhileItsS3ServerIsDownAndIsRestoredFromIt() throws Exception {
        String url = "s3://" + S3Server.BUCKET + "/shop";
        try (S3Server s3 = S3Server.start(directory.resolve("s3"))) {
            Map<String, String> settings = settings("url", url);
            s3.settings().forEach((name, value) -> settings.put("s3_" + name, value));
            try (ReplicaGroup group = new ReplicaGroup(
                    directory.resolve("old"), "raft", "inmemory", builder -> builder.backups(settings))) {
                group.start(1, 2, 3);
                join(group.at(1).submit("a"));
                awaitBackup(group.replica(1));
                s3.stop();
                join(group.at(1).submit("b"));
                int leader = group.leader();
                Replica other = group.replica(leader % 3 + 1);
                group.stop(leader);
                join(other.read(() -> true));
                await(
                        "a concern",
                        () -> other.concerns().stream()
                                .anyMatch(concern -> concern.kind().equals("backup")));
                s3.restart();
                awaitBackup(other);
            }

            Object[] options = s3.settings().entrySet().stream()
                    .map(setting -> "--s3=" + setting)
                    .toArray();
            try (ReplicaGroup group = new ReplicaGroup(directory.resolve("new"), "paxos", "inmemory", any -> any)) {
                done("restore", url, options, "--at", "latest", "--identity", key, "--data", group.folder(1));
                group.startListing(1, group.members().subList(0, 1));
                assertThat(group.commandsAt(1)).containsExactly("a", "b");
            }
        }
    }

    @Test
    void theBackupsOfTheFirstFormatStillGiveTheirState() {
        Path samples = Path.of("src/test/resources/scheduled-backups").toAbsolutePath();
        Object[] store = {samples.resolve("0.4.0"), "--identity", samples.resolve("sample-identity.txt")};

        assertThat(cluster("backup", "verify", store, "--max-age=36500d").out())
                .contains(
                        "compared 3 digests",
                        "c0624bc3d3b1ea5134dc5d974a7196cda12e2077b40fa38d9b730cb4fd3e7825",
                        "intact");
        assertThat(cluster("backup", "list", store).out()).contains("--at 16", "FLUSHALL");
    }

    @Test
    void wrongSettingsTouchNoFile() {
        Path folder = directory.resolve("node");
        assertThatThrownBy(
                        () -> Replica.builder(NodeId.of(1), Member.voters("only:1"), folder, new ReplicaGroup.Journal())
                                .engine("raft")
                                .transport("inmemory")
                                .backups(Map.of("folder", "backups"))
                                .start())
                .hasMessageContaining("recipients must have the public key");
        assertThat(folder).doesNotExist();
    }
}
