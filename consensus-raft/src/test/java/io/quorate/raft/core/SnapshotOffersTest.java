package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Input;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a snapshot is offered, when the offer is accepted, and what its installation releases. */
class SnapshotOffersTest {

    private static final SnapshotInfo SNAPSHOT = new SnapshotInfo(
            9, new SnapshotHeader(2, new Configuration(0, TestNode.members(3), List.of())).encode(), 1, 0);

    @Test
    void anOfferOfANewTermMakesALeaderFollowItsSender() {
        TestNode node = TestNode.of(3).leadAndCommit().offered(3, SNAPSHOT, 2);

        assertThat(node.raft.term()).isEqualTo(2);
        assertThat(node.raft.role().leader()).contains(NodeId.of(3));
        assertThat(node.effects.accepted).isTrue();
    }

    @Test
    void anAnnouncementOfAnOlderTermNamesNoLeader() {
        TestNode node = TestNode.of(3).receive(2, new RaftMessage.RequestVoteReply(3, false));

        node.receive(3, new RaftMessage.InstallSnapshot(2, 9, 2));

        assertThat(node.raft.role().leader()).isEmpty();
    }

    @Test
    void anOfferWithAnotherMessageIsIgnored() {
        TestNode node = TestNode.of(3).following(2, 2, 0, 1);

        node.step(new Input.SnapshotOffered<>(NodeId.of(2), new RaftMessage.TimeoutNow(2), SNAPSHOT));

        assertThat(node.effects.accepted).isFalse();
        assertThat(node.role()).isEqualTo("follower");
    }

    @Test
    void anOfferWithAnUnreadableHeaderIsIgnored() {
        TestNode node = TestNode.of(3).following(2, 2, 0, 1);
        SnapshotInfo cut =
                new SnapshotInfo(9, SNAPSHOT.header().slice(0, SNAPSHOT.header().size() - 1), 1, 0);

        node.step(new Input.SnapshotOffered<>(NodeId.of(2), new RaftMessage.InstallSnapshot(2, 9, 2), cut));
        assertThat(node.effects.accepted).isFalse();
        assertThat(node.offered(2, SNAPSHOT, 2).effects.accepted).isTrue();
    }

    @Test
    void aNewMemberWaitsForTheFirstSnapshotOfAGroupWithInitialData() {
        TestNode node = TestNode.of(3);
        node.core.mayHaveInitialData();
        node.leadAndCommit().change(1, 0, TestNode.withLearners(3, 4)).durable().tick(TestNode.HEARTBEAT);
        node.receive(4, TestNode.reject(node.lastAppendTo(4), 0, 0)).tick(TestNode.HEARTBEAT);
        assertThat(node.effects.snapshotsSent).isEmpty();

        node.applied(1).snapshotTaken(1).tick(TestNode.HEARTBEAT);

        assertThat(node.effects.snapshotsSent).containsExactly(4);
    }

    @Test
    void recordsThatAreBeingReadAreReleasedOnlyAfterTheRead() {
        RaftConfig usual = TestNode.config(false, false);
        RaftConfig uncached =
                new RaftConfig(usual.timing(), usual.elections(), usual.flow(), new RaftConfig.Retention(0, 1_000, 2));
        TestNode node = TestNode.of(3, uncached).following(2, 2, 0, 1, 1, 1).restarted(Optional.empty(), 0);
        RecordedEffects.Load load =
                node.receive(2, TestNode.append(2, 3, 1, 3)).effects.loads.get(0);

        node.installed(2, SNAPSHOT).durable().forget();
        assertThat(node.effects.released).isZero();

        List<Bytes> read = List.copyOf(node.effects.records.subList((int) load.fromLsn() - 1, (int) load.toLsn()));
        node.step(new Input.Loaded<>(load.fromLsn(), read));
        assertThat(node.effects.released).isGreaterThan(load.toLsn());
        assertThat(node.effects.decided).isEmpty();
    }

    /** After another restart, only that vote explains why the state is ahead of the log. */
    @Test
    void aFormerLeaderKeepsItsVoteWhileItsStateIsAheadOfItsLog() {
        TestNode before = TestNode.of(3)
                .leadAndCommit()
                .propose(1, "x")
                .durable()
                .accept(2)
                .applied(2);
        TestNode node = before.restarted(Optional.of(before.snapshot(2)), 3);

        node.core.dropTail(node.effects);

        assertThat(node.raft.log().baseIndex()).isEqualTo(2);
        assertThat(node.effects.released).isZero();
    }
}
