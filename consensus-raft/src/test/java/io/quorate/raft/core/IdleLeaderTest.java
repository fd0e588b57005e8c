package io.quorate.raft.core;

import static io.quorate.raft.core.TestNode.ELECTION_MIN;
import static io.quorate.raft.core.TestNode.HEARTBEAT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.raft.core.RaftMessage.ReadIndex;
import io.quorate.raft.core.RaftMessage.ReadIndexReply;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The rarer heartbeats of a leader without work, and stale reads between them. */
class IdleLeaderTest {

    /** As much as one heartbeat interval. */
    private static final ReadMode STALE = new ReadMode.Stale(Duration.ofMillis(10L * HEARTBEAT));

    private static TestNode idleLeader() {
        TestNode node = TestNode.of(3, TestNode.config(false, true)).leadAndCommit();
        assertThat(heartbeatsDuring(node, 20 * ELECTION_MIN)).isGreaterThanOrEqualTo(119);
        return node;
    }

    /** Node 2 answers each heartbeat. */
    private static int heartbeatsDuring(TestNode node, int ticks) {
        int heartbeats = 0;
        for (int i = 0; i < ticks; i++) {
            if (!node.forget().tick(1).appendsTo(2).isEmpty()) {
                heartbeats++;
                node.accept(2);
            }
        }
        return heartbeats;
    }

    @Test
    void anIdleLeaderSkipsEveryOtherHeartbeatAndKeepsLeading() {
        TestNode node = idleLeader();
        assertThat(heartbeatsDuring(node, 100 * HEARTBEAT)).isEqualTo(50);
        assertThat(node.role()).isEqualTo("leader");
    }

    @Test
    void anIdleLeaderSleepsUntilItsNextHeartbeat() {
        TestNode node = idleLeader();
        while (node.forget().tick(1).appendsTo(2).isEmpty()) {
            assertThat(node.role()).isEqualTo("leader");
        }
        assertThat(node.durable().core.quietTicks()).isEqualTo(2L * HEARTBEAT - 1);
    }

    @Test
    void aWriteRestoresTheInterval() {
        TestNode node = idleLeader().propose(1, "x").durable().accept(2);
        assertThat(heartbeatsDuring(node, 100 * HEARTBEAT)).isEqualTo(100);
    }

    @Test
    void aReadRestoresTheInterval() {
        TestNode node = idleLeader().read(1).accept(2);
        assertThat(heartbeatsDuring(node, 100 * HEARTBEAT)).isEqualTo(100);
    }

    @Test
    void aStaleReadBetweenIdleHeartbeatsAsksTheLeader() {
        TestNode node = TestNode.of(3).following(2, 1, 1, 1).tick(2 * HEARTBEAT).read(5, STALE);
        assertThat(node.effects.reads).isEmpty();
        ReadIndex question = node.lastSent(ReadIndex.class);
        node.receive(2, new ReadIndexReply(1, question.bootCount(), 5, true, 1));
        assertThat(node.effects.reads).containsEntry(5L, 1L);
    }

    @Test
    void aStaleReadAtTheLeaderAsksAQuorum() {
        TestNode node = TestNode.of(3).leadAndCommit().tick(2 * HEARTBEAT).read(5, STALE);
        assertThat(node.effects.reads).isEmpty();
        assertThat(node.accept(2).effects.reads).containsEntry(5L, 1L);
    }

    @Test
    void aStaleReadAfterALongerSilenceIsRefused() {
        TestNode node =
                TestNode.of(3).following(2, 1, 1, 1).tick(3 * HEARTBEAT + 1).read(5, STALE);
        assertThat(node.effects.refused.get(5L)).isInstanceOf(ConsensusError.NotLeader.class);
    }
}
