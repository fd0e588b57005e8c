package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.NodeCluster.lead;
import static io.quorate.it.Polling.await;
import static io.quorate.it.Polling.awaitEqualStates;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.internal.DurableFiles;
import io.quorate.process.UnusedPorts;
import io.quorate.testing.Checkout;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application's replicas of the last release beside those of this build. */
@Tag("slow")
@Timeout(1_800)
class UpgradeApplicationIT {

    private static final Path NEW = Checkout.root();

    @TempDir
    Path directory;

    /** Two replicas, so that each decision needs both builds. */
    @ParameterizedTest
    @CsvSource({"raft, thrift", "paxos, grpc"})
    void aReleasedReplicaWorksBesideANewOne(String engine, String transport) throws Exception {
        String[] arguments = argumentsOfTwo(engine, transport);
        Process old = new ProcessBuilder(commandOf(NotesProcess.class, arguments))
                .redirectError(directory.resolve("old.log").toFile())
                .start();
        RecordedApplication.Notes notes = new RecordedApplication.Notes();
        try (Replica replica = NotesProcess.start(2, notes, arguments);
                BufferedReader results = old.inputReader(UTF_8);
                Writer commands = old.outputWriter(UTF_8)) {
            StringBuilder expected = new StringBuilder();
            for (int leader : List.of(1, 2)) {
                lead(replica, leader);
                commands.append("old" + leader + "\n").flush();
                expected.append("old" + leader + ";");
                assertThat(results.lines()
                                .filter(line -> line.startsWith("old"))
                                .findFirst())
                        .contains(expected.toString());
                expected.append("new" + leader + ";");
                assertThat(replica.typed(notes)
                                .submit("new" + leader)
                                .toCompletableFuture()
                                .join())
                        .isEqualTo(expected.toString());
                awaitEqualStates(replica);
            }
        } finally {
            old.destroyForcibly().waitFor();
        }
    }

    /** A released member cannot take part in a verdict, so the new one stops as it does. */
    @Test
    void aCommandThatFailsBesideAReleasedReplicaStopsBothUntilTheCodeIsMended() throws Exception {
        String[] arguments = argumentsOfTwo("raft", "thrift");
        List<String> command = commandOf(NotesProcess.class, arguments);
        ProcessBuilder mended = new ProcessBuilder(List.copyOf(command))
                .redirectError(directory.resolve("mended.log").toFile());
        command.add(1, "-D" + NotesProcess.FAILING_NOTE + "=bad");
        Process old = new ProcessBuilder(command)
                .redirectError(directory.resolve("old.log").toFile())
                .start();
        try {
            RecordedApplication.Notes failing = new RecordedApplication.Notes("bad");
            try (Replica replica = NotesProcess.start(2, failing, arguments)) {
                assertThat(submitAt(old, "old1")).isEqualTo("old1;");
                lead(replica, 2);

                replica.typed(failing).submit("bad");

                await("node 2 to stop", () -> replica.failure().isPresent());
                assertThat(replica.failure()).containsInstanceOf(ConsensusError.ApplyFailed.class);
                assertThat(replica.admin().failedCommands().rejected()).isZero();
            }
            old.destroyForcibly().waitFor();

            old = mended.start();
            try (Replica replica = NotesProcess.start(2, new RecordedApplication.Notes(), arguments)) {
                assertThat(submitAt(old, "old2")).isEqualTo("old1;bad;old2;");
                awaitEqualStates(replica);
            }
        } finally {
            old.destroyForcibly().waitFor();
        }
    }

    /** Under the rules of 0.6.0, the last statement cascades, and a commit is refused. */
    @ParameterizedTest
    @CsvSource({"raft", "paxos"})
    void aDatabaseKeepsTheReleasedRulesUntilTheLastMemberIsUpgraded(String engine) throws Exception {
        String[] arguments = argumentsOfTwo(engine, "thrift");
        String script =
                "CREATE TABLE p (id PRIMARY KEY); CREATE TABLE IF NOT EXISTS c (p REFERENCES p ON DELETE CASCADE);"
                        + " INSERT INTO p VALUES (1); INSERT INTO c VALUES (1); DROP TABLE p";
        Process old = new ProcessBuilder(commandOf(SqlProcess.class, arguments))
                .redirectError(directory.resolve("old.log").toFile())
                .start();
        try (SqlProcess.Scripts second = new SqlProcess.Scripts(2, arguments);
                Replica replica = NotesProcess.start(2, second, arguments)) {
            String result = submitAt(old, script);
            lead(replica, 2);
            assertThat(join(replica.typed(second).submit(script))).isEqualTo(result);
            awaitEqualStates(replica);
            old.destroyForcibly().waitFor();

            try (SqlProcess.Scripts first = new SqlProcess.Scripts(1, arguments);
                    Replica upgraded = NotesProcess.start(1, first, arguments)) {
                await(
                        "the current rules",
                        () -> join(upgraded.typed(first).submit("SELECT 1")).startsWith("new"));
                assertThatThrownBy(() -> join(replica.typed(second).submit(script)))
                        .hasMessageContaining("rows of c");
                awaitEqualStates(replica);
            }

            old = new ProcessBuilder(commandOf(SqlProcess.class, arguments))
                    .redirectErrorStream(true)
                    .start();
            old.getOutputStream().close();
            assertThat(new String(old.getInputStream().readAllBytes(), UTF_8)).contains("format of sessions");
        } finally {
            old.destroyForcibly().waitFor();
        }
    }

