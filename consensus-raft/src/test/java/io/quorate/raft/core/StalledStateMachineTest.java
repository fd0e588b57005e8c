package io.quorate.raft.core;

import static io.quorate.raft.core.TestNode.ELECTION_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.core.RaftMessage.PreVote;
import io.quorate.raft.core.RaftMessage.TimeoutNow;
import org.junit.jupiter.api.Test;

/** A node whose state machine makes no progress leaves leadership to others. */
class StalledStateMachineTest {

    private final TestNode node = TestNode.of(3).following(2, 1, 1, 1).applyStalled(true);

    @Test
    void itNeitherCampaignsNorAcceptsATransferUntilItRecovers() {
        node.receive(2, new TimeoutNow(1)).tick(10 * ELECTION_MAX);
        assertThat(node.raft.term()).isOne();
        assertThat(node.applyStalled(false).tick(1).raft.term()).isEqualTo(2);
    }

    @Test
    void itCampaignsAtLastIfTheOthersCannotWinWithoutItsLog() {
        node.tick(ELECTION_MAX).receive(3, new PreVote(2, 0, 0)).tick(2 * ELECTION_MAX);
        assertThat(node.raft.term()).isOne();
        assertThat(node.tick(1).raft.term()).isEqualTo(2);
    }
}
