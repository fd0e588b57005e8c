package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.NodeStatus;
import io.quorate.api.PeerLink;
import io.quorate.api.ProposalResult;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.Transport;
import io.quorate.runtime.group.RemovalWatch;
import io.quorate.support.ReservedGroups;
import io.quorate.transport.inmemory.InMemoryNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A removed replica says so, and its former peers leave it alone. */
@Tag("slow")
class RemovalTest {

    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId THREE = NodeId.of(3);

    @TempDir
    private Path folder;

    /** The newest transport of each replica, whose links are all that it calls. */
    private final Map<Integer, Transport> transports = new ConcurrentHashMap<>();

    private ReplicaGroup group(String engine, String transport) throws IOException {
        return new ReplicaGroup(
                folder,
                engine,
                transport,
                builder -> builder.transportFactory((provider, context) -> {
                    Transport created = provider.create(context);
                    transports.put(context.handshake().node().value(), created);
                    return created;
                }));
    }

    private static List<Integer> peersOf(List<PeerLink> links) {
        return links.stream().map(link -> link.peer().value()).toList();
    }

    private boolean calls(int caller, int called) {
        return peersOf(transports.get(caller).links()).contains(called);
    }

    private static boolean isRemoved(Replica replica) {
        return replica.concerns().stream().map(Concern::kind).anyMatch("removed"::equals);
    }

    private static void assertFails(CompletionStage<?> request, Class<?> error) {
        assertThatThrownBy(() -> join(request))
                .cause()
                .hasMessageContaining("was removed from")
                .isInstanceOfSatisfying(
                        ConsensusException.class, e -> assertThat(e.error()).isInstanceOf(error));
    }

    private static void assertRefuses(Replica replica) {
        await("the replica to learn of its removal", () -> isRemoved(replica));
        assertFails(replica.submit(Bytes.utf8("refused")), ConsensusError.Invalid.class);
        assertFails(replica.read(() -> 0), ConsensusError.Invalid.class);
        assertThat(join(replica.propose(Bytes.utf8("refused"))))
                .isInstanceOfSatisfying(
                        ProposalResult.Refused.class,
                        refused -> assertThat(refused.error().message()).contains("was removed"));
        assertThat(replica.writeProblem()).isPresent();
        assertThat(replica.failure()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "raft, thrift, follower", "raft, grpc, leader", "raft, inmemory, learner",
        "paxos, grpc, follower", "paxos, thrift, leader", "paxos, inmemory, learner"
    })
    void aRemovedReplicaRefusesRequestsUntilItIsAddedAgain(String engine, String transport, String role)
            throws Exception {
        try (ReplicaGroup group = group(engine, transport)) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            group.commandsAt(1);
            NodeCluster.lead(group.replica(1), role.equals("leader") ? 3 : 1);
            if (role.equals("learner")) {
                join(group.replica(1).admin().demote(THREE));
            }

            join(group.replica(3).admin().remove(THREE));

            assertRefuses(group.replica(3));
            join(group.at(1).submit("b"));
            await(() -> peersOf(group.replica(1).links()).equals(List.of(2)));

            join(group.replica(1).admin().add(group.members().get(2)));
            await(() -> !isRemoved(group.replica(3)));
            join(group.at(3).submit("c"));
            assertThat(group.commandsAt(3)).containsExactly("a", "b", "c");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aRemovedMemberIsNotCalledButLearnsOfItsRemovalWhenItStarts(String engine) throws Exception {
        try (ReplicaGroup group = group(engine, "thrift")) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            group.stop(3);
            join(group.replica(1).admin().remove(THREE));

            group.stop(2);
            group.start(2);
            join(group.at(2).submit("b"));
            await("no calls to node 3", () -> !calls(1, 3) && !calls(2, 3));
            assertThat(peersOf(group.replica(2).links())).containsExactly(1);

            group.start(3);
            assertRefuses(group.replica(3));
            assertThat(group.commandsAt(1)).containsExactly("a", "b");
        }
    }

