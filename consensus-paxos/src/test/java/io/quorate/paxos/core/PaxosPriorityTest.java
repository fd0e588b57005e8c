package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N1;
import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.paxos.PaxosEngineProvider;
import io.quorate.paxos.PaxosWorld;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.PriorityQuery;
import io.quorate.paxos.core.PaxosMessage.PriorityReply;
import io.quorate.paxos.core.PaxosMessage.Probe;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.testkit.engine.EngineCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takeovers by nodes of a higher priority. */
class PaxosPriorityTest {

    private static final long B2 = Ballot.of(2, N2);

    /** Node 1 of three leads, with its barrier chosen and everybody in touch. */
    private static long lead(Bench bench) {
        long ballot = bench.lead();
        bench.sync();
        confirm(bench, ballot, 1);
        return ballot;
    }

    private static void confirm(Bench bench, long ballot, long slot) {
        List<Range> ranges = List.of(new Range(slot, slot));
        long seq = 0;
        for (Accept accept : bench.take(Accept.class)) {
            seq = Math.max(seq, accept.seq());
        }
        bench.receive(N2, new Accepted(ballot, seq, ranges, slot));
        bench.receive(N3, new Accepted(ballot, seq, ranges, slot));
    }

    private static List<NodeId> told(Bench bench) {
        List<NodeId> told = new ArrayList<>();
        for (Bench.Sent sent : bench.take()) {
            if (sent.message() instanceof LeadNow) {
                told.add(sent.to());
            }
        }
        return told;
    }

    @Test
    void aLeaderTransfersToTheHighestPriorityThatIsReady() {
        Bench bench = Bench.ofPriority(3, 50);
        long ballot = lead(bench);
        PriorityQuery query = new PriorityQuery(ballot, 50);
        assertThat(confirmAll(bench, ballot, 11)).containsExactly(query, query);
        bench.receive(N2, new PriorityReply(ballot, 60)).receive(N3, new PriorityReply(ballot, 80));
        bench.receive(N2, new PriorityReply(ballot, 70));
        assertThat(told(bench.tick(1))).containsExactly(N3);
    }

    @Test
    void aLeaderDoesNotSleepOnAChosenSuccessor() {
        Bench bench = Bench.ofPriority(3, 50);
        long ballot = lead(bench);
        do {
            bench.tick(1);
        } while (bench.core.quietTicks() == 0);
        assertThat(bench.receive(N3, new PriorityReply(ballot, 80)).core.quietTicks())
                .isZero();
    }

    @Test
    void openSlotsAreChosenFirstAndNoNewOnesBegin() {
        Bench bench = Bench.ofPriority(3, 50);
        long ballot = lead(bench);
        bench.propose(1, "open").tick(1);
        bench.receive(N3, new PriorityReply(ballot, 100)).tick(1);
        bench.propose(2, "waits");
        assertThat(told(bench)).isEmpty();
        bench.sync();
        bench.receive(N2, new Accepted(ballot, 2, List.of(new Range(2, 2)), 1)).tick(1);
        assertThat(told(bench)).contains(N3).doesNotContain(N2);
        assertThat(bench.assigned).containsOnlyKeys(1L);
        assertThat(bench.decided).containsEntry(2L, "open");
        bench.receive(N3, new Prepare(Ballot.after(ballot, N3), 1));
        assertThat(bench.refused).containsOnlyKeys(2L);
    }

    @Test
    void aHandoverThatComesToNothingEndsAndIsNotTriedAgainAtOnce() {
        Bench bench = Bench.ofPriority(3, 50);
        long ballot = lead(bench);
        bench.tick(1).receive(N3, new PriorityReply(ballot, 100)).tick(1).take();
        bench.propose(1, "waits");
        confirmAll(bench, ballot, 9);
        assertThat(bench.assigned).isEmpty();
        confirmAll(bench, ballot, 1);
        assertThat(bench.assigned).containsOnlyKeys(1L);
        assertThat(bench.refused).isEmpty();
        assertThat(confirmAll(bench, ballot, 180)).isEmpty();
        assertThat(confirmAll(bench, ballot, 20)).isNotEmpty();
    }

    /** So many ticks in which everybody answers. Gives what was asked meanwhile. */
    private static List<PriorityQuery> confirmAll(Bench bench, long ballot, int ticks) {
        List<PriorityQuery> asked = new ArrayList<>();
        for (int i = 0; i < ticks; i++) {
            bench.tick(1).sync();
            for (Bench.Sent sent : bench.take()) {
                if (sent.message() instanceof PriorityQuery query) {
                    asked.add(query);
                } else if (sent.message() instanceof Accept accept) {
                    List<Range> all = List.of(new Range(1, 100));
                    bench.receive(sent.to(), new Accepted(ballot, accept.seq(), all, 1));
                }
            }
        }
        return asked;
    }

