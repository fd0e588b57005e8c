package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.core.RaftMessage.AppendEntries;
import org.junit.jupiter.api.Test;

class CommitNoticeTest {
    private final CommitNotice notice = new CommitNotice(10);

    @Test
    void followersLearnOfALoneWriteAtOnceAndOfTheLastOfSeveralAfterTwoTicks() {
        RaftConfig usual = TestNode.config(false, false);
        RaftConfig config =
                new RaftConfig(
                        new RaftConfig.Timing(10, 50, 100, 1_000),
                        usual.elections(),
                        usual.flow(),
                        usual.retention());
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
    void aCommitAfterAPauseIsDueAtOnce() {
        notice.onCommitted(7);

        assertThat(notice.ticksLeft(7)).isZero();
    }

    @Test
    void inAStreamOfCommitsOnlyTheLastBecomesDue() {
        notice.onCommitted(7);
        notice.onSent();
        for (long tick = 7; tick < 20; tick++) {
            assertThat(notice.ticksLeft(tick)).isPositive();
            notice.onCommitted(tick);
        }

        assertThat(notice.ticksLeft(21)).isZero();
    }
}
