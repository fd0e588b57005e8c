package io.quorate.it;

import static io.quorate.it.BackupTest.cluster;
import static io.quorate.it.BackupTest.done;
import static io.quorate.it.NodeCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusException;
import io.quorate.cli.local.Folders;
import io.quorate.runtime.restore.Backups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backs up, restores and salvages the groups of {@code ReplicaNode}s. */
@Tag("slow")
class GroupBackupTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void groupsAreRestoredOnRunningNodesAndSalvagedFromASurvivor(String engine) throws IOException {
        try (NodeCluster nodes = new NodeCluster(directory, 3, "inmemory", any -> any)) {
            Path[] folders = {nodes.folder(1), nodes.folder(2), nodes.folder(3)};
            nodes.add(7, engine, 1, 2, 3);
            join(nodes.submit(1, 7, "a"));
            Path file = directory.resolve("7.backup");
            join(nodes.replica(2, 7).admin().backup(file));
            join(nodes.submit(1, 7, "only in 7"));

            Backups.restoreGroup(file, 8, folders);
            nodes.add(8, engine, 1, 2, 3);
            assertThat(join(nodes.submit(1, 8, "b"))).isEqualTo("2");
            nodes.stop(1);
            nodes.start(1);
            nodes.node(1).add(8, nodes.members(1, 2, 3), nodes.newJournal(1, 8), engine, Map.of());
            assertThat(nodes.commandsAt(1, 8)).containsExactly("a", "b");

            IntStream.of(1, 2, 3).forEach(nodes::stop);
            Folders.remove(folders[1]);
            Folders.remove(folders[2]);
            Path last = directory.resolve("8.backup");
            assertThat(cluster("salvage", last, "--data", folders, "--yes").err())
                    .contains("add --group");
            done("salvage", last, "--data", folders, "--group", 8, "--yes");
            long end = Backups.salvageGroup(directory.resolve("end.backup"), 7, folders);
            assertThat(Backups.salvageGroupAt(directory.resolve("before.backup"), 7, end - 1, folders))
                    .isLessThan(end);
            done("restore", last, "--data", folders, "--set-aside");
            done("restore", file, "--data", folders);
            IntStream.of(1, 2, 3).forEach(nodes::start);
            nodes.add(7, engine, 1, 2, 3);
            nodes.add(8, engine, 1, 2, 3);
            assertThat(nodes.commandsAt(2, 7)).containsExactly("a");
            assertThat(nodes.commandsAt(3, 8)).containsExactly("a", "b");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void emptyReplicasWaitForARestoredOneOrReportThatItWasAbsent(boolean isAbsent) throws IOException {
        try (NodeCluster nodes = new NodeCluster(directory, 3, "inmemory", any -> any)) {
            Path file = directory.resolve("1.backup");
            nodes.add(1, "raft", 1);
            join(nodes.submit(1, 1, "saved"));
            join(nodes.replica(1, 1).admin().backup(file));
            nodes.stop(1);
            Backups.restoreGroup(file, 9, nodes.folder(1));
            if (isAbsent) {
                addAt(nodes, 2, 3);
                nodes.replica(2, 9).found();
                join(nodes.submit(2, 9, "lost"));
                nodes.start(1);
            } else {
                nodes.start(1);
                addAt(nodes, 2);
                awaitConcern(nodes, 2, "waits");
                addAt(nodes, 3);
                assertThatThrownBy(() -> nodes.replica(2, 9).awaitLeader(Duration.ofSeconds(3)))
                        .isInstanceOf(ConsensusException.class);
            }
            addAt(nodes, 1);
            awaitConcern(nodes, 2, isAbsent ? "runs that group without it" : "waits");

            for (int id = 2; id <= 3; id++) {
                nodes.replica(id, 9).close();
                nodes.node(id).destroy(9);
                Backups.restoreGroup(file, 9, nodes.folder(id));
            }
            addAt(nodes, 2, 3);

            assertThat(nodes.commandsAt(3, 9)).containsExactly("saved");
            Polling.await(() -> nodes.replica(1, 9).concerns().isEmpty());
        }
    }

    private static void addAt(NodeCluster nodes, int... ids) {
        for (int id : ids) {
            nodes.node(id).add(9, nodes.members(1, 2, 3), nodes.newJournal(id, 9));
        }
    }

    private static void awaitConcern(NodeCluster nodes, int id, String text) {
        Polling.await(text, () -> nodes.replica(id, 9).concerns().toString().contains(text));
    }

    @Test
    void aReplicaWithAnotherBackupStaysOutAndAStoredGroupIsNotOverwritten() throws IOException {
        try (NodeCluster nodes = new NodeCluster(directory, 3, "inmemory", any -> any)) {
            Path[] files = {directory.resolve("1.backup"), directory.resolve("2.backup")};
            for (int group = 1; group <= 2; group++) {
                nodes.add(group, "raft", 1);
                join(nodes.submit(1, group, "of " + group));
                join(nodes.replica(1, group).admin().backup(files[group - 1]));
            }
            Backups.restoreGroup(files[0], 9, nodes.folder(1), nodes.folder(2));
            Backups.restoreGroup(files[1], 9, nodes.folder(3));
            nodes.add(9, "raft", 1, 2, 3);
            for (int i = 0; i < 20; i++) {
                join(nodes.submit(1, 9, "more"));
            }
            assertThat(nodes.replica(3, 9).engine().status().leader()).isEmpty();
            awaitConcern(nodes, 3, "did not begin with the same backup");

            nodes.replica(1, 1).close();
            Backups.restoreGroup(files[1], 1, nodes.folder(1));
            assertThatThrownBy(() -> nodes.add(1, "raft", 1)).hasMessageContaining("has data");
            Files.delete(nodes.folder(1).resolve("restore-1.backup"));
            nodes.add(1, "raft", 1);
            assertThat(nodes.commandsAt(1, 1)).containsExactly("of 1");
        }
    }
}
