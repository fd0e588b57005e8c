package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.raft.core.RaftMessage.AppendEntries;
import io.quorate.raft.core.RaftMessage.AppendEntriesReply;
import io.quorate.raft.core.RaftMessage.ReadIndex;
import io.quorate.raft.core.RaftMessage.ReadIndexReply;
import io.quorate.runtime.Input;
import io.quorate.runtime.core.EarlyCommit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a leader and a follower save a round trip, and when they do not. */
class OneRoundTripTest {

    private static final long BOOT = 77;

    private static TestNode far(TestNode node) {
        for (int peer = 2; peer <= 5; peer++) {
            node.step(new Input.PeerRoundTrip<>(NodeId.of(peer), 3));
        }
        return node.step(new Input.RoundTrip<>(3));
    }

    /** Node 2 takes early commits, and node 3 replies as release 0.6.0 does. */
    private static TestNode leader(int voters, RaftConfig config) {
        TestNode leader = far(TestNode.of(voters, config).leadAndCommit().accept(3));
        AppendEntries last = leader.lastAppendTo(2);
        return leader.receive(
                        2, new AppendEntriesReply(1, true, 1, 1, 0, 0, last.session(), last.sequence(), 0, 1, BOOT))
                .forget();
    }

    private static TestNode leader() {
        return leader(3, TestNode.config(false, false));
    }

    private static TestNode forwardedBy(int follower, TestNode leader) {
        leader.core.onForwardedBy(NodeId.of(follower));
        return leader.propose(1, "a").durable();
    }

    private static EarlyCommit early(TestNode leader, int follower) {
        return leader.lastAppendTo(follower).early();
    }

    @Test
    void aFollowersReadNeedsNoOtherVoter() {
        TestNode leader = leader().receive(3, new ReadIndex(1, 1, 7, false));

        assertThat(leader.lastSent(ReadIndexReply.class)).isEqualTo(new ReadIndexReply(1, 1, 7, true, 1));
        assertThat(leader.lastAppendTo(3).leaderCommit()).isEqualTo(1);
        assertThat(leader.appendsTo(2)).isEmpty();
    }

    @Test
    void onlyAFollowerThatWaitsAndNamesItsBootCommitsEarly() {
        assertThat(early(forwardedBy(2, leader()), 2)).isEqualTo(new EarlyCommit(2, BOOT));

        TestNode leader = forwardedBy(3, leader());
        assertThat(List.of(early(leader, 2), early(leader, 3))).containsOnly(EarlyCommit.NONE);
    }

    @Test
    void noFollowerCommitsEarlyWhereThatDoesNotPay() {
        RaftConfig usual = TestNode.config(false, false);
        for (TestNode leader : List.of(
                leader(5, usual),
                leader(3, usual.withLeases(66)),
                leader().step(new Input.PeerRoundTrip<>(NodeId.of(3), 0)))) {
            assertThat(early(forwardedBy(2, leader), 2)).isEqualTo(EarlyCommit.NONE);
        }
    }

    @Test
    void noFollowerCommitsEarlyWhileTheMembersChange() {
        TestNode leader = leader().change(5, 0, TestNode.withLearners(3, 4));

        assertThat(early(forwardedBy(2, leader), 2)).isEqualTo(EarlyCommit.NONE);
    }

    @Test
    void readsWaitForWhatMayBeCommittedEarly() {
        TestNode leader = forwardedBy(2, leader()).read(8).receive(3, new ReadIndex(1, 1, 9, false));
        AppendEntries round = leader.lastAppendTo(3);

        leader.receive(3, new AppendEntriesReply(1, true, 2, 1, 0, 0, round.session(), round.sequence(), 0));
        assertThat(leader.effects.reads).isEmpty();
        assertThat(leader.count(ReadIndexReply.class)).isZero();

        assertThat(leader.accept(3).effects.reads).containsEntry(8L, 2L);
        assertThat(leader.lastSent(ReadIndexReply.class)).isEqualTo(new ReadIndexReply(1, 1, 9, true, 2));
        assertThat(leader.lastAppendTo(3).leaderCommit()).isEqualTo(2);
    }

    @Test
    void aReadWhoseIndexIsNotCommittedEndsWithTheTerm() {
        TestNode leader = forwardedBy(2, leader()).read(8).receive(3, TestNode.append(2, 1, 1, 1));

        assertThat(leader.effects.refused).containsOnlyKeys(8L);
    }

    @Test
    void anEarlyCommitHoldsOnlyInItsBoot() {
        TestNode follower = far(TestNode.of(3)).following(2, 1, 1, 1, 1);
        long boot = follower.raft.bootId();

        follower.receive(2, new AppendEntries(1, 2, 1, 1, List.of(), 1, 2, new EarlyCommit(2, boot + 2)));
        assertThat(follower.raft.commitIndex()).isEqualTo(1);

        follower.receive(2, new AppendEntries(1, 2, 1, 1, List.of(), 1, 3, new EarlyCommit(2, boot)));
        assertThat(follower.raft.commitIndex()).isEqualTo(2);
    }

    /** This node has missed that it was replaced. With its leader, it is a majority only of the old voters. */
    @Test
    void aFollowerDoesNotCountByItsOwnConfiguration() {
        TestNode follower = far(TestNode.of(3)).following(2, 1, 1, 1).read(8);

        follower.receive(2, new ReadIndexReply(1, follower.raft.bootCount(), 8, false, 3, 3));

        assertThat(follower.effects.reads).isEmpty();
    }

    @Test
    void aFollowerAsksTheOtherVotersOnlyFromAfar() {
        assertThat(TestNode.of(5).following(2, 1, 1, 1).read(8).count(ReadIndex.class))
                .isEqualTo(1);
        assertThat(far(TestNode.of(3)).following(2, 1, 1, 1).read(8).count(ReadIndex.class))
                .isEqualTo(1);

        TestNode follower = far(TestNode.of(5)).following(2, 1, 1, 1).read(8);
        long boot = follower.raft.bootCount();
        assertThat(follower.count(ReadIndex.class)).isEqualTo(4);
        assertThat(follower.receive(2, new ReadIndexReply(1, boot, 8, false, 1, 0)).effects.reads)
                .isEmpty();
        assertThat(follower.receive(4, new ReadIndexReply(1, boot, 8, false, 0)).effects.reads)
                .containsEntry(8L, 1L);
    }
}
