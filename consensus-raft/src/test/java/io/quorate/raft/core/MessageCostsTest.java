package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.core.RaftMessage.AppendEntries;
import org.junit.jupiter.api.Test;

/** How many messages a leader needs for its entries and commits. */
class MessageCostsTest {

    @Test
    void followersLearnOfALoneWriteAtOnceAndOfTheLastOfSeveralAfterTwoTicks() {
        RaftConfig usual = TestNode.config(false, false);
        RaftConfig config = new RaftConfig(
                new RaftConfig.Timing(10, 50, 100, 1_000), usual.elections(), usual.flow(), usual.retention());
        TestNode leader = TestNode.of(3, config).leadAndCommit().tick(3);

        leader.propose(1, "lone").durable().accept(2);
        assertThat(leader.appendsTo(2))
                .last()
                .extracting(AppendEntries::leaderCommit)
                .isEqualTo(2L);

        leader.propose(2, "next").durable().accept(2).tick(1);
        assertThat(leader.appendsTo(2))
                .last()
                .extracting(AppendEntries::leaderCommit)
                .isEqualTo(2L);
        assertThat(leader.core.quietTicks()).isZero();
        assertThat(leader.tick(1).appendsTo(2))
                .last()
                .extracting(AppendEntries::leaderCommit)
                .isEqualTo(3L);
    }

    @Test
    void followersThatAreEquallyFarShareOneMessage() {
        TestNode leader =
                TestNode.of(3, TestNode.config(false, false)).leadAndCommit().accept(3);

        leader.propose(1, "x");

        AppendEntries sent = leader.appendsTo(2).get(leader.appendsTo(2).size() - 1);
        assertThat(sent.entries()).hasSize(1);
        assertThat(leader.appendsTo(3)).last().isSameAs(sent);
    }
}