    @Test
    void aReplyThatIsNoHigherOrNotForThisLeaderOrNotOfAVoterChangesNothing() {
        Bench bench = Bench.ofPriority(3, 50);
        long ballot = lead(bench);
        bench.tick(1);
        bench.receive(N2, new PriorityReply(ballot, 50)).receive(N3, new PriorityReply(B2, 100));
        bench.receive(NodeId.of(7), new PriorityReply(ballot, 100));
        assertThat(told(bench.tick(3))).isEmpty();
    }

    @Test
    void noNodeTakesOverWhileTheMembersChange() {
        Bench bench = Bench.ofPriority(3, 50);
        long ballot = lead(bench);
        bench.tick(1);
        bench.change(9, new MembershipChange(0, Bench.voters(1, 4))).sync();
        // Node 4 is a learner now, and does not answer: the change waits for it.
        bench.receive(N2, new Accepted(ballot, 2, List.of(new Range(2, 2)), 1));
        bench.receive(N2, new Promise(ballot, 3, 0, 2, 0, Bytes.EMPTY, List.of()))
                .sync();
        bench.receive(N2, new Accepted(ballot, 3, List.of(new Range(3, 3)), 3));
        assertThat(bench.core.leadership().orElseThrow().isComplete()).isTrue();
        assertThat(bench.core.leadership().orElseThrow().isFenced()).isFalse();
        bench.receive(N3, new PriorityReply(ballot, 100));
        assertThat(told(bench.tick(3))).isEmpty();
        assertThat(bench.refused).isEmpty();
    }

    @Test
    void anOperatorsTransferGoesBeforeTheLeadersOwn() {
        Bench bench = Bench.ofPriority(3, 50);
        long ballot = lead(bench);
        bench.tick(1).receive(N3, new PriorityReply(ballot, 100)).tick(1).take();
        bench.transfer(9, N2);
        assertThat(told(bench)).containsExactly(N2);
        assertThat(bench.refused).isEmpty();
    }

    @Test
    void leadershipThatWasGivenAwayOnRequestIsNotTakenBackSoon() {
        Bench bench = Bench.ofPriority(3, 50);
        lead(bench);
        bench.tick(1).transfer(9, N2).receive(N2, new Prepare(B2, 2)).sync();
        bench.receive(N2, new Accept(B2, 1, 0, 0, List.of())).sync().take();
        assertThat(bench.completed).contains(9L);
        assertThat(repliesOfPriority(bench)).isEmpty();
        follow(bench, 2, 5_980);
        assertThat(repliesOfPriority(bench)).isEmpty();
        follow(bench, 5_980, 6_002);
        assertThat(repliesOfPriority(bench)).containsExactly(new PriorityReply(B2, 50));
    }

    @Test
    void leadershipThatCameBackIsNotGivenAwayAnyMore() {
        Bench bench = Bench.ofPriority(3, 50);
        lead(bench);
        bench.tick(1).transfer(9, N2).receive(N2, new Prepare(B2, 2)).sync();
        bench.receive(N2, new Accept(B2, 1, 0, 0, List.of())).sync().take();
        bench.receive(N2, new LeadNow(B2, false)).sync();
        long own = Ballot.after(B2, N1);
        bench.receive(N2, new Promise(own, 2, 0, 1, 0, Bytes.EMPTY, List.of())).sync();
        assertThat(bench.core.leadership()).isPresent();
        long third = Ballot.after(own, N2);
        bench.receive(N2, new Accept(third, 1, 0, 0, List.of())).sync().take();
        bench.applied(bench.core.learner().decided()).receive(N2, new PriorityQuery(third, 49));
        assertThat(bench.take(PriorityReply.class)).containsExactly(new PriorityReply(third, 50));
    }

    /** The middle one of three priorities never led, and so gave nothing away. */
    @Test
    void priorityDoesNotUndoATransferThatWasRequestedUntilItIsOld() {
        Map<NodeId, Bench> nodes = new TreeMap<>();
        Map.of(N1, 100, N2, 75, N3, 50)
                .forEach((id, priority) ->
                        nodes.put(id, Bench.of(id, 3, Bench.config("majority").withPriority(priority))));
        assertThat(leadersWithin(nodes, 1_000)).endsWith(N1);
        nodes.get(N1).transfer(9, N3);
        assertThat(leadersWithin(nodes, 5_000)).containsExactly(N1, N3);
        assertThat(nodes.get(N1).completed).containsExactly(9L);
        assertThat(leadersWithin(nodes, 2_000)).startsWith(N3).endsWith(N1);
    }

