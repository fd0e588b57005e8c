package io.quorate.raft.core;

import static io.quorate.raft.core.TestNode.reject;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.raft.core.RaftMessage.AppendEntries;
import io.quorate.raft.core.RaftMessage.AppendEntriesReply;
import org.junit.jupiter.api.Test;

/** A leader keeps the entries after a snapshot for the peer that installs it. */
class CatchUpLogTest {

    /** Node 3 was offered the snapshot at 11; the limit allows for 30 more entries. */
    private static TestNode offering() {
        RaftConfig usual = TestNode.config(false, false);
        RaftConfig.Retention retention = new RaftConfig.Retention(100_000, 1_000, 2, 30 * 256);
        TestNode node = TestNode.of(3, new RaftConfig(usual.timing(), usual.elections(), usual.flow(), retention))
                .leadAndCommit();
        snapshotAt(node, 11).tick(TestNode.HEARTBEAT);
        node.receive(3, reject(node.lastAppendTo(3), 0, 0)).tick(TestNode.HEARTBEAT);
        assertThat(node.effects.snapshotsSent).containsExactly(3);
        return node;
    }

    private static TestNode snapshotAt(TestNode node, long index) {
        while (node.raft.log().lastIndex() < index) {
            node.propose(node.raft.log().lastIndex(), "x").durable().accept(2);
        }
        return node.applied(index).snapshotTaken(index);
    }

    private static TestNode transferEnds(TestNode node, long position) {
        node.core.onSnapshotSent(NodeId.of(3), new SnapshotInfo(position, Bytes.EMPTY, 1, 0), true, node.effects);
        return node.tick(1);
    }

    @Test
    void theEntriesStayThroughLaterSnapshotsUntilThePeerHasThem() {
        TestNode node = snapshotAt(snapshotAt(offering(), 20), 30);
        assertThat(node.raft.log().baseIndex()).isEqualTo(11);

        AppendEntries sent = transferEnds(node, 11).lastAppendTo(3);
        assertThat(sent.prevLogIndex()).isEqualTo(11);
        node.receive(3, new AppendEntriesReply(sent.term(), true, 11, 30, 0, 0, sent.session(), sent.sequence(), 0));

        assertThat(node.tick(1).raft.log().baseIndex()).isEqualTo(28);
    }

    @Test
    void theEntriesGoWhenThePeerHasFallenSilent() {
        TestNode node = transferEnds(snapshotAt(offering(), 30), 11);

        assertThat(node.tick(59 * TestNode.ELECTION_MIN).raft.log().baseIndex()).isEqualTo(11);
        assertThat(node.durable().tick(TestNode.ELECTION_MIN).raft.log().baseIndex())
                .isEqualTo(28);
    }

    @Test
    void noMoreThanTheLimitIsKept() {
        TestNode node = offering();

        assertThat(snapshotAt(node, 43).raft.log().baseIndex()).isEqualTo(11);
        assertThat(snapshotAt(node, 44).raft.log().baseIndex()).isEqualTo(42);
    }
}