    @Test
    void aCommandInFlightEndsWithAnUnknownOutcome() throws Exception {
        try (ReplicaGroup group = group("raft", "inmemory")) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            group.commandsAt(1);
            NodeCluster.lead(group.replica(1), 1);
            transports.get(3).unlisten(ReservedGroups.SUBMIT);
            CompletionStage<String> inFlight = group.at(3).submit("b");
            await(() -> group.commandsAt(1).contains("b"));

            join(group.replica(1).admin().remove(THREE));

            assertFails(inFlight, ConsensusError.LeadershipLost.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aNewMemberIsNotRemovedWhileItWaitsOrReplaysOldMemberships(String engine) throws Exception {
        try (LogLines log = new LogLines(RemovalWatch.class);
                ReplicaGroup group = group(engine, "inmemory")) {
            group.startListing(1, group.members().subList(0, 1));
            join(group.at(1).submit("a"));
            group.start(2, 3);
            CompletionStage<String> early = group.at(3).submit("b");
            join(group.replica(1).admin().add(group.members().get(1)));
            await(() -> !group.replica(3).concerns().isEmpty());

            join(group.replica(1).admin().add(group.members().get(2)));

            assertThat(join(early)).isEqualTo("2");
            assertThat(log.all()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aLaggingReplicaFollowsALeaderThatItKnowsAsRemoved(String engine) throws Exception {
        try (ReplicaGroup group = group(engine, "inmemory")) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            join(group.replica(1).admin().remove(THREE));
            join(group.replica(1).admin().demote(NodeId.of(2)));
            group.commandsAt(2);
            group.stop(2);
            join(group.replica(1).admin().add(group.members().get(2)));
            join(group.replica(1).admin().remove(ONE));
            group.stop(1);
            join(group.at(3).submit("b"));

            group.start(2);

            assertThat(group.commandsAt(2)).containsExactly("a", "b");
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, thrift, true", "raft, grpc, false", "paxos, thrift, true"})
    void aLaggingReplicaFollowsANewLeaderAtTheAddressOfAFormerMember(String engine, String transport, boolean listsIt)
            throws Exception {
        try (ReplicaGroup group = group(engine, transport)) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            join(group.replica(1).admin().demote(NodeId.of(2)));
            group.commandsAt(2);
            group.stop(2);
            join(group.replica(1).admin().remove(THREE));
            group.stop(3);
            Member four = Member.voter(NodeId.of(4), group.members().get(2).address());
            List<Member> listed =
                    List.of(group.members().get(0), group.members().get(1), four);
            group.startListing(4, listed);
            join(group.replica(1).admin().add(four));
            join(group.replica(4).admin().remove(ONE));
            group.stop(1);
            join(group.at(4).submit("b"));

            group.startListing(2, listsIt ? listed : group.members());

            assertThat(group.commandsAt(2)).containsExactly("a", "b");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aLaggingNodeFollowsANewLeaderAtTheAddressOfAFormerMember(String engine) throws Exception {
        try (NodeCluster cluster = new NodeCluster(folder, 3, "thrift", same -> same)) {
            cluster.add(7, engine, 1, 2, 3);
            join(cluster.submit(3, 7, "a"));
            join(cluster.replica(1, 7).admin().demote(NodeId.of(2)));
            cluster.commandsAt(2, 7);
            cluster.stop(2);
            join(cluster.replica(1, 7).admin().remove(THREE));
            cluster.stop(3);
            Member four = Member.voter(NodeId.of(4), cluster.members(3).get(0).address());
            List<Member> listed =
                    List.of(cluster.members(1).get(0), cluster.members(2).get(0), four);
            cluster.startListing(4, listed);
            cluster.node(4).join(7, cluster.members(1, 2), cluster.newJournal(4, 7), NodeCluster.PATIENCE);
            join(cluster.replica(1, 7).admin().add(four));
            join(cluster.replica(4, 7).admin().remove(ONE));
            cluster.stop(1);
            join(cluster.submit(4, 7, "b"));

            cluster.startListing(2, cluster.members(1, 2, 3));
            cluster.node(2).open(7, cluster.newJournal(2, 7));

            assertThat(cluster.commandsAt(2, 7)).containsExactly("a", "b");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aNodeThatHasMissedAMoveFollowsALeaderThatItDoesNotList(String engine) throws Exception {
        try (NodeCluster cluster = new NodeCluster(folder, 4, "thrift", node -> node.balanceLeaders(false))) {
            cluster.add(7, engine, 1, 2, 3);
            join(cluster.submit(3, 7, "a"));
            cluster.commandsAt(2, 7);
            cluster.stop(2);
            cluster.node(4).join(7, cluster.members(1, 2, 3), cluster.newJournal(4, 7), NodeCluster.PATIENCE);
            join(cluster.replica(1, 7).admin().add(cluster.members(4).get(0)));
            join(cluster.replica(1, 7).admin().remove(THREE));
            cluster.stop(3);
            NodeCluster.lead(cluster.replica(4, 7), 4);
            join(cluster.submit(4, 7, "b"));

            cluster.startListing(2, cluster.members(1, 2, 3));
            cluster.node(2).open(7, cluster.newJournal(2, 7));

            assertThat(cluster.commandsAt(2, 7)).containsExactly("a", "b");
        }
    }

    @Test
    void aReplicaThatIsCutOffCallsFormerMembersWithoutListingThem() throws Exception {
        try (ReplicaGroup group = group("raft", "inmemory")) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            join(group.replica(1).admin().remove(THREE));
            group.stop(3);
            await(() -> !calls(1, 3));

            group.stop(2);

            await("a call to node 3", () -> calls(1, 3));
            assertThat(peersOf(group.replica(1).links())).containsExactly(2);
        }
    }

    /** The nodes that stay do not list node 3, which they know only as a member of the group. */
    @ParameterizedTest
    @CsvSource({"raft, thrift", "paxos, grpc"})
    void aNodeRefusesRequestsForAGroupThatHasMovedAway(String engine, String transport) throws Exception {
        try (NodeCluster cluster = new NodeCluster(folder, 3, transport, same -> same)) {
            List<Member> staying = cluster.members(1, 2);
            for (int id = 1; id <= 2; id++) {
                cluster.stop(id);
                cluster.startListing(id, staying);
            }
            cluster.add(7, engine, 1, 2, 3);
            join(cluster.submit(3, 7, "a"));
            cluster.awaitSleep();
            ReplicaNode one = cluster.node(1);

            join(cluster.replica(1, 7).admin().remove(THREE));

            assertRefuses(cluster.replica(3, 7));
            await(() -> peersOf(one.links()).equals(List.of(2)));
            assertThat(peersOf(cluster.replica(1, 7).links())).containsExactly(2);

            cluster.replica(3, 7).close();
            assertRefuses(cluster.node(3).open(7, cluster.newJournal(3, 7)));

            join(cluster.replica(1, 7).admin().add(cluster.members(3).get(0)));
            await(() -> !isRemoved(cluster.replica(3, 7)));
            join(cluster.submit(3, 7, "b"));
            assertThat(cluster.commandsAt(3, 7)).containsExactly("a", "b");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aLearnerThatFellAsleepWithoutItsLeaderLearnsOfItsRemoval(String engine) throws Exception {
        try (NodeCluster cluster = new NodeCluster(folder, 3, "inmemory", same -> same)) {
            cluster.add(7, engine, 1, 2, 3);
            join(cluster.replica(1, 7).admin().demote(THREE));
            cluster.commandsAt(3, 7);
            cluster.awaitSleep();
            String host = HostPort.parse(cluster.members(3).get(0).address()).host();
            InMemoryNetwork network = InMemoryNetwork.named(host);
            network.isolate(THREE, List.of(ONE, NodeId.of(2)));
            join(cluster.replica(1, 7).admin().remove(THREE));

            await("node 3 to report that its group sleeps without a leader", () -> {
                NodeStatus status = cluster.node(3).status();
                return status.asleep() == 1 && status.leaderless() == 1;
            });
            network.heal();

            assertRefuses(cluster.replica(3, 7));
        }
    }
}