    /** The pause outlasts the readings of the clocks, and lets the groups fall asleep. */
    @ParameterizedTest
    @CsvSource({"grpc", "thrift"})
    void aReleasedNodeWithManyGroupsWorksBesideNewOnes(String transport) throws Exception {
        String[] arguments = Stream.concat(
                        Stream.of(directory.toString(), transport),
                        UnusedPorts.find(3).stream().map(port -> "127.0.0.1:" + port))
                .toArray(String[]::new);
        Path log = directory.resolve("old.log");
        Process old = new ProcessBuilder(commandOf(GroupsProcess.class, arguments))
                .redirectError(log.toFile())
                .start();
        try (GroupsProcess second = new GroupsProcess(2, arguments);
                GroupsProcess third = new GroupsProcess(3, arguments)) {
            for (int round = 0; round < 2; round++) {
                leadInTurn(second, round);
                loadBoth(old, second, 4 * round);
                Thread.sleep(6_000);
                await("the groups to sleep", () -> second.node.status().asleep() == GroupsProcess.GROUPS);
                loadBoth(old, second, 4 * round + 2);
            }
            for (int group = 0; group < GroupsProcess.GROUPS; group++) {
                awaitEqualStates(second.replica(group));
            }
            assertThat(third.load()).containsOnly(9 * GroupsProcess.COMMANDS);
            assertThat(log).content().doesNotContain("invalid message");
        } finally {
            old.destroyForcibly().waitFor();
        }
    }

    /** Lets nodes 1 and 2 lead every other group. */
    private static void leadInTurn(GroupsProcess node, int round) {
        for (int group = 0; group < GroupsProcess.GROUPS; group++) {
            lead(node.replica(group), 1 + (group + round) % 2);
        }
    }

    private static void loadBoth(Process old, GroupsProcess beside, int loadsBefore) throws IOException {
        assertThat(submitAt(old, "load"))
                .isEqualTo(
                        "old " + Collections.nCopies(GroupsProcess.GROUPS, (loadsBefore + 1) * GroupsProcess.COMMANDS));
        assertThat(beside.load()).containsOnly((loadsBefore + 2) * GroupsProcess.COMMANDS);
    }

    @ParameterizedTest
    @CsvSource({"raft, grpc", "paxos, thrift"})
    void aReleasedReplicaAndANewOneReplaceEachOther(String engine, String transport) throws Exception {
        String[] two = argumentsOfTwo(engine, transport);
        ProcessBuilder released = new ProcessBuilder(commandOf(NotesProcess.class, two))
                .redirectError(directory.resolve("old.log").toFile());
        Process old = released.start();
        try {
            try (Replica lost = NotesProcess.start(2, new RecordedApplication.Notes(), two)) {
                assertThat(submitAt(old, "old1")).isEqualTo("old1;");
                join(lost.admin().demote(NodeId.of(2)));
            }
            DurableFiles.deleteTree(directory.resolve("node-2"));
            assertThat(submitAt(old, "old2")).isEqualTo("old1;old2;");

            try (Replica replica = NotesProcess.start(2, new RecordedApplication.Notes(), two)) {
                join(replica.admin().promote(NodeId.of(2)));
                join(replica.admin().demote(NodeId.of(1)));
                await("node 2 to lead", () -> replica.engine().status().leading());
                old.destroyForcibly().waitFor();
                DurableFiles.deleteTree(directory.resolve("node-1"));

                old = released.start();
                join(replica.admin().promote(NodeId.of(1)));
                assertThat(submitAt(old, "old3")).isEqualTo("old1;old2;old3;");
                awaitEqualStates(replica);
            }
        } finally {
            old.destroyForcibly().waitFor();
        }
    }

    /** Submits a note at a {@link NotesProcess}, and returns the result. */
    private static String submitAt(Process process, String note) throws IOException {
        process.outputWriter(UTF_8).append(note + "\n").flush();
        return process.inputReader(UTF_8)
                .lines()
                .filter(line -> line.startsWith("old"))
                .findFirst()
                .orElseThrow();
    }

    private String[] argumentsOfTwo(String engine, String transport) throws IOException {
        List<Integer> ports = UnusedPorts.find(2);
        return new String[] {
            directory.toString(), engine, transport, "127.0.0.1:" + ports.get(0), "127.0.0.1:" + ports.get(1)
        };
    }

    /** Runs a class of these tests on the jars of the last release. */
    private static List<String> commandOf(Class<?> main, String... arguments) throws Exception {
        Path old = Release.last().checkout();
        String classPath = String.join(
                File.pathSeparator,
                old + "/cli/target/quorate/lib/*",
                old + "/store-sqlite/target/classes",
                Path.of(DriverManager.getDriver("jdbc:sqlite:")
                                .getClass()
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI())
                        .toString(),
                NEW + "/it-tests/target/test-classes");
        List<String> command = OutsideProjects.java("-cp", classPath, main.getName());
        command.addAll(List.of(arguments));
        return command;
    }
}