    @Test
    void aNodeThatHandsOverAtItsShutdownTakesOverWhenItIsBack() {
        Map<NodeId, Bench> nodes = new TreeMap<>();
        for (NodeId id : List.of(N1, N2, N3)) {
            nodes.put(id, Bench.of(id, 3, Bench.config("majority").withPriority(id.equals(N1) ? 100 : 50)));
        }
        assertThat(leadersWithin(nodes, 1_000)).endsWith(N1);
        nodes.get(N1).transfer(9, N3);
        assertThat(leadersWithin(nodes, 100)).endsWith(N3);

        nodes.get(N1).crash(0);

        assertThat(leadersWithin(nodes, 100)).containsExactly(N3, N1);
    }

    /** Lets so many ticks pass in which all messages arrive; gives who led, one after the other. */
    private static List<NodeId> leadersWithin(Map<NodeId, Bench> nodes, int ticks) {
        List<NodeId> leaders = new ArrayList<>();
        for (int i = 0; i < ticks; i++) {
            for (Map.Entry<NodeId, Bench> node : nodes.entrySet()) {
                Bench bench = node.getValue().sync();
                bench.applied(bench.core.learner().decided());
                for (Bench.Sent sent : bench.take()) {
                    nodes.get(sent.to()).receive(node.getKey(), sent.message());
                }
                boolean leads = bench.tick(1)
                        .core
                        .leadership()
                        .filter(Leadership::isComplete)
                        .isPresent();
                if (leads && (leaders.isEmpty() || !leaders.contains(node.getKey()))) {
                    leaders.add(node.getKey());
                }
            }
        }
        return leaders;
    }

    /** Node 2 sends a heartbeat with each of these numbers, one each tick. */
    private static void follow(Bench bench, int first, int end) {
        for (int seq = first; seq < end; seq++) {
            bench.receive(N2, new Accept(B2, seq, 0, 0, List.of()))
                    .tick(1)
                    .sync()
                    .take();
        }
    }

    private static List<PriorityReply> repliesOfPriority(Bench bench) {
        return bench.applied(bench.core.learner().decided())
                .receive(N2, new PriorityQuery(B2, 49))
                .take(PriorityReply.class);
    }

    @Test
    void aLeaderOfTheHighestPriorityAsksNoOtherNode() {
        Bench bench = Bench.of(3);
        long ballot = lead(bench);
        bench.tick(1).receive(N3, new PriorityReply(ballot, 100)).take();
        assertThat(confirmAll(bench, ballot, 60)).isEmpty();
        assertThat(told(bench)).isEmpty();
    }

    @Test
    void onlyUpToDateNodesOfAHigherPriorityReply() {
        Bench bench = Bench.ofPriority(3, 50);
        bench.receive(N2, new Accept(B2, 1, 0, 0, List.of())).sync().take();
        bench.receive(N2, new PriorityQuery(B2, 49));
        assertThat(bench.take(PriorityReply.class)).containsExactly(new PriorityReply(B2, 50));
        bench.receive(N2, new PriorityQuery(B2, 50)).receive(N3, new PriorityQuery(B2, 49));
        bench.receive(N2, new PriorityQuery(Ballot.of(1, N2), 49));
        assertThat(bench.take(PriorityReply.class)).isEmpty();
        bench.receive(N2, new Accept(B2, 2, 0, 8, List.of()));
        assertThat(repliesOfPriority(bench)).as("it lacks what is just decided").isNotEmpty();
        for (int seq = 3; seq < 403; seq += 10) {
            follow(bench, seq, seq + 10);
            repliesOfPriority(bench);
        }
        assertThat(repliesOfPriority(bench)).as("it has lacked that for long").isEmpty();
    }

    @Test
    void priorityZeroVotesAndNeverLeads() {
        Bench bench = Bench.ofPriority(3, 0);
        assertThat(bench.tick(500).take(Probe.class)).isEmpty();
        assertThat(bench.core.explain()).contains("never");
        bench.receive(N2, new Prepare(B2, 1)).sync();
        assertThat(bench.take(Promise.class)).hasSize(1);
        bench.receive(N2, new Accept(B2, 1, 0, 0, List.of())).sync().take();
        bench.receive(N2, new LeadNow(B2, false)).sync();
        assertThat(bench.core.acceptor().promised()).isEqualTo(B2);
    }

