package io.quorate.raft.core;

import static io.quorate.raft.core.TestNode.ELECTION_MAX;
import static io.quorate.raft.core.TestNode.ELECTION_MIN;
import static io.quorate.raft.core.TestNode.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.raft.core.RaftMessage.AppendEntries;
import io.quorate.raft.core.RaftMessage.AppendEntriesReply;
import io.quorate.raft.core.RaftMessage.RequestVote;
import io.quorate.raft.core.RaftMessage.RequestVoteReply;
import io.quorate.raft.core.RaftMessage.TimeoutNow;
import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.runtime.core.Priority;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Takeovers by nodes of a higher priority. */
class RaftPriorityTest {

    private static final int NO_CLAIM = AppendEntriesReply.NO_CLAIM;

    private static TestNode ofPriority(int priority) {
        return TestNode.of(3, TestNode.config(false, false).withPriority(priority));
    }

    /** Lets ticks pass in which nodes 2 and 3 confirm everything, and claim these priorities. */
    private static TestNode replies(TestNode node, int ticks, int second, int third) {
        for (int i = 0; i < ticks; i++) {
            reply(reply(node, 2, second), 3, third).tick(1);
        }
        return node;
    }

    private static TestNode reply(TestNode node, int peer, int priority) {
        AppendEntries sent = node.lastAppendTo(peer);
        return node.receive(
                peer,
                new AppendEntriesReply(
                        sent.term(),
                        true,
                        sent.prevLogIndex(),
                        sent.verifiedIndex(),
                        0,
                        0,
                        sent.session(),
                        sent.sequence(),
                        0,
                        priority,
                        0));
    }

    private static List<Integer> told(TestNode node) {
        return node.effects.sent.stream()
                .filter(sent -> sent.message() instanceof TimeoutNow)
                .map(RecordedEffects.Sent::to)
                .distinct()
                .toList();
    }

    @Test
    void aLeaderHandsOverToTheHighestPriority() {
        TestNode node = replies(ofPriority(10).leadAndCommit(), ELECTION_MIN + 1, 60, 80);

        assertThat(told(node)).containsExactly(3);
        assertThat(node.lastSent(TimeoutNow.class).requested()).isFalse();
    }

    @Test
    void anEqualPriorityAndAPeerOfAnOlderReleaseChangeNothing() {
        assertThat(told(replies(ofPriority(50).leadAndCommit(), 100, 50, NO_CLAIM)))
                .isEmpty();
    }

    @Test
    void aPeerThatHasFallenSilentIsPassedOver() {
        TestNode node = reply(ofPriority(10).leadAndCommit(), 3, 100);
        for (int i = 0; i < 100; i++) {
            reply(node, 2, 10).tick(1);
        }

        assertThat(told(node)).isEmpty();
    }

    @Test
    void aTakeoverThatFailsEndsAndIsNotTriedAgainAtOnce() {
        TestNode node = replies(ofPriority(10).leadAndCommit(), ELECTION_MIN + ELECTION_MAX + 1, 10, 80);
        node.forget().propose(1, "a").durable().tick(TestNode.HEARTBEAT);
        assertThat(node.effects.assigned).containsKey(1L);

        assertThat(told(replies(node, 17 * ELECTION_MIN, 10, 80))).isEmpty();
        assertThat(told(replies(node, ELECTION_MIN, 10, 80))).containsExactly(3);
    }

    @Test
    void anOperatorsTransferGoesBeforeATakeover() {
        TestNode node = replies(ofPriority(10).leadAndCommit(), ELECTION_MIN + 1, 10, 80);

        assertThat(told(node.forget().transfer(9, 2))).containsExactly(2);
        assertThat(node.effects.refused).isEmpty();
    }

    @Test
    void leadershipThatWasGivenAwayOnRequestIsNotClaimedSoon() {
        TestNode node = ofPriority(100).leadAndCommit().transfer(9, 2);
        node.applied(1).receive(2, new RequestVote(2, 1, 1, true)).durable();

        for (int i = 0; i < 600 * ELECTION_MIN; i++) {
            assertThat(claim(node)).isEqualTo(NO_CLAIM);
            node.tick(1);
        }

        assertThat(claim(node)).isEqualTo(100);
    }

    private static int claim(TestNode node) {
        return node.forget()
                .receive(2, append(2, 1, 1, 1))
                .lastSent(AppendEntriesReply.class)
                .priority();
    }

    /** Node 2 claims leadership only after a restart, as when it has handed over at a shutdown. */
    @Test
    void leadershipThatWasReceivedOnRequestReturnsOnlyToItsGiver() {
        TestNode node = ofPriority(10)
                .following(2, 1, 1, 1)
                .receive(2, new TimeoutNow(1))
                .durable();
        node.receive(2, new RequestVoteReply(2, true)).durable();

        assertThat(told(replies(node, 100, NO_CLAIM, 50))).isEmpty();
        assertThat(told(replies(node, 2, 100, 50))).containsExactly(2);
    }

    @Test
    void aNodeWhoseStateLagsMakesNoClaim() {
        TestNode node = ofPriority(100).following(2, 1, 1, 1);
        assertThat(claimAt(node, 1)).isEqualTo(NO_CLAIM);
        assertThat(claimAt(node.applied(1), 2)).as("what is just decided").isEqualTo(100);

        long lagTicks = CatchUpWatch.LAG_MAX.dividedBy(node.raft.duration(1));
        for (long tick = 0; tick < 2 * lagTicks; tick++) {
            claimAt(node.tick(1), 2);
        }
        assertThat(claimAt(node, 2)).as("one entry, for long").isEqualTo(NO_CLAIM);
    }

    private static int claimAt(TestNode node, long leaderCommit) {
        return node.forget()
                .receive(2, append(2, 1, 1, leaderCommit))
                .durable()
                .lastSent(AppendEntriesReply.class)
                .priority();
    }

    @Test
    void aTransferToPriorityZeroIsRefusedWhileAnotherVoterCouldLead() {
        TestNode node = replies(ofPriority(100).leadAndCommit(), 1, 1, 0).transfer(9, 3);
        assertThat(node.effects.refused.get(9L).message()).contains("node 3 has priority 0");
        assertThat(told(node)).isEmpty();

        assertThat(told(replies(node, 1, 0, 0).transfer(10, 3))).containsExactly(3);
    }

    @Test
    void aTransferEndsWhenItsTargetTurnsOutNeverToLead() {
        TestNode node = ofPriority(50).leadAndCommit().transfer(1, 3);

        reply(node, 3, 0).tick(TestNode.HEARTBEAT);

        assertThat(node.effects.givenUp).containsEntry(1L, Priority.neverLeads(NodeId.of(3)));
        assertThat(told(node)).isEmpty();
        assertThat(node.propose(2, "x").effects.assigned).containsKey(2L);
    }
}
