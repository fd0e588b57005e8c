package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.core.RaftMessage.AppendEntries;
import org.junit.jupiter.api.Test;

/** What a leader sends to node 3, whose link is full, while node 2 keeps up. */
class FullLinkTest {

    private static final int MIB = 1 << 20;
    private static final int COMMANDS = 20;

    private final TestNode node = TestNode.of(
            3,
            new RaftConfig(
                    new RaftConfig.Timing(10, 50, 100, 200),
                    new RaftConfig.Elections(false, false, 100, 0),
                    new RaftConfig.Flow(MIB, 100, MIB, MIB, MIB),
                    new RaftConfig.Retention(MIB, 1_000, 1_000)));

    FullLinkTest() {
        node.leadAndCommit().accept(3).propose(1, "c".repeat(200_000)).durable().accept(2);
    }

    private void commitSmallCommands() {
        for (int i = 1; i <= COMMANDS; i++) {
            node.propose(1 + i, "c").durable().accept(2);
        }
    }

    @Test
    void neitherEntriesNorCommitNoticesQueueUp() {
        int before = node.appendsTo(3).size();

        commitSmallCommands();
        node.tick(3);

        assertThat(node.lastAppendTo(2).leaderCommit()).isEqualTo(node.raft.commitIndex());
        assertThat(node.appendsTo(3)).hasSize(before);
    }

    @Test
    void theReplyToAHeartbeatLetsTheEntriesFollow() {
        commitSmallCommands();
        assertThat(node.tick(10).lastAppendTo(3).entries()).isEmpty();

        AppendEntries next = node.accept(3).lastAppendTo(3);

        assertThat(next.entries()).hasSize(COMMANDS);
        assertThat(next.leaderCommit()).isEqualTo(node.raft.commitIndex());
    }
}
