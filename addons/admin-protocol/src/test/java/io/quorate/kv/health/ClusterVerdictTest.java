package io.quorate.kv.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.health.ClusterVerdict.State;
import io.quorate.kv.health.NodeVerdict.Condition;
import io.quorate.kv.v1.FailedCommandStatus;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ClusterVerdictTest {

    private static final long HOUR = 3_600_000;

    private static FakeCluster three() {
        return new FakeCluster(3, 0);
    }

    @Test
    void clusterOfWhichAllNodesAreUpIsHealthy() {
        assertThat(three().text()).isEqualTo("healthy: 3 of 3 nodes");
        assertThat(three().verdict().bearableLosses()).hasValue(1);
        assertThat(new FakeCluster(2, 0).text()).isEqualTo("healthy: 2 of 2 nodes; one more loss stops it");
    }

    private static StatusReply.Builder concerned(StatusReply.Builder reply) {
        reply.addConcernsBuilder()
                .setKind("late")
                .setProblem("it is late")
                .setRemedy("hurry")
                .setCommand("quorate cluster hurry");
        return reply;
    }

    @Test
    void concernOfAnyMemberDegradesAClusterThatStillServes() {
        FakeCluster cluster = new FakeCluster(3, 1).with(4, ClusterVerdictTest::concerned);
        assertThat(cluster.text()).isEqualTo("degraded: 4 of 4 nodes; it is late; the cluster survives 1 more loss");
        assertThat(cluster.verdict().state().serves()).isTrue();
    }

    @Test
    void groupServesNothingWhileItsLeaderWaitsAtAFailedCommand() {
        FailedCommandStatus waiting =
                FailedCommandStatus.newBuilder().setWaitingPosition(101).build();
        FakeCluster cluster = three().with(1, reply -> reply.setFailedCommands(waiting));
        assertThat(cluster.text()).startsWith("waiting: 3 of 3 nodes");
        assertThat(cluster.verdict().state().serves()).isFalse();
        assertThat(three().with(2, reply -> reply.setFailedCommands(waiting))
                        .verdict()
                        .state()
                        .serves())
                .isTrue();
    }

    private static FakeCluster withoutLinkFrom2To3(long lostMillis) {
        return three().withAll(reply -> reply.setUptimeMillis(HOUR)).with(2, reply -> {
            reply.getLinksBuilder(1).setConnected(false).setLostMillis(lostMillis);
            return reply;
        });
    }

    @Test
    void linkBetweenFollowersThatStaysDownIsAConcern() {
        assertThat(withoutLinkFrom2To3(HOUR).text())
                .startsWith("degraded: 3 of 3 nodes; node 2 has no connection to node 3");
        assertThat(withoutLinkFrom2To3(1_000).verdict().concerns()).isEmpty();
        assertThat(withoutLinkFrom2To3(HOUR)
                        .with(3, restarted -> restarted.setUptimeMillis(1_000))
                        .verdict()
                        .concerns())
                .isEmpty();
        assertThat(withoutLinkFrom2To3(HOUR).lost(3, HOUR).verdict().concerns()).isEmpty();
    }

    @Test
    void concernOfSeveralMembersIsListedOnce() {
        assertThat(three().withAll(ClusterVerdictTest::concerned).verdict().concerns())
                .extracting(concern -> concern.advice(command -> command + " --dir d"))
                .containsExactly("hurry: quorate cluster hurry --dir d");
    }

    @Test
    void concernDegradesAStandaloneNode() {
        FakeCluster alone =
                new FakeCluster(1, 0).with(1, reply -> concerned(reply).setMode("standalone"));
        assertThat(alone.text()).isEqualTo("degraded: 1 of 1 node; it is late");
    }

    @Test
    void remedyWithoutACommandGetsNoOptions() {
        assertThat(new Concern("k", "p", "look", "").advice(command -> command + " --dir d"))
                .isEqualTo("look");
    }

    @Test
    void nodeThatIsDownIsNamedWithTheTimeOfItsLoss() {
        assertThat(three().lost(3, HOUR).text())
                .isEqualTo("degraded: 2 of 3 nodes; node 3 is down since 11:00; one more loss stops" + " it");
        assertThat(new FakeCluster(5, 0).lost(4, HOUR).text())
                .isEqualTo("degraded: 4 of 5 nodes; node 4 is down since 11:00; the cluster survives 1 more loss");
    }

    @Test
    void newLeaderDoesNotPretendToKnowTheLostOne() {
        ClusterVerdict verdict = three().lost(1, HOUR).ledBy(2).verdict();
        assertThat(verdict.state()).isEqualTo(State.DEGRADED);
        assertThat(verdict.leader()).isEqualTo(2);
        NodeVerdict lost = verdict.nodes().get(0);
        assertThat(lost.condition()).isEqualTo(Condition.DOWN);
        assertThat(lost.since()).contains(FakeCluster.NOW.minusMillis(HOUR));
        assertThat(lost.lag()).isEmpty();
        assertThat(verdict.nodes().get(2).lag()).hasValue(0);
    }

    @Test
    void lostFollowerIsAsFarBehindAsTheLeaderKnows() {
        ClusterVerdict verdict =
                three().lost(3, HOUR).with(1, leader -> leader.setDecided(150)).verdict();
        assertThat(verdict.nodes().get(2).lag()).hasValue(50);
    }

    @Test
    void withoutAQuorumNothingIsServed() {
        FakeCluster cluster = three().lost(1, HOUR).lost(2, 60_000);
        assertThat(cluster.with(3, last -> last.setLeader(0)).text())
                .isEqualTo("no quorum: 1 of 3 nodes, and it reaches too few others to serve anything;"
                        + " node 1 is down since 11:00; node 2 is down since 11:59");
    }

    @Test
    void leaderThatHasLostTheOthersServesNobody() {
        assertThat(three().lost(2, 300).lost(3, 300).verdict().state()).isEqualTo(State.NO_QUORUM);
    }

    @Test
    void betweenTwoLeadersClientsWait() {
        assertThat(three().lost(1, 400).text())
                .isEqualTo("no leader: 2 of 3 nodes elect one; clients wait; node 1 is" + " down since 11:59");
    }

    @Test
    void nodesThatOnlyOthersReachAreUp() {
        ClusterVerdict verdict = three().unreached(1).unreached(2).verdict();
        assertThat(verdict.state()).isEqualTo(State.HEALTHY);
        assertThat(verdict.leader()).isEqualTo(1);
        assertThat(verdict.nodes())
                .extracting(NodeVerdict::condition)
                .containsExactly(Condition.UNREACHED, Condition.UNREACHED, Condition.UP);
    }

    @Test
    void nodeThatHangsIsDownOnceTheLeaderMissesIt() {
        FakeCluster cluster = three().unreached(3).with(1, leader -> {
            leader.getMembersBuilder(2).setSinceContactMillis(7_000);
            return leader;
        });
        assertThat(cluster.verdict().nodes().get(2).condition()).isEqualTo(Condition.DOWN);
        assertThat(cluster.verdict().nodes().get(2).since()).contains(FakeCluster.NOW.minusMillis(7_000));
    }

    @Test
    void oldLeaderThatHangsIsDownThoughItsLinksStand() {
        ClusterVerdict verdict = three().unreached(1).ledBy(2).verdict();
        assertThat(verdict.nodes().get(0).condition()).isEqualTo(Condition.DOWN);
        assertThat(verdict.state()).isEqualTo(State.DEGRADED);
    }

    @Test
    void nodesWithRareHeartbeatsMayBeSilentForLonger() {
        FakeCluster cluster = three().unreached(3).with(1, leader -> {
            leader.getMembersBuilder(2).setSinceContactMillis(7_000);
            return leader.setDownAfterMillis(30_000);
        });
        assertThat(cluster.verdict().nodes().get(2).condition()).isEqualTo(Condition.UNREACHED);
    }

    @Test
    void positionsThatALeaderHasNotAppliedCountOnce() {
        FakeCluster cluster = three().withAll(reply -> reply.setApplied(50));
        assertThat(cluster.verdict().nodes()).extracting(NodeVerdict::lag).containsOnly(OptionalLong.of(50));
        cluster.withAll(reply -> reply.setLeading(false).setLeader(0));
        assertThat(cluster.verdict().nodes()).extracting(NodeVerdict::lag).containsOnly(OptionalLong.of(50));
    }

    @Test
    void fullDisksEndWritesByTheQuorumOfTheEngine() {
        FakeCluster four = new FakeCluster(4, 0).withAll(reply -> reply.setQuorum("simple:3,2"));
        four.with(3, reply -> reply.setDiskFull(true));
        assertThat(four.verdict().state()).isEqualTo(State.DEGRADED);
        four.with(4, reply -> reply.setDiskFull(true));
        assertThat(four.verdict().state()).isEqualTo(State.DEGRADED);
        four.withAll(reply -> reply.setQuorum("simple:2,3"));
        assertThat(four.verdict().state()).isEqualTo(State.READ_ONLY);

        FakeCluster fullAndDown =
                three().with(2, reply -> reply.setDiskFull(true)).lost(3, HOUR);
        assertThat(fullAndDown.verdict().state()).isEqualTo(State.READ_ONLY);
    }

    @Test
    void quorumsAreThoseOfTheEngine() {
        FakeCluster half = new FakeCluster(4, 0).lost(3, HOUR).lost(4, HOUR);
        assertThat(half.verdict().state()).isEqualTo(State.NO_QUORUM);
        half.withAll(reply -> reply.setQuorum("simple:3,2"));
        assertThat(half.verdict().state()).isEqualTo(State.DEGRADED);
        assertThat(half.verdict().bearableLosses()).hasValue(0);
        FakeCluster alone = three().lost(2, HOUR).lost(3, HOUR);
        alone.withAll(reply -> reply.setQuorum("weighted:1=1"));
        assertThat(alone.verdict().state()).isEqualTo(State.DEGRADED);
    }

    @Test
    void learnersAreMissedAndNotNeeded() {
        FakeCluster cluster = new FakeCluster(3, 1).lost(4, HOUR);
        assertThat(cluster.text())
                .isEqualTo("degraded: 3 of 4 nodes; learner 4 is down since 11:00; the cluster survives 1 more loss");
    }

    @Test
    void nodesThatStoppedOrAreAloneDoNotCount() {
        assertThat(three().with(3, reply -> reply.setHealth("diverged")).text())
                .isEqualTo("degraded: 2 of 3 nodes; node 3 has stopped by itself; one more loss stops" + " it");
        assertThat(three().with(3, reply -> reply.setHealth("starting")).text()).contains("node 3 is starting");
        FakeCluster alone = three().with(3, reply -> reply.setLeader(0));
        alone.with(1, leader -> {
            leader.getMembersBuilder(2).clearSinceContactMillis();
            leader.getLinksBuilder(1).setConnected(false);
            return leader;
        });
        assertThat(alone.text()).contains("node 3 has no contact with the leader");
    }

    @Test
    void fullDisksEndWritesWhenTooManyAreFull() {
        FakeCluster cluster = three().with(2, reply -> reply.setDiskFull(true));
        assertThat(cluster.text())
                .isEqualTo("degraded: 3 of 3 nodes; the disk of node 2 is full; the cluster survives 1 more loss");
        cluster.with(3, reply -> reply.setDiskFull(true));
        assertThat(cluster.verdict().state()).isEqualTo(State.READ_ONLY);
        assertThat(cluster.text()).endsWith("the disk of node 3 is full");
        assertThat(cluster.verdict().bearableLosses()).isEmpty();
    }

    @Test
    void olderNodesReportNoQuorumRuleAndAreJudgedByTheirLeader() {
        FakeCluster cluster = three().lost(3, HOUR).withAll(StatusReply.Builder::clearQuorum);
        assertThat(cluster.text()).isEqualTo("degraded: 2 of 3 nodes; node 3 is down since 11:00");
        assertThat(cluster.verdict().bearableLosses()).isEmpty();
    }

    @Test
    void nodeOnItsOwnIsHealthyWhileItRuns() {
        StatusReply alone = StatusReply.newBuilder()
                .setNode(1)
                .setMode("standalone")
                .setHealth("running")
                .build();
        ClusterVerdict verdict = ClusterVerdict.of(List.of(alone), FakeCluster.NOW);
        assertThat(verdict.state()).isEqualTo(State.HEALTHY);
        assertThat(verdict.text(String::valueOf)).isEqualTo("healthy: 1 of 1 node");
        StatusReply failed = alone.toBuilder().setHealth("failed").build();
        assertThat(ClusterVerdict.of(List.of(failed), FakeCluster.NOW).state().serves())
                .isFalse();
    }

    @Test
    void silenceIsNoVerdictOnTheNodes() {
        ClusterVerdict verdict = ClusterVerdict.of(List.of(), FakeCluster.NOW);
        assertThat(verdict.state()).isEqualTo(State.UNREACHED);
        assertThat(verdict.text(String::valueOf)).isEqualTo("not reached: no node answers");
    }

    @Test
    void wrongClocksAreNamed() {
        assertThat(three().with(2, reply -> reply.setClockAheadMillis(59_990)).text())
                .isEqualTo(
                        "degraded: 3 of 3 nodes; the clock of node 2 is 60 s ahead; the cluster survives 1 more loss");
        assertThat(three().with(3, reply -> reply.setClockBehindMillis(20_000)).text())
                .contains("; the clock of node 3 is 20 s behind;");
    }

    @Test
    void hangingNodesAreDownIfACandidateGetsNoMessageFromThem() {
        for (String step : List.of("pre-candidate", "candidate", "probing", "preparing", "follower")) {
            FakeCluster cluster = three().unreached(1).unreached(2);
            cluster.with(3, last -> {
                last.getMembersBuilder(0).setSinceContactMillis(7_000);
                return last.setLeader(0).setRole(step);
            });
            assertThat(cluster.verdict().state()).isEqualTo(State.NO_QUORUM);
            assertThat(cluster.verdict().nodes()).extracting(NodeVerdict::role).containsExactly("", "", "electing");
        }
    }
}
