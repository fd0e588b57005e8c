package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Election;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.cli.backup.ServerBackups;
import io.quorate.cli.local.Folders;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.restore.Backups;
import io.quorate.runtime.storage.WalFolder;
import io.quorate.runtime.storage.WalStorageProvider;
import io.quorate.support.SavedCounter;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backs up, restores and recovers an application's replicas, as docs/library/DISASTER_RECOVERY.md says. */
@Tag("slow")
class BackupTest {

    @TempDir
    Path directory;

    private final List<ReplicaGroup> groups = new ArrayList<>();

    @AfterEach
    void closeGroups() {
        groups.forEach(ReplicaGroup::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aRestoredGroupHasTheSavedStateAndRepeatsNoToken(String engine) throws Exception {
        Iterator<Integer> unused = UnusedPorts.find(12).iterator();
        List<String> ports = new ArrayList<>();
        ReplicaGroup group = new ReplicaGroup(directory, engine, "inmemory", builder -> {
            ports.add("127.0.0.1:" + unused.next());
            return builder.admin(ports.get(ports.size() - 1));
        });
        groups.add(group);
        group.start(1, 2, 3);
        join(group.at(1).submit("order-1", "saved"));
        Path file = directory.resolve("monday.backup");
        done("backup", file, "--endpoints", ports.get(group.leader() % 3));
        join(group.at(1).submit("lost"));

        for (int round = 0; round < 2; round++) {
            long token = tokenOf(group);
            stopAndLose(group, 2, 3);
            // One command for each folder, as on three machines.
            done("restore", file, "--data", group.folder(1), "--set-aside");
            done("restore", file, "--data", group.folder(2));
            done("restore", file, "--data", group.folder(3));
            group.start(1, 2, 3);

            assertThat(join(group.at(2).submit("order-1", "saved"))).isEqualTo("1");
            assertThat(join(group.at(3).submit("new"))).isEqualTo("2");
            assertThat(tokenOf(group)).isGreaterThan(token + 10_000);
        }
        assertThat(group.folder(1).resolve("set-aside-2/manifest")).exists();

        stopAndLose(group);
        group.start(1, 2, 3);
        assertThat(group.commandsAt(1)).containsExactly("saved", "new");
    }

    /** A clock that is behind meets a backup whose positions are ahead of it. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aClockThatIsBehindAtARestoreRepeatsNoTokenOfTheSavedGroup(String engine) throws Exception {
        long inTenYears = Instant.now().plus(Duration.ofDays(3_650)).toEpochMilli();
        long saved = new SavedCounter(0, 0).resumeAt(inTenYears);
        ReplicaGroup group = group("group", engine);
        Backups.restore(movedTo(backupOf("a"), saved, inTenYears), group.folder(1), group.folder(2), group.folder(3));

        group.start(1, 2, 3);

        assertThat(join(group.at(2).submit("b"))).isEqualTo("2");
        // The saved group may have gone on for long, at up to a position in each microsecond.
        assertThat(tokenOf(group)).isGreaterThan(saved + TimeUnit.DAYS.toMicros(365));
    }

    @ParameterizedTest
    @CsvSource({"raft,paxos", "paxos,raft"})
    void theSurvivorOfAChangedGroupIsRecovered(String first, String second) throws Exception {
        ReplicaGroup group = started(first);
        join(group.at(1).submit("a"));
        join(group.replica(1).admin().changeEngine(second, Map.of()));
        join(group.replica(1).admin().demote(NodeId.of(3)));
        join(group.replica(3).admin().snapshot());
        join(group.at(1).submit("b"));
        Path file = directory.resolve("changed.backup");
        join(group.replica(3).admin().backup(file));
        join(group.at(1).submit("order-1", "c"));
        Object[] recover = {"recover", "--data", group.folder(1), group.folder(2), group.folder(3)};
        assertThat(cluster(recover, "--yes").err()).contains("is in use");
        stopAndLose(group, 2, 3);

        assertThat(cluster(recover).err()).contains("Acknowledged writes").contains("add --yes");
        assertThat(group.folder(2)).doesNotExist();
        done(recover, "--yes");
        group.start(1, 2);
        group.replica(1).found();
        assertThat(join(group.at(2).submit("order-1", "c"))).isEqualTo("3");
        group.start(3);
        assertThat(group.commandsAt(3)).containsExactly("a", "b", "c");
        join(group.replica(3).admin().changeEngine(second, Map.of()));
        replace(group, 3);
        assertThat(join(group.at(1).submit("later"))).isEqualTo("4");

        ReplicaGroup other = group("other", second);
        done("restore", file, "--data", other.folder(1));
        other.startListing(1, other.members().subList(0, 1));
        assertThat(join(other.at(1).submit("d"))).isEqualTo("3");
    }

    @Test
    void aDurableStateIsRecoveredThroughACrashButNeverMixedWithLeftovers() throws Exception {
        ReplicaGroup group = group("group", "raft");
        for (int id = 1; id <= 3; id++) {
            group.start(id, new FileJournal(directory.resolve("old-" + id)));
        }
        submit(group, "key-a", "a");
        join(group.replica(1).admin().snapshot());
        // More than one batch of commands follows the snapshot.
        submit(group, "key-large", "-".repeat(1 << 20));
        submit(group, "key-b", "b");
        join(group.replica(1).read(() -> true));
        stopAndLose(group, 2, 3);
        Backups.recover(group.folder(1), group.folder(2), group.folder(3));

        assertThatThrownBy(() -> group.start(1, new FileJournal(directory.resolve("old-1"))))
                .hasMessageContaining("the state machine still has data");
        FileJournal dying = new FileJournal(directory.resolve("new-1"));
        dying.diesAfterCommit = true;
        assertThatThrownBy(() -> group.start(1, dying)).hasStackTraceContaining("died on purpose");
        for (int id = 1; id <= 3; id++) {
            group.start(id, new FileJournal(directory.resolve("new-" + id)));
        }
        assertThat(submit(group, "key-a", "a")).isEqualTo("a");
        assertThat(submit(group, "key-c", "c")).isEqualTo("a-bc");

        Path file = directory.resolve("files.backup");
        join(group.replica(2).admin().backup(file));
        ReplicaGroup other = group("other", "paxos");
        Backups.restore(file, other.folder(1), other.folder(2));
        for (int id = 1; id <= 2; id++) {
            other.start(id, new FileJournal(directory.resolve("other-" + id)));
        }
        other.replica(1).found();
        assertThat(submit(other, "key-d", "d")).isEqualTo("a-bcd");
    }

    @Test
    void aSurvivorIsSavedWithoutALeaderAndNotMixedWithTheRestoredNodes() throws Exception {
        ReplicaGroup group = started("raft");
        join(group.at(1).submit("a"));
        group.commandsAt(1);
        for (int id = 2; id <= 3; id++) {
            group.stop(id);
            Folders.remove(group.folder(id));
        }
        CompletionStage<Long> current = group.replica(1).admin().backup(directory.resolve("no.backup"));
        Path file = directory.resolve("local.backup");
        join(group.replica(1).admin().backupLocal(file));
        assertThatThrownBy(() -> join(group.replica(1).admin().backupLocal(file)))
                .hasMessageContaining("overwrites no file");

        Backups.restore(file, group.folder(2), group.folder(3));
        group.start(2, 3);
        awaitConcern(group, 2, "the nodes [1] still run with other data");
        awaitConcern(group, 3, "the nodes [1] still run with other data");
        group.stop(1);
        assertThatThrownBy(() -> join(current)).hasCauseInstanceOf(ConsensusException.class);
        group.replica(2).found();
        assertThat(directory.resolve("no.backup")).doesNotExist();
        assertThat(join(group.at(2).submit("b"))).isEqualTo("2");

        // A founder that was not restored gets the state from the others.
        Folders.remove(group.folder(1));
        group.start(1);
        assertThat(group.commandsAt(1)).containsExactly("a", "b");
    }

    @Test
    void emptyReplicasWaitWhileARestoredOneLoads() throws Exception {
        ReplicaGroup group = group("group", "raft");
        Backups.restore(backupOf("a"), group.folder(1));

        group.start(1, new ReplicaGroup.Journal() {
            @Override
            protected void load(DataInputStream in) throws IOException {
                group.start(2, 3);
                await(() -> !group.replica(2).concerns().isEmpty()
                        || group.replica(2).engine().status().leader().isPresent());
                assertThat(group.replica(2).concerns().toString()).contains("node 1, which is loading a backup");
                super.load(in);
            }
        });

        awaitConcern(group, 2, "would begin with different states");
    }

    @Test
    void aGroupThatBeganWithoutTheRestoredReplicaSaysSo() throws Exception {
        Iterator<Integer> ports = UnusedPorts.find(3).iterator();
        List<String> admins = new ArrayList<>();
        ReplicaGroup group = new ReplicaGroup(directory, "raft", "inmemory", builder -> {
            admins.add(0, "127.0.0.1:" + ports.next());
            return builder.admin(admins.get(0));
        });
        groups.add(group);
        Backups.restore(backupOf("a"), group.folder(1));
        group.start(2, 3);
        group.replica(2).found();
        join(group.at(2).submit("b"));

        group.start(1);

        awaitConcern(group, 1, "still run with other data");
        awaitConcern(group, 2, "node 1 is up with a restored backup");
        awaitConcern(group, 3, "node 1 is up with a restored backup");
        assertThat(Quorate.runHere("status", "--timeout=60", "--endpoints", admins.get(1))
                        .out())
                .contains("began without that backup")
                .doesNotContain("is down", "cluster replace");
    }

    @Test
    void foundersWithDifferentBackupsWaitAndCanStillBeSalvaged() throws Exception {
        ReplicaGroup group = group("group", "raft");
        Backups.restore(backupOf("a"), group.folder(1));
        Backups.restore(backupOf("b"), group.folder(2));
        group.start(1, 2);
        awaitConcern(group, 1, "would begin with different states");
        group.stop(1);
        group.stop(2);

        Path file = directory.resolve("last.backup");
        done("salvage", file, "--data", group.folder(2), "--yes");
        done("restore", file, "--data", group.folder(1), group.folder(2), "--set-aside");
        group.start(1, 2);
        group.replica(1).found();
        assertThat(group.commandsAt(1)).containsExactly("b");
    }

    @Test
    void anInterruptedRecoveryKeepsReplicasFromStartingUntilItIsRepeated() throws Exception {
        ReplicaGroup group = started("raft");
        join(group.at(1).submit("a"));
        group.commandsAt(1);
        stopAndLose(group, 2, 3);
        // A link cannot be set aside.
        Path link = Files.createSymbolicLink(group.folder(1).resolve("link"), directory);
        Path[] folders = {group.folder(2), group.folder(1), group.folder(3)};
        assertThatThrownBy(() -> Backups.recover(folders)).hasMessageContaining("is a link");

        assertThatThrownBy(() -> group.start(1)).hasMessageContaining("was interrupted");
        assertThatThrownBy(() -> group.start(3)).hasMessageContaining("was interrupted");
        group.start(2);
        Files.delete(link);
        Backups.recover(folders);
        group.start(1, 3);
        assertThat(group.commandsAt(2)).containsExactly("a");
    }

    @Test
    void aBackupIsAdoptedAfterACrashButNeverOverData() throws Exception {
        Path file = backupOf("a");
        ReplicaGroup group = group("group", "raft");
        Backups.restore(file, group.folder(1));
        group.start(1);
        group.stop(1);
        // As if that start, with three members, had crashed before it deleted the backup.
        Files.copy(file, group.folder(1).resolve("restore-0.adopting"));
        group.startListing(1, group.members().subList(0, 1));
        assertThat(join(group.at(1).submit("b"))).isEqualTo("2");
        group.stop(1);

        Path stray = Files.copy(file, group.folder(1).resolve("restore-0.backup"));
        assertThatThrownBy(() -> group.start(1)).hasMessageContaining("has data in that folder");
        Files.delete(stray);
        group.startListing(1, group.members().subList(0, 1));
        assertThat(group.commandsAt(1)).containsExactly("a", "b");
    }

    @Test
    void wrongFilesAndFoldersAreRefusedBeforeAnyFolderChanges() throws Exception {
        Path file = backupOf("a");
        Path used = directory.resolve("saved-a/node-1");
        Path empty = directory.resolve("empty");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 40] ^= 1;
        Path damaged = Files.write(directory.resolve("damaged.backup"), bytes);

        assertThat(cluster("restore", damaged, "--data", empty).err()).contains("is damaged");
        assertThat(cluster("restore", file, "--data", empty, used).err()).contains("is not empty");
        assertThat(cluster("restore", file, "--data", empty, directory, "--set-aside")
                        .err())
                .contains("but no replica's log");
        assertThat(cluster("recover", "--data", used.getParent(), "--yes").err())
                .contains("such as " + directory.resolve("saved-a/node-"));
        assertThat(cluster("restore", file).err()).contains("--config").contains("--data");
        assertThat(cluster("recover", "--data", empty, "--yes").err()).contains("none of the");
        assertThat(empty).doesNotExist();
        assertThatThrownBy(() -> ServerBackups.checked(BackupFile.open(file, done -> {})))
                .hasMessageContaining("is a backup of an application");

        try (Storage storage = new WalStorageProvider().open(WalFolder.contextOf(used))) {
            DivergenceMark.in(storage, 0).set(new ConsensusError.Diverged(1, Bytes.EMPTY, Bytes.EMPTY));
        }
        assertThat(cluster("recover", "--data", used, "--yes").err()).contains("has diverged");

        ReplicaGroup group = group("group", "raft");
        Backups.restoreGroup(file, 7, group.folder(1));
        assertThatThrownBy(() -> group.start(1)).hasMessageContaining("--group 0");
    }

    private ReplicaGroup group(String name, String engine) throws IOException {
        groups.add(new ReplicaGroup(directory.resolve(name), engine, "inmemory", any -> any));
        return groups.get(groups.size() - 1);
    }

    private ReplicaGroup started(String engine) throws IOException {
        ReplicaGroup group = group("group", engine);
        group.start(1, 2, 3);
        return group;
    }

    /** The backup of a group of one that has applied one command. */
    private Path backupOf(String command) throws IOException {
        ReplicaGroup group = group("saved-" + command, "raft");
        group.startListing(1, group.members().subList(0, 1));
        join(group.at(1).submit(command));
        Path file = directory.resolve(command + ".backup");
        join(group.replica(1).admin().backup(file));
        group.stop(1);
        return file;
    }

    /** A copy of a backup, as if it was taken at another position and time. */
    private Path movedTo(Path file, long position, long timeMillis) throws IOException {
        BackupFile backup = BackupFile.open(file, done -> {});
        BackupInfo old = backup.info();
        BackupInfo moved = new BackupInfo(
                old.cluster(),
                old.node(),
                old.engine(),
                position,
                old.size(),
                timeMillis,
                old.version(),
                true,
                old.group(),
                old.history());
        Path copy = directory.resolve("moved.backup");
        try (InputStream in = backup.state(done -> {});
                StagedFile staged = new StagedFile(copy)) {
            byte[] state = in.readAllBytes();
            // The state begins with the position of its snapshot.
            ByteBuffer.wrap(state).putLong(position);
            CRC32C crc = new CRC32C();
            crc.update(state);
            BackupWriter writer = new BackupWriter(staged, moved);
            writer.write(state);
            writer.finish((int) crc.getValue());
        }
        return copy;
    }

    private static String submit(ReplicaGroup group, String key, String command) {
        return join(group.replica(1).submit(key, Bytes.utf8(command))).toUtf8();
    }

    /** Stops all replicas once they are up to date, and deletes the folders of some. */
    private static void stopAndLose(ReplicaGroup group, int... lost) {
        IntStream.of(1, 2, 3).forEach(id -> join(group.replica(id).read(() -> true)));
        IntStream.of(1, 2, 3).forEach(group::stop);
        IntStream.of(lost).forEach(id -> Folders.remove(group.folder(id)));
    }

    private static void replace(ReplicaGroup group, int id) {
        group.stop(id);
        Folders.remove(group.folder(id));
        join(group.replica(1).admin().demote(NodeId.of(id)));
        CompletionStage<?> replaced = group.replica(1).admin().replace(NodeId.of(id));
        group.start(id);
        join(replaced);
    }

    private static long tokenOf(ReplicaGroup group) {
        CompletableFuture<Long> token = new CompletableFuture<>();
        List<Election> elections = IntStream.of(1, 2, 3)
                .mapToObj(id -> Election.builder(group.replica(id)))
                .map(builder -> builder.onElected(token::complete).start())
                .toList();
        token.join();
        elections.forEach(Election::close);
        return token.join();
    }

    private static void awaitConcern(ReplicaGroup group, int id, String text) {
        await(text, () -> group.replica(id).concerns().toString().contains(text));
    }

    static void done(Object... arguments) {
        Quorate.Result result = cluster(arguments);
        assertThat(result.exit()).as(result.err()).isZero();
    }

    /** Runs {@code quorate cluster}; an argument may be an array of arguments. */
    static Quorate.Result cluster(Object... arguments) {
        List<String> words = new ArrayList<>(List.of("cluster"));
        for (Object argument : arguments) {
            Object[] all = argument instanceof Object[] many ? many : new Object[] {argument};
            Arrays.stream(all).map(String::valueOf).forEach(words::add);
        }
        return Quorate.runHere(words.toArray(String[]::new));
    }
}
