package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.runtime.Input;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What the host says about links changes when a node acts, but never what it has promised. */
class HintsTest {

    private static final RaftConfig USUAL = TestNode.config(true, true);
    private static final NodeId LEADER = NodeId.of(2);

    private static TestNode follower(RaftConfig config) {
        return TestNode.of(3, config).following(2, 1, 1, 1).forget();
    }

    private static boolean grantsPreVote(TestNode node) {
        return node.receive(3, new RaftMessage.PreVote(2, 1, 1))
                .lastSent(RaftMessage.PreVoteReply.class)
                .voteGranted();
    }

    @Test
    void aFollowerWhoseLeaderIsDownSupportsAnotherAndCampaignsInItsTurn() {
        TestNode node = follower(USUAL);
        assertThat(grantsPreVote(node)).isFalse();
        assertThat(grantsPreVote(node.step(new Input.LeaderDown<>()))).isTrue();
        assertThat(node.step(new Input.Campaign<>(0)).role()).isEqualTo("pre-candidate");
        assertThat(node.raft.term()).isEqualTo(1);
    }

    @Test
    void aLeasePromiseOutlastsTheHint() {
        TestNode node = follower(USUAL.withLeases(90)).step(new Input.LeaderDown<>());
        assertThat(grantsPreVote(node)).isFalse();
        assertThat(node.step(new Input.Campaign<>(0)).role()).isEqualTo("follower");
    }

    @Test
    void ofTwoPreVotesThatCrossOnlyOneGoesOn() {
        TestNode node = follower(USUAL).step(new Input.LeaderDown<>()).step(new Input.Campaign<>(0));

        assertThat(grantsPreVote(node)).isTrue();
        assertThat(node.role()).as("beside a higher ID").isEqualTo("pre-candidate");
        assertThat(node.receive(3, new RaftMessage.PreVote(2, 2, 1)).role())
                .as("beside a newer log")
                .isEqualTo("follower");
        assertThat(node.step(new Input.Campaign<>(1)).role())
                .as("in its next turn")
                .isEqualTo("follower");
        assertThat(node.step(new Input.Campaign<>(2)).role()).isEqualTo("pre-candidate");
    }

    @Test
    void onALongLinkAPreVoteAfterATimeoutYieldsTooButNotTwiceInARow() {
        TestNode node = follower(USUAL).step(new Input.RoundTrip<>(10));
        RaftMessage rival = new RaftMessage.PreVote(2, 2, 1);

        assertThat(timedOut(node).receive(3, rival).role()).isEqualTo("follower");
        assertThat(timedOut(node).receive(3, rival).role()).isEqualTo("pre-candidate");
        assertThat(timedOut(follower(USUAL)).receive(3, rival).role())
                .as("on a short link")
                .isEqualTo("pre-candidate");
    }

    @Test
    void aFollowerThatGrantsAPreVoteWaitsOneRoundTripForTheElection() {
        TestNode node = follower(USUAL).step(new Input.RoundTrip<>(100));
        node.step(new Input.LeaderDown<>());

        assertThat(grantsPreVote(node)).isTrue();

        assertThat(node.tick(99).role()).isEqualTo("follower");
        assertThat(node.tick(TestNode.ELECTION_MAX).role()).isEqualTo("pre-candidate");
    }

    private static TestNode timedOut(TestNode node) {
        for (int i = 0; i < 4 * TestNode.ELECTION_MAX && node.role().equals("follower"); i++) {
            node.tick(1);
        }
        assertThat(node.role()).isEqualTo("pre-candidate");
        return node;
    }

    @Test
    void withoutPreVoteTheHintIsIgnored() {
        TestNode node = follower(TestNode.config(false, true))
                .step(new Input.LeaderDown<>())
                .step(new Input.Campaign<>(0));
        assertThat(node.raft.role().leader()).contains(LEADER);
    }

    @Test
    void aLowPriorityLetsOthersGoFirst() {
        TestNode node = follower(USUAL.withPriority(10)).step(new Input.LeaderDown<>());
        assertThat(node.step(new Input.Campaign<>(1)).role()).isEqualTo("follower");
        assertThat(node.step(new Input.Campaign<>(2)).role()).isEqualTo("pre-candidate");
    }

    @Test
    void aLeaderThatIsAliveKeepsItsFollowerButMakesNoStaleReadFresh() {
        TestNode node = follower(USUAL);
        for (int i = 0; i < 5 * TestNode.ELECTION_MAX; i++) {
            node.tick(1).step(new Input.PeerAlive<>(LEADER));
        }
        assertThat(grantsPreVote(node)).isFalse();
        assertThat(node.read(5, new ReadMode.Stale(Duration.ofMillis(100))).effects.refused)
                .containsKey(5L);
    }

    @Test
    void aFollowerThatIsAliveKeepsItsLeaderButConfirmsNoRead() {
        TestNode node =
                TestNode.of(3, TestNode.config(false, true)).leadAndCommit().read(5);
        for (int i = 0; i < 5 * TestNode.ELECTION_MAX; i++) {
            node.tick(1).step(new Input.PeerAlive<>(NodeId.of(2)));
        }
        assertThat(node.role()).isEqualTo("leader");
        assertThat(node.effects.reads).isEmpty();
    }

    @Test
    void timeoutsGrowWithTheRoundTrip() {
        TestNode node = TestNode.of(3, USUAL).step(new Input.RoundTrip<>(100)).following(2, 1, 1, 1);
        assertThat(node.tick(TestNode.ELECTION_MIN + 99).role()).isEqualTo("follower");
        assertThat(node.tick(TestNode.ELECTION_MAX + 100).role()).isEqualTo("pre-candidate");
    }
}
