package io.quorate.raft.core;

import static io.quorate.raft.core.TestNode.ELECTION_MAX;
import static io.quorate.raft.core.TestNode.ELECTION_MIN;
import static io.quorate.raft.core.TestNode.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.SnapshotInfo;
import org.junit.jupiter.api.Test;

/** Election timeouts grow while elections fail. */
class ElectionBackoffTest {

    private static int ticksToNextTerm(TestNode node) {
        long term = node.raft.term();
        int ticks = 0;
        while (node.durable().raft.term() == term) {
            node.tick(1);
            ticks++;
        }
        return ticks;
    }

    @Test
    void timeoutsDoubleUpToALimitUntilALeaderIsKnown() {
        TestNode node = TestNode.of(3);
        for (int factor : new int[] {1, 1, 2, 4, 8, 16, 16}) {
            assertThat(ticksToNextTerm(node)).isBetween(factor * ELECTION_MIN, factor * ELECTION_MAX);
        }

        node.receive(2, append(node.raft.term(), 0, 0, 0));

        assertThat(ticksToNextTerm(node)).isBetween(ELECTION_MIN, ELECTION_MAX);
    }

    @Test
    void aCandidateWithAShorterLogEndsTheBackoff() {
        TestNode node = TestNode.of(3).following(2, 1, 0, 1, 1);
        for (int i = 0; i < 6; i++) {
            ticksToNextTerm(node);
        }

        node.receive(3, new RaftMessage.RequestVote(node.raft.term() + 1, 1, 1, false));

        assertThat(ticksToNextTerm(node)).isLessThanOrEqualTo(ELECTION_MAX);
    }

    @Test
    void repeatedOffersOfASnapshotDoNotKeepALeaderAlive() {
        SnapshotInfo snapshot =
                TestNode.of(3).following(2, 1, 5, 1, 1, 1, 1, 1).applied(5).snapshot(5);
        TestNode node = TestNode.of(3, TestNode.config(true, true))
                .following(2, 1, 1, 1)
                .applied(1);

        for (int i = 0; i < 2 * ELECTION_MAX; i++) {
            node.tick(1).offered(2, snapshot, 1);
        }

        assertThat(node.raft.role().leader()).isEmpty();
    }
}
