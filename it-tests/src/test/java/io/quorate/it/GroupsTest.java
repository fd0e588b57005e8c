package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.cli.local.Folders;
import io.quorate.it.ReplicaGroup.Journal;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.SwitchableEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Adding, removing, reopening and moving the groups of a {@link ReplicaNode}. */
@Tag("slow")
class GroupsTest {
    @TempDir
    Path folder;

    private NodeCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    private void create(int nodes) throws IOException {
        cluster = new NodeCluster(folder, nodes, "inmemory", builder -> builder.balanceLeaders(false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void groupsWithDifferentMembersKeepEachOthersConnections(String transport) throws IOException {
        cluster = new NodeCluster(folder, 4, transport, builder -> builder);
        cluster.add(0, "raft", 1, 2, 3);
        join(cluster.submit(1, 0, "a"));
        cluster.add(1, "paxos", 1, 2, 4);
        join(cluster.submit(4, 1, "b"));

        cluster.stop(1);
        join(cluster.submit(3, 0, "c"));
        join(cluster.submit(4, 1, "d"));

        assertThat(cluster.commandsAt(2, 0)).containsExactly("a", "c");
        assertThat(cluster.commandsAt(2, 1)).containsExactly("b", "d");
        assertThat(cluster.replica(2, 1).links())
                .extracting(PeerLink::peer)
                .containsExactly(NodeId.of(1), NodeId.of(4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos", "mock"})
    void theNumberOfARemovedGroupStartsEmpty(String engine) throws IOException {
        create(3);
        cluster.add(5, engine, 1, 2, 3);
        IntStream.range(0, 42)
                .mapToObj(i -> cluster.submit(1, 5, "old"))
                .toList()
                .forEach(NodeCluster::join);
        if (!engine.equals("mock")) {
            join(cluster.replica(1, 5).engine().snapshot());
        }
        IntStream.of(1, 2, 3).forEach(id -> cluster.node(id).destroy(5));
        cluster.stop(2);

        assertThat(cluster.start(2).groups()).isEmpty();
        assertThat(IntStream.of(4, 5, 6).filter(cluster.node(2)::hasHosted)).containsExactly(5);
        assertThatThrownBy(() -> cluster.add(5, engine, 2)).hasMessageContaining("call destroy first");
        cluster.node(2).destroy(5);
        cluster.add(5, engine, 1, 2, 3);

        assertThat(join(cluster.submit(2, 5, "new"))).isEqualTo("1");
        assertThat(cluster.commandsAt(cluster.leader(5), 5)).containsExactly("new");
    }

    @Test
    void aNodeIsAwaitedUntilItClosesAndNotItsGroups() throws Exception {
        create(1);
        cluster.add(5, "raft", 1);
        ReplicaNode node = cluster.node(1);
        cluster.replica(1, 5).close();
        Thread.currentThread().interrupt();
        assertThatThrownBy(node::awaitStop).as("it waits").isInstanceOf(InterruptedException.class);

        node.close();
        node.awaitStop();
    }

    @Test
    void aNodeThatMissedTheRemovalDoesNotBringTheOldGroupBack() throws IOException {
        create(3);
        cluster.add(5, "raft", 1, 2, 3);
        join(cluster.submit(3, 5, "old"));
        assertThat(cluster.commandsAt(1, 5)).isEqualTo(cluster.commandsAt(2, 5));
        for (int id = 1; id <= 2; id++) {
            cluster.node(id).destroy(5);
        }
        for (int id = 1; id <= 2; id++) {
            cluster.node(id).add(5, cluster.members(1, 2, 3), cluster.newJournal(id, 5));
        }

        assertThat(awaitConcern(1, 5)).contains("waits for the nodes [3]");
        cluster.replica(1, 5).found();
        assertThat(join(cluster.submit(1, 5, "new"))).isEqualTo("1");

        cluster.node(3).destroy(5);
        cluster.node(3).add(5, cluster.members(1, 2, 3), cluster.newJournal(3, 5));
        assertThat(cluster.commandsAt(3, 5)).containsExactly("new");
    }

    @Test
    void aFounderThatHasMissedSeveralLivesEntersThePresentOne() throws IOException {
        create(3);
        for (int life = 1; life <= 3; life++) {
            for (int id = 1; id <= 2; id++) {
                cluster.node(id).destroy(5);
                cluster.node(id).add(5, cluster.members(1, 2, 3), cluster.newJournal(id, 5));
            }
        }
        cluster.replica(1, 5).found();
        join(cluster.submit(1, 5, "new"));

        cluster.node(3).add(5, cluster.members(1, 2, 3), cluster.newJournal(3, 5));

        assertThat(cluster.commandsAt(3, 5)).containsExactly("new");
    }

    /** Waits until a replica has a concern. It must not have a leader by then. */
    private String awaitConcern(int id, int group) {
        Replica replica = cluster.replica(id, group);
        await("a concern", () -> !replica.concerns().isEmpty());
        assertThat(replica.engine().status().leader()).isEmpty();
        return replica.concerns().get(0).message();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aGroupBeginsWhenItsLastVoterAddsIt(String engine) throws IOException {
        create(3);
        for (int id = 1; id <= 2; id++) {
            cluster.node(id).add(5, cluster.members(1, 2, 3), cluster.newJournal(id, 5), engine, Map.of());
        }
        CompletionStage<String> early = cluster.submit(1, 5, "a");
        assertThat(awaitConcern(1, 5)).contains("waits for the nodes [3]", "Replica.found");

        cluster.node(3).add(5, cluster.members(1, 2, 3), new Journal(), engine, Map.of());

        assertThat(join(early)).isEqualTo("1");
        assertThat(cluster.replica(1, 5).concerns()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aGroupThatHasLeftAllItsFoundersIsNotAddedAgain(String engine) throws IOException {
        create(2);
        cluster.add(7, engine, 1);
        join(cluster.submit(1, 7, "a"));
        move(1, 2);
        cluster.stop(1);
        cluster.start(1);

        assertThatThrownBy(() -> cluster.add(7, engine, 1)).hasMessageContaining("would bootstrap a second one");
        assertThat(cluster.node(1).groups()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aWipedNodeDoesNotBeginAGroupOfItsOwnBesideThePeerThatKnowsIt(String engine) throws IOException {
        create(2);
        cluster.add(7, engine, 1);
        join(cluster.submit(1, 7, "a"));
        move(1, 2);
        cluster.stop(1);
        Folders.remove(cluster.folder(1));
        cluster.start(1);

        assertThatThrownBy(() -> {
                    cluster.node(1).add(7, cluster.members(1), cluster.newJournal(1, 7), engine, Map.of());
                    join(cluster.submit(1, 7, "b"));
                })
                .hasMessageContaining("lost");
        assertThat(cluster.commandsAt(2, 7)).containsExactly("a");
    }

    @Test
    void aVoterIsNotRemovedWhetherItsReplicaIsOpenOrClosed() throws IOException {
        create(3);
        cluster.add(7, "raft", 1, 2, 3);
        join(cluster.submit(3, 7, "a"));

        assertThatThrownBy(() -> cluster.node(3).remove(7)).hasMessageContaining("is a voter of group 7");
        assertThat(cluster.commandsAt(3, 7)).containsExactly("a");
        cluster.replica(3, 7).close();
        assertThatThrownBy(() -> cluster.node(3).remove(7)).hasMessageContaining("is a voter of group 7");
        assertThat(cluster.node(3).groups()).containsExactly(7);
    }

    @Test
    void groupsReopenWithTheirEnginesAfterARestartOfAllNodes() throws IOException {
        create(3);
        List<String> engines = List.of("raft", "paxos", "raft", "paxos");
        for (int group = 0; group < engines.size(); group++) {
            cluster.add(group, engines.get(group), 1, 2, 3);
        }
        IntStream.range(0, 4).forEach(group -> join(cluster.submit(1, group, "before " + group)));
        join(((SwitchableEngine) cluster.replica(cluster.leader(2), 2).engine())
                .changeEngine(EngineChange.to("paxos")));
        join(cluster.submit(2, 2, "changed"));
        join(cluster.replica(1, 3).engine().snapshot());

        IntStream.of(1, 2, 3).forEach(cluster::stop);
        IntStream.of(1, 2, 3).forEach(cluster::reopen);

        assertThat(cluster.node(1).groups()).containsExactly(0, 1, 2, 3);
        assertThat(cluster.commandsAt(3, 2)).containsExactly("before 2", "changed");
        IntStream.of(0, 1, 3)
                .forEach(group -> assertThat(cluster.commandsAt(1, group)).containsExactly("before " + group));
        assertThat(IntStream.range(0, 4)
                        .mapToObj(group ->
                                cluster.replica(3, group).engine().status().engine()))
                .containsExactly("raft", "paxos", "paxos", "paxos");
    }

    @Test
    void closingAReplicaKeepsItsDataAndTheOtherGroups() throws IOException {
        create(1);
        cluster.add(0, "raft", 1);
        cluster.add(ReplicaNode.GROUP_MAX, "paxos", 1);
        join(cluster.submit(1, 0, "a"));

        cluster.replica(1, 0).close();

        assertThat(cluster.node(1).replica(0)).isEmpty();
        assertThat(join(cluster.submit(1, ReplicaNode.GROUP_MAX, "b"))).isEqualTo("1");
        cluster.add(0, "raft", 1);
        assertThat(cluster.commandsAt(1, 0)).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aReplicaMovesToAnotherNodeAndBack(String engine) throws IOException {
        create(4);
        for (int id = 1; id <= 3; id++) {
            cluster.node(id)
                    .add(
                            7,
                            cluster.members(1, 2, 3),
                            cluster.newJournal(id, 7),
                            engine,
                            Map.of(engine.equals("raft") ? "kept_entries" : "kept_slots", "0"));
        }
        join(cluster.submit(1, 7, "a"));
        int from = cluster.leader(7) % 3 + 1;
        join(cluster.replica(cluster.leader(7), 7).engine().snapshot());

        move(from, 4);
        join(cluster.submit(4, 7, "b"));
        join(cluster.replica(cluster.leader(7), 7).engine().snapshot());
        move(4, from);
        join(cluster.submit(from, 7, "c"));

        assertThat(cluster.commandsAt(from, 7)).containsExactly("a", "b", "c");
        assertThat(cluster.node(4).groups()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void eachStepOfAMoveCanBeRepeatedAfterARestart(String engine) throws IOException {
        create(3);
        cluster.add(7, engine, 1, 2);
        join(cluster.submit(1, 7, "a"));
        List<Member> before = cluster.members(1, 2);
        // The leader has added the learner, whose node has not stored the group.
        cluster.node(3).join(7, before, new Journal(), NodeCluster.PATIENCE);
        cluster.node(3).remove(7);
        cluster.node(3).join(7, before, new Journal(), NodeCluster.PATIENCE);
        MembershipChange swap = new MembershipChange(versionAt(3), cluster.members(2, 3));
        for (int attempt = 0; attempt < 2; attempt++) {
            cluster.stop(3);
            cluster.reopen(3);
            Journal state = cluster.newJournal(3, 7);
            Replica joined = cluster.node(3).join(7, before, state, NodeCluster.PATIENCE);
            assertThat(cluster.node(3).join(7, cluster.members(1), state, NodeCluster.PATIENCE))
                    .isSameAs(joined);
            cluster.node(3).changeMembers(7, swap, NodeCluster.PATIENCE);
            cluster.stop(1);
            cluster.reopen(1);
            cluster.node(1).remove(7);
        }
        join(cluster.submit(3, 7, "b"));
        assertThat(cluster.commandsAt(3, 7)).containsExactly("a", "b");
        assertThat(cluster.replica(3, 7).engine().status().membership().members())
                .isEqualTo(swap.members());
        Journal used = new Journal();
        used.skipTo(9);
        assertThatThrownBy(() -> cluster.node(3).join(7, before, used, NodeCluster.PATIENCE))
                .hasMessageContaining("open with another state machine");
    }

    @Test
    void aNodeJoinsAfterAChangeOfEngine() throws IOException {
        create(4);
        cluster.add(7, "raft", 1, 2, 3);
        join(cluster.submit(1, 7, "a"));
        join(((SwitchableEngine) cluster.replica(cluster.leader(7), 7).engine())
                .changeEngine(EngineChange.to("paxos")));
        join(cluster.submit(1, 7, "b"));

        move(cluster.leader(7) % 3 + 1, 4);

        assertThat(cluster.commandsAt(4, 7)).containsExactly("a", "b");
        assertThat(cluster.replica(4, 7).engine().status().engine()).isEqualTo("paxos");
    }

    private void move(int from, int to) {
        List<Member> members = new ArrayList<>(cluster.replica(cluster.leader(7), 7)
                .engine()
                .status()
                .membership()
                .members());
        cluster.node(to).join(7, members, cluster.newJournal(to, 7), NodeCluster.PATIENCE);
        members.addAll(cluster.members(to));
        members.removeAll(cluster.members(from));
        cluster.node(to).changeMembers(7, new MembershipChange(versionAt(to), members), NodeCluster.PATIENCE);
        cluster.node(from).remove(7);
    }

    private long versionAt(int id) {
        return cluster.replica(id, 7).engine().status().membership().version();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void anyMemberChangesTheMembers(String engine) throws IOException {
        create(4);
        cluster.add(7, engine, 1, 2, 3);
        int leader = cluster.leader(7);
        int follower = leader % 3 + 1;
        int last = follower % 3 + 1;
        MembershipChange withoutLeader = new MembershipChange(versionAt(follower), cluster.members(follower, last));

        cluster.node(leader).changeMembers(7, withoutLeader, NodeCluster.PATIENCE);
        cluster.node(follower).changeMembers(7, withoutLeader, NodeCluster.PATIENCE);

        assertThatThrownBy(() -> cluster.node(follower)
                        .changeMembers(
                                7,
                                new MembershipChange(withoutLeader.expectedVersion(), cluster.members(last)),
                                NodeCluster.PATIENCE))
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        e -> assertThat(e.error()).isInstanceOf(ConsensusError.StaleMembership.class));
        assertThat(cluster.commandsAt(follower, 7)).isEmpty();
        assertThatThrownBy(() -> cluster.node(follower)
                        .changeMembers(
                                7,
                                new MembershipChange(versionAt(follower), cluster.members(follower, last, 4)),
                                NodeCluster.PATIENCE))
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        e -> assertThat(e.error()).isInstanceOf(ConsensusError.Invalid.class));
        cluster.node(follower)
                .changeMembers(
                        7, new MembershipChange(versionAt(follower), cluster.members(last)), NodeCluster.PATIENCE);
        assertThat(join(cluster.submit(last, 7, "alone"))).isEqualTo("1");
    }

    @Test
    void aReplicaThatHasLeftJoinsAgainWithItsData() throws IOException {
        create(3);
        cluster.add(7, "raft", 1, 2, 3);
        join(cluster.submit(3, 7, "a"));
        cluster.node(1)
                .changeMembers(7, new MembershipChange(versionAt(1), cluster.members(1, 2)), NodeCluster.PATIENCE);
        cluster.replica(3, 7).close();
        join(cluster.submit(1, 7, "b"));

        cluster.node(3).join(7, cluster.members(1, 2), cluster.newJournal(3, 7), NodeCluster.PATIENCE);

        assertThat(cluster.commandsAt(3, 7)).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aGroupThatHasMovedRestartsWithoutItsFormerMembers(String engine) throws IOException {
        create(2);
        cluster.add(7, engine, 1);
        join(cluster.submit(1, 7, "a"));
        move(1, 2);

        cluster.stop(2);
        cluster.reopen(2);

        assertThat(cluster.commandsAt(2, 7)).containsExactly("a");
    }

    @Test
    void aVoterThatHasDeletedItsReplicaCannotJoin() throws IOException {
        create(3);
        cluster.add(7, "raft", 1, 2, 3);
        join(cluster.submit(3, 7, "a"));
        cluster.node(3).destroy(7);

        assertThatThrownBy(() -> cluster.node(3).join(7, cluster.members(1, 2), new Journal(), NodeCluster.PATIENCE))
                .hasMessageContaining("remove it from the members first");
        assertThat(cluster.node(3).groups()).isEmpty();
    }

    @Test
    void wrongCallsAreRefusedAndChangeNothing() throws IOException {
        create(2);
        cluster.add(1, "raft", 1);
        cluster.add(2, "raft", 1);
        cluster.replica(1, 2).close();
        ReplicaNode node = cluster.node(1);
        Journal used = new Journal();
        used.skipTo(9);
        List<Member> own = cluster.members(1);
        List<Member> misplaced = List.of(own.get(0), Member.voter(NodeId.of(2), "elsewhere:1"));

        Map<String, Runnable> calls = Map.of(
                "from 0 to 65535",
                () -> node.add(-1, own, new Journal()),
                "is open",
                () -> node.add(1, own, new Journal()),
                "began with other members",
                () -> node.add(2, cluster.members(1, 2), new Journal()),
                "does not store group 3",
                () -> node.open(3, new Journal()),
                "no engine 'zab'",
                () -> node.add(3, own, new Journal(), "zab", Map.of()),
                "kept_entrys",
                () -> node.add(3, own, new Journal(), "raft", Map.of("kept_entrys", "1")),
                "an empty one of its own",
                () -> node.add(3, own, used),
                "names the same node",
                () -> node.add(3, misplaced, new Journal()),
                "member",
                () -> node.add(3, cluster.members(2), new Journal()));

        calls.forEach((text, call) -> assertThatThrownBy(call::run)
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        e -> assertThat(e.error()).isInstanceOf(ConsensusError.Invalid.class)));
        assertThatThrownBy(() -> node.join(3, cluster.members(2), new Journal(), Duration.ofMillis(200)))
                .hasStackTraceContaining("no leader of group 3");
        assertThat(node.groups()).containsExactly(1, 2);
    }

    @Test
    void aNodeAndASingleReplicaRefuseEachOthersFolder() throws IOException {
        create(2);
        cluster.stop(1);
        cluster.stop(2);
        Function<Path, Replica> single = path -> Replica.builder(NodeId.of(1), cluster.members(1), path, new Journal())
                .engine("raft")
                .transport("inmemory")
                .start();
        single.apply(folder.resolve("single")).close();

        assertThatThrownBy(() -> single.apply(cluster.folder(1))).hasMessageContaining("many-groups");
        assertThatThrownBy(() -> ReplicaNode.builder(NodeId.of(1), cluster.members(1), folder.resolve("single"))
                        .transport("inmemory")
                        .start())
                .hasMessageContaining("raft");
    }
}
