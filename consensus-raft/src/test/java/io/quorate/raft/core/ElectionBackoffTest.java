package io.quorate.raft.core;

import static io.quorate.raft.core.TestNode.ELECTION_MAX;
import static io.quorate.raft.core.TestNode.ELECTION_MIN;
import static io.quorate.raft.core.TestNode.append;
import static org.assertj.core.api.Assertions.assertThat;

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
            assertThat(ticksToNextTerm(node))
                    .isBetween(factor * ELECTION_MIN, factor * ELECTION_MAX);
        }

        node.receive(2, append(node.raft.term(), 0, 0, 0));

        assertThat(ticksToNextTerm(node)).isBetween(ELECTION_MIN, ELECTION_MAX);
    }
}
