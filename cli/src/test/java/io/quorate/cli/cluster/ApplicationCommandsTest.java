package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.cli.Cli;
import io.quorate.cli.command.ExitCode;
import io.quorate.runtime.group.Group;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands, at one admin port of an application's group. */
@Tag("slow")
class ApplicationCommandsTest {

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

    @ParameterizedTest
    @CsvSource({"raft, paxos", "paxos, raft"})
    void growsChangesAndShrinksAGroup(String engine, String next) throws Exception {
        Replica first = app.start(1, 1, engine);
        Application.add(first, 5);
        app.start(2, 2, engine);
        app.done(1, "cluster add 2 --voter --address", app.address(2));
        Replica third = app.start(3, 3, engine);
        app.done(2, "cluster add 3 --address", app.address(3));
        app.done(2, "cluster promote 3");

        app.done(3, "cluster transfer-leader 2");
        assertThat(app.await(3, "cluster members --json", "\"leader\":2").exit())
                .isZero();
        app.await(1, "status", "healthy: 3 of 3");
        assertThat(app.done(1, "status --json").out()).contains(app.adminPort(1) + "/3");
        assertThat(app.done(1, "cluster explain").lines()).hasSize(3);
        app.await(3, "kv health", "healthy");

        app.done(1, "cluster snapshot --node 3");
        // The status is published just after the snapshot's outcome.
        TestNodes.await(() -> third.engine().status().snapshotPosition() > 0);
        assertThat(app.done(1, "cluster switch-engine", next).out())
                .contains("which is ignored; name " + next + " in the config")
                .doesNotContain("not confirmed", "consensus.engine");
        assertThat(third.engine().name()).isEqualTo(next);
        app.done(3, "cluster backup", folder.resolve("monday.backup").toString());
        assertThat(folder.resolve("monday.backup")).isNotEmptyFile();

        app.done(3, "cluster demote 1");
        app.done(3, "cluster remove 1");
        assertThat(third.admin().members().toCompletableFuture().join().voters())
                .containsOnly(NodeId.of(2), NodeId.of(3));
        assertThat(Application.add(third, 1)).endsWith("6");
    }

    @ParameterizedTest
    @CsvSource({"raft, 1", "paxos, 1", "raft, 2"})
    void removesTheNodeAtTheOnlyEndpoint(String engine, int leader) {
        List<Replica> replicas =
                Stream.of(1, 2, 3).map(node -> app.start(node, 3, engine)).toList();
        Application.add(replicas.get(0), 1);
        app.done(1, "cluster transfer-leader " + leader);

        assertThat(app.done(1, "cluster remove 1").out())
                .contains(app.address(2))
                .doesNotContain(app.address(1), "client address");
    }

    @Test
    void replacesAWipedNode() throws Exception {
        List<Replica> replicas =
                Stream.of(1, 2, 3).map(node -> app.start(node, 3, "raft")).toList();
        Application.add(replicas.get(2), 5);
        app.stop(3);
        Files.move(app.data(3), folder.resolve("lost"));

        CompletableFuture<Cli> replacing =
                CompletableFuture.supplyAsync(() -> app.done(1, "cluster replace 3"), task -> new Thread(task).start());
        app.await(2, "cluster members", "learner");
        Replica replaced = app.start(3, 3, "raft");

        assertThat(replacing.join().err() + replacing.join().out()).contains("was replaced, and is a voter");
        app.stop(1);
        assertThat(Application.add(replaced, 1)).endsWith("6");
    }

    @Test
    void waitsForALearnerThatIsStartingAndGoesOnWhenRepeated() throws Exception {
        Application.add(
                app.start(1, app.builder(1, 1, new Application.FedCounter()).admin(app.adminPort(1))), 5);
        Replica learner = app.start(2, app.builder(2, 2, new Application.FedCounter()));
        // As between the start of its group and that of its admin port.
        Group.of(learner).calls().setStarting(true);

        Cli failed = app.await(1, "cluster add 2 --voter --wait 1 --address", "the feed", app.address(2));

        assertThat(failed.err())
                .contains("has not fetched the feed in 1 s", "node 2 is starting", "repeat this command to go on")
                .doesNotContain("no admin port");
        app.stop(2);
        app.start(2, app.builder(2, 2, new Application.FedCounter()).admin(app.adminPort(2)));
        app.done(1, "cluster add 2 --voter --address", app.address(2));
    }