    @Test
    void aTransferToANodeThatNeverLeadsIsRefusedAtOnceWithTheReason() {
        Bench bench = Bench.of(3);
        long ballot = lead(bench);
        bench.receive(N3, new Accepted(ballot, 99, List.of(), 1, 0, false, 0));
        bench.transfer(9, N3).propose(1, "a");
        assertThat(bench.refused.get(9L).message()).contains("node 3 has priority 0");
        assertThat(told(bench)).isEmpty();
        assertThat(bench.assigned).as("nobody waits").containsKey(1L);
    }

    @Test
    void aTransferEndsWhenItsTargetReportsThatItNeverLeads() {
        Bench bench = Bench.of(3);
        long ballot = lead(bench);
        bench.transfer(9, N3);
        assertThat(told(bench)).containsExactly(N3);
        bench.receive(N3, new Accepted(ballot, 99, List.of(), 1, 0, false, 0)).propose(1, "a");
        assertThat(bench.refused.get(9L).message()).contains("node 3 has priority 0");
        assertThat(bench.assigned).containsKey(1L);
    }

    @Test
    void aLeaderThatEndsTransfersToAVoterThatMayLead(@TempDir Path directory) {
        try (EngineCluster cluster =
                new EngineCluster(new PaxosWorld("memory"), directory, 3).engine("priority", "0")) {
            cluster.start(N1);
            cluster.start(N2);
            cluster.engine("priority", "100").start(N3);
            cluster.await("node 3 to lead", () -> leads(cluster, N3));
            cluster.proposeUntilDecided("a");
            // Node 3 can be elected before it has heard the priority of node 1.
            cluster.await("a transfer to node 1 to be refused", () -> refusesForPriority(cluster));
            cluster.kill(N1);
            cluster.start(N1);
            cluster.await(
                    "the leader to hand over",
                    () -> cluster.node(cluster.awaitLeader())
                            .engine()
                            .handOver()
                            .toCompletableFuture()
                            .join());
            assertThat(leads(cluster, N2)).isFalse();
        }
    }

    private static boolean refusesForPriority(EngineCluster cluster) {
        Throwable failure =
                catchThrowable(cluster.node(N3).engine().transferLeadership(N1).toCompletableFuture()::join);
        assertThat(failure).hasRootCauseInstanceOf(ConsensusException.class);
        return String.valueOf(failure.getMessage()).contains("priority 0");
    }

    private static boolean leads(EngineCluster cluster, NodeId id) {
        return cluster.node(id).engine().status().leading();
    }

    @Test
    void theLowerThePriorityTheLongerTheWait() {
        assertThat(ticksToProbe(1)).isGreaterThan(ticksToProbe(50));
        assertThat(ticksToProbe(50)).isGreaterThan(ticksToProbe(100));
    }

    private static int ticksToProbe(int priority) {
        Bench bench = Bench.ofPriority(3, priority);
        int ticks = 0;
        while (bench.take(Probe.class).isEmpty()) {
            bench.tick(1);
            ticks++;
        }
        return ticks;
    }

    @Test
    void aPriorityOutOfRangeIsRefusedByItsName() {
        PaxosEngineProvider provider = new PaxosEngineProvider();
        for (String wrong : List.of("-1", "101", "high")) {
            assertThatThrownBy(() -> Settings.of(provider, Map.of("priority", wrong)))
                    .isInstanceOf(ConsensusException.class)
                    .hasMessageContaining("priority");
        }
    }

    @Test
    void theNodeOfTheHighestPriorityTakesOverWhenItComes(@TempDir Path directory) {
        try (EngineCluster cluster = new EngineCluster(new PaxosWorld("wal"), directory, 3)) {
            cluster.engine("priority", "50");
            cluster.start(N1);
            cluster.start(N2);
            List<String> commands = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                commands.add("c" + i);
                cluster.proposeUntilDecided("c" + i);
            }
            cluster.engine("priority", "100").start(N3);
            cluster.await(
                    "node 3 to lead", () -> cluster.leader().filter(N3::equals).isPresent());
            cluster.proposeUntilDecided("end");
            commands.add("end");
            cluster.awaitSameCommands(commands);
        }
    }

    @Test
    void theOnlyVoterLeadsAtAHintWithoutWaitingForItsTimeout() {
        Bench bench = Bench.of(1);

        bench.core.onCampaign(0, bench);

        assertThat(bench.sync().core.leadership()).isPresent();
    }

    @Test
    void aPriorityOutOfRangeIsRefused() {
        assertThatThrownBy(() -> Bench.config("majority").withPriority(101))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
