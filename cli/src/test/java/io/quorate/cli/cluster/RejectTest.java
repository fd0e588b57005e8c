package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.cli.Cli;
import io.quorate.cli.command.ExitCode;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands, while an application's group waits for a stopped member at a failed command. */
@Tag("slow")
class RejectTest {

    @TempDir
    private Path folder;

    private Application app;

    @BeforeEach
    void create() throws IOException {
        app = new Application(folder);
    }

    @AfterEach
    void stop() {
        app.close();
    }

    /** Stops node 3, and returns the position of a command that fails at the other two. */
    private long failWithoutThird(List<Replica> replicas) throws Exception {
        Application.add(replicas.get(2), 5);
        // One transfer gives up after an election timeout.
        TestNodes.await(() -> replicas.get(0)
                .admin()
                .transferLeadership(NodeId.of(2))
                .handle((done, failure) -> failure == null)
                .toCompletableFuture()
                .join());
        app.stop(3);
        Replica first = replicas.get(0);
        first.submit(Bytes.utf8(Integer.toString(Application.Counter.FAILING)));
        for (Replica replica : replicas.subList(0, 2)) {
            while (!replica.admin().failedCommands().awaited().equals(List.of(NodeId.of(3)))) {
                Thread.sleep(10);
            }
        }
        return first.admin().failedCommands().pending().orElseThrow().position();
    }

    @Test
    void rejectsOnlyTheRightPositionAndOnlyWithConsent() throws Exception {
        List<Replica> replicas =
                Stream.of(1, 2, 3).map(node -> app.start(node, 3, "raft")).toList();
        long position = failWithoutThird(replicas);
        String reject = "cluster reject " + position;

        Cli status = app.await(1, "cluster status", "waiting: 2 of 3 nodes");
        assertThat(status.out()).contains("quorate " + reject + " --endpoints " + app.adminPort(1));
        assertThat(status.exit()).isEqualTo(ExitCode.FAILED);
        assertThat(status.out()).startsWith("waiting: 2 of 3 nodes").doesNotContain("salvage");
        assertThat(app.at(1, "cluster status --json").out())
                .contains("\"health\":\"unhealthy\"", "\"kind\":\"command-failed\"", "\"waitingPosition\":" + position);

        Cli other = app.at(1, "cluster reject " + (position + 1), "--yes");
        assertThat(other.exit()).isEqualTo(ExitCode.FAILED);
        assertThat(other.err()).contains("waits at position " + position + "; nothing was changed");
        Cli unconfirmed = app.at(1, reject);
        assertThat(unconfirmed.exit()).isEqualTo(ExitCode.USAGE);
        assertThat(unconfirmed.err())
                .containsPattern("failed at node [12] with java.lang.AssertionError: planted")
                .contains("succeeded at node 3", "add --yes");
        assertThat(replicas.get(1).admin().failedCommands().pending()).isPresent();

        assertThat(app.done(1, reject, "--yes", "--json").out()).contains("\"wasRejected\":false,\"awaited\":[3]");

        assertThat(Application.add(replicas.get(0), 1)).endsWith("6");
        assertThat(app.await(1, reject, "rejected already").exit()).isZero();
    }

    @Test
    void removingTheStoppedMemberEndsTheWait() throws Exception {
        List<Replica> replicas =
                Stream.of(1, 2, 3).map(node -> app.start(node, 3, "paxos")).toList();
        failWithoutThird(replicas);

        app.done(1, "cluster remove 3");

        assertThat(Application.add(replicas.get(0), 1)).endsWith("6");
        assertThat(app.await(1, "cluster status --json", "\"health\":\"healthy\"")
                        .out())
                .contains("\"kind\":\"command-rejected\"");
    }

    @Test
    void rejectsInOneGroupOfANode() throws Exception {
        List<ReplicaNode> nodes =
                Stream.of(1, 2, 3).map(node -> app.startNode(node, 3)).toList();
        nodes.forEach(node -> node.add(9, app.members(3), new Application.Counter()));
        List<Replica> replicas = nodes.stream()
                .map(node -> node.add(7, app.members(3), new Application.Counter()))
                .toList();
        String reject = "cluster reject " + failWithoutThird(replicas);

        app.await(1, "status --group 7", reject + " --endpoints " + app.adminPort(1) + " --group 7");
        assertThat(app.at(1, reject, "--yes").err()).contains("choose one with --group");
        assertThat(app.at(1, reject, "--yes", "--group", "9").exit()).isEqualTo(ExitCode.FAILED);
        app.done(1, reject, "--yes", "--group", "7");

        assertThat(Application.add(replicas.get(0), 1)).endsWith("6");
    }
}