    @Test
    void namesMembersThatCannotBeAskedAndALostMajority() throws Exception {
        Replica first = app.start(1, 3, "raft");
        app.start(2, app.builder(2, 3));
        first.found();
        Application.add(first, 1);

        app.await(1, "cluster explain", "node 2 runs, but has no admin port open");
        app.await(1, "cluster explain", "node 3 does not answer node 1: no connection to " + app.address(3));
        Cli snapshots = app.at(1, "cluster snapshot");
        assertThat(snapshots.exit()).isEqualTo(ExitCode.FAILED);
        assertThat(snapshots.out()).contains("no admin port", "node 3 does not answer");

        app.stop(2);
        Cli refused = app.await(1, "cluster members --timeout 3", "no leader is known");
        assertThat(refused.exit()).isEqualTo(ExitCode.UNANSWERED);
    }

    @Test
    void foundsWithoutAMissingVoterOnRequest() throws Exception {
        Replica first = app.start(1, app.builder(1, 3).admin(app.adminPort(1)));
        app.start(2, app.builder(2, 3));

        assertThat(app.at(1, "cluster found --node 2").err()).contains("this is node 1");
        assertThat(first.history().id()).isEmpty();
        assertThat(app.done(1, "cluster found").out()).contains("node 1 may bootstrap");
        first.awaitLeader(Duration.ofMinutes(2));
        assertThat(app.done(1, "cluster found").out()).contains("nothing was changed");
    }

    @Test
    void foundsAGroupOfANodeWithoutAMissingVoterOnRequest() throws Exception {
        Replica first = app.startNode(1, 3).add(7, app.members(3), new Application.Counter());
        app.startNode(2, 3).add(7, app.members(3), new Application.Counter());
        app.await(1, "cluster explain", "waits for the nodes [3]");

        assertThat(app.done(1, "cluster found --group 7").out()).contains("node 1 may bootstrap");

        first.awaitLeader(Duration.ofMinutes(2));
        assertThat(app.done(1, "cluster found --group 7").out()).contains("nothing was changed");
    }

    @Test
    void refusesCommandsAboutKeys() {
        app.start(1, 1, "raft");
        for (String line : List.of("kv get a", "kv put a b", "kv list")) {
            Cli run = app.at(1, line);
            assertThat(run.exit()).as(line).isNotZero();
            assertThat(run.err()).as(line).contains("admin port of an application");
        }
    }

    @Test
    void choosesAGroupOfANode() throws Exception {
        List<ReplicaNode> nodes = List.of(app.startNode(1, 2), app.startNode(2, 2));
        assertThat(app.at(1, "cluster members").err()).contains("no open group");
        nodes.forEach(node -> node.add(7, app.members(2), new Application.Counter()));
        app.await(1, "status", "healthy");

        nodes.forEach(node -> node.add(9, app.members(2), new Application.Counter()));
        assertThat(app.at(1, "cluster members").err()).contains("groups 7, 9; choose one with --group");
        assertThat(app.at(1, "status").toString()).contains("groups 7, 9");
        assertThat(app.at(1, "cluster members --group 8").err()).contains("group 8 is not open");
        app.done(2, "cluster switch-engine paxos --group 9");
        assertThat(nodes.get(0).replica(9).orElseThrow().engine().name()).isEqualTo("paxos");
        assertThat(nodes.get(0).replica(7).orElseThrow().engine().name()).isEqualTo("raft");

        nodes.get(1).replica(7).orElseThrow().close();
        Application.add(nodes.get(1).open(7, new Application.Counter()), 1);
        app.done(1, "cluster snapshot --group 7");
        assertThat(app.at(1, "cluster replace 2 --group 7").err()).contains("needs a new ID");
    }
}
