package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Storage;
import io.quorate.cli.Cli;
import io.quorate.cli.local.FolderMembers;
import io.quorate.cli.local.Folders;
import io.quorate.kv.protocol.BlockingSink;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.StateReply;
import io.quorate.kv.v1.StateRequest;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.server.node.Node;
import io.quorate.server.node.TestNodes;
import io.quorate.server.peer.PeerConnections;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that has lost its data comes back under its own number, as a pod with a new volume does. */
@Tag("slow")
class ReplaceTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"default", "shop"})
    void aWipedNodeJoinsOnlyAsALearnerAndItsOldDiskStaysOut(String name) throws Exception {
        try (FolderCluster cluster = new FolderCluster(directory.resolve("c"))) {
            start(cluster, name);
            cluster.ok("kv", "put", "before", "1", "--namespace", name);
            cluster.awaitApplied();
            assertThat(cluster.ok("cluster", "replace", "3").out()).contains("nothing was changed");
            cluster.kill(3);
            Path data = cluster.config(3).dataDirectory();
            Path oldDisk = Files.move(data, directory.resolve("old-disk"));
            cluster.ok("kv", "put", "after", "2", "--namespace", name);

            cluster.start(3);
            assertThat(cluster.node(3).mayRejoin()).as("after a refusal").isFalse();
            awaitAmnesia(cluster);
            assertLeaderRefusesAVoter(cluster);

            demoteByAnInterruptedCommand(cluster);
            // The node is lost again before it is promoted, while nothing is written.
            cluster.start(3);
            cluster.ok("cluster", "replace", "3", "--learner");
            cluster.kill(3);
            Path secondDisk = Files.move(data, directory.resolve("second-disk"));
            cluster.start(3);
            assertVotesAgain(cluster, name);
            assertThat(list(data, "set-aside-*")).isEmpty();
            cluster.kill(3);
            for (Path disk : new Path[] {oldDisk, secondDisk}) {
                cluster.wipe(3);
                Files.move(disk, data);
                assertStopsForLostData(cluster);
            }
        }
    }

    @Test
    void anOlderCopyRejoinsOverThePeerPortAloneAndIsSetAside() throws Exception {
        try (FolderCluster cluster =
                new FolderCluster(directory.resolve("c"), "--secure", "--engine=paxos", "--transport=thrift")) {
            // Without this user, the client ports refuse the calls of nodes.
            Path users = cluster.folder().path().resolve("users");
            List<String> lines = new ArrayList<>(Files.readAllLines(users));
            assertThat(lines.removeIf(line -> line.startsWith("nodes"))).isTrue();
            Files.write(users, lines);

            start(cluster, "shop");
            cluster.ok("kv", "put", "before", "1", "--namespace", "shop");
            cluster.awaitApplied();
            cluster.kill(3);
            Path data = cluster.config(3).dataDirectory();
            Path copy = directory.resolve("copy");
            copy(data, copy);
            cluster.start(3);
            cluster.ok("kv", "put", "after", "2", "--namespace", "shop");
            cluster.ok("kv", "put", "other", "2");
            cluster.awaitApplied();
            cluster.kill(3);
            cluster.wipe(3);
            Files.move(copy, data);
            demoteByAnInterruptedCommand(cluster);

            cluster.start(3);
            assertThat(cluster.node(3).mayRejoin()).isTrue();
            awaitAmnesia(cluster);
            assertThatThrownBy(() -> Node.start(cluster.config(3), false))
                    .hasMessageContaining("has lost what it had stored");
            assertThat(list(data, "set-aside-*")).isEmpty();
            cluster.start(3);

            assertThat(cluster.node(3).mayRejoin()).isFalse();
            assertThat(data.resolve("set-aside-1/consensus")).isDirectory();
            assertVotesAgain(cluster, "shop");
        }
    }

    @Test
    void aRejoinThatReachesNobodyMayBeRepeated() throws Exception {
        try (FolderCluster cluster = new FolderCluster(directory.resolve("c"))) {
            try (Storage storage =
                    Providers.storages().named("wal").open(cluster.config(3).storageContext("raft"))) {
                HistoryStore.reserveFor(UUID.randomUUID().toString(), storage);
            }

            cluster.start(3);

            assertThat(cluster.node(3).mayRejoin()).isTrue();
        }
    }

    @Test
    void aDivergedNodeWithoutALogIsReplaced() throws Exception {
        try (FolderCluster cluster = new FolderCluster(directory.resolve("c"))) {
            cluster.start(1, 2, 3);
            cluster.ok("kv", "put", "before", "1");
            cluster.ok("kv", "put", "after", "2");
            cluster.awaitApplied();
            cluster.kill(3);
            Path data = cluster.config(3).dataDirectory();
            new DivergenceMark(data).set(new ConsensusError.Diverged(1, Bytes.EMPTY, Bytes.EMPTY));
            for (Path file : list(data.resolve("consensus"), "*")) {
                Folders.remove(file);
            }
            assertThatThrownBy(() -> Node.rebuild(cluster.config(3))).hasMessageContaining("replace it instead");
            assertThatThrownBy(() -> Node.start(cluster.config(3))).hasMessageContaining("the log is missing");
            demoteByAnInterruptedCommand(cluster);

            cluster.start(3);

            assertThat(data.resolve("set-aside-1/diverged")).exists();
            assertVotesAgain(cluster, "default");
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "[!i]*"})
    void aStoreThatOutlastsItsLogIsSetAside(String lostFiles) throws Exception {
        try (FolderCluster cluster = new FolderCluster(directory.resolve("c"))) {
            cluster.start(1, 2, 3);
            cluster.ok("kv", "put", "before", "1");
            cluster.ok("kv", "put", "after", "2");
            cluster.awaitApplied();
            cluster.node(3).close();
            cluster.kill(3);
            Path data = cluster.config(3).dataDirectory();
            for (Path file : list(data.resolve("consensus"), lostFiles)) {
                Folders.remove(file);
            }
            demoteByAnInterruptedCommand(cluster);

            cluster.start(3);

            assertThat(data.resolve("set-aside-1/kv")).isDirectory();
            assertVotesAgain(cluster, "default");
        }
    }

    @Test
    void aDamagedCheckpointOfTheLeaderCostsOneAttemptAndLeavesNoFiles() throws Exception {
        try (FolderCluster cluster = new FolderCluster(directory.resolve("c"))) {
            // The config ends with the table of the log.
            Files.writeString(
                    cluster.folder().config(),
                    "scrub_share = 0\n[kv.rocksdb]\ncheckpoint_bytes_min = \"0B\"\n",
                    StandardOpenOption.APPEND);
            cluster.start(1, 2, 3);
            cluster.ok("kv", "put", "before", "1");
            cluster.ok("kv", "put", "after", "2");
            cluster.kill(3);
            cluster.wipe(3);
            demoteByAnInterruptedCommand(cluster);
            cluster.ok("cluster", "snapshot", "--node", Integer.toString(cluster.leader()));
            Path log = cluster.config(cluster.leader()).dataDirectory().resolve("consensus");
            List<Path> copies = list(log, "snapshot-*-file-*");
            assertThat(copies).isNotEmpty();
            for (Path copy : copies) {
                Files.write(copy, new byte[1], StandardOpenOption.APPEND);
            }

            cluster.start(3);

            assertThat(copies).noneMatch(Files::exists);
            assertThat(list(cluster.config(3).dataDirectory(), "set-aside-*")).isEmpty();
            assertVotesAgain(cluster, "default");
        }
    }

    private static List<Path> list(Path folder, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
            files.forEach(found::add);
        }
        return found;
    }

    @Test
    void statusAdvisesAReplacementInsteadOfAStartOnceANodeIsWiped() throws Exception {
        try (FolderCluster cluster = new FolderCluster(directory.resolve("c"))) {
            cluster.start(1, 2, 3);
            cluster.ok("kv", "put", "before", "1");
            cluster.kill(3);
            // This file marks a node that 'quorate up' has started.
            Path output = cluster.folder().log(NodeId.of(3));
            Files.createDirectories(output.getParent());
            Files.createFile(output);
            awaitAdvice(cluster, "start what is down: quorate up --dir ");

            cluster.wipe(3);
            awaitAdvice(cluster, "node 3 has lost its data; replace it: quorate cluster replace 3 --dir ");
        }
    }

    private static void awaitAdvice(FolderCluster cluster, String advice) {
        TestNodes.await(() -> cluster.run("status").out().contains(advice));
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "shop"})
    void aNodeJoinsTheEngineThatTheClusterHasChangedTo(String name) throws Exception {
        try (FolderCluster cluster = new FolderCluster(directory.resolve("c"))) {
            start(cluster, name);
            cluster.ok("kv", "put", "before", "1", "--namespace", name);
            cluster.ok("cluster", "switch-engine", "paxos");
            if (!name.equals("default")) {
                cluster.ok("cluster", "switch-engine", "paxos", "--namespace", name);
            }
            new FolderMembers(cluster.folder()).rename(new ClusterId("c"), "paxos");
            cluster.ok("kv", "put", "after", "2", "--namespace", name);
            cluster.awaitApplied();
            cluster.kill(3);
            cluster.wipe(3);

            assertStopsForLostData(cluster);
            demoteByAnInterruptedCommand(cluster);
            long epoch = status(cluster, cluster.leader()).epoch();
            cluster.start(3);
            cluster.kill(3, 1, 2);
            cluster.start(3);
            assertThat(status(cluster, 3).epoch()).as("its promise").isGreaterThanOrEqualTo(epoch);
            assertThat(status(cluster, 3).membership().learners()).containsExactly(NodeId.of(3));
            cluster.start(1, 2);
            assertVotesAgain(cluster, name);
        }
    }

    private static void start(FolderCluster cluster, String name) {
        cluster.start(1, 2, 3);
        if (!name.equals("default")) {
            cluster.ok("namespace", "create", name, "--timeout", "60");
        }
    }

    private static EngineStatus status(FolderCluster cluster, int id) {
        return cluster.node(id).engineStatus().orElseThrow();
    }

    private static void assertStopsForLostData(FolderCluster cluster) {
        cluster.start(3);
        awaitAmnesia(cluster);
    }

    private static void awaitAmnesia(FolderCluster cluster) {
        assertThat(cluster.node(3).stopped().toCompletableFuture().join().error())
                .isInstanceOf(ConsensusError.Amnesia.class);
        cluster.kill(3);
    }

    private static void assertLeaderRefusesAVoter(FolderCluster cluster) {
        KvConnection connection = PeerConnections.open(
                cluster.config(3).clients().asClient(),
                cluster.node(cluster.leader()).clientAddress());
        try (BlockingSink<StateReply> replies = new BlockingSink<>()) {
            replies.open(
                    connection,
                    KvMethod.STATE,
                    StateRequest.newBuilder().setLearner(3).build());
            assertThatThrownBy(() -> replies.next(TestNodes.PATIENCE, () -> {}))
                    .hasMessageContaining("node 3 is not a learner");
        } finally {
            connection.close();
        }
    }

    private static void demoteByAnInterruptedCommand(FolderCluster cluster) {
        Cli waited = cluster.run("cluster", "replace", "3", "--wait", "0");
        assertThat(waited.exit()).as(waited.err()).isEqualTo(1);
        assertThat(waited.err()).contains("node 3 is a learner now", "until you repeat this command");
    }

    /** Node 3 has all data, and forms a quorum with one other node. */
    private static void assertVotesAgain(FolderCluster cluster, String name) {
        assertThat(cluster.ok("cluster", "replace", "3").out()).contains("node 3", ", and is a voter");
        cluster.awaitApplied();
        cluster.kill(1);
        cluster.ok("kv", "put", "later", "3", "--namespace", name);
        cluster.ok("cluster", "transfer-leader", "3", "--namespace", name);
        assertThat(cluster.ok("kv", "range", "a", "z", "--namespace", name).out())
                .contains("before", "after", "later");
    }
}
