package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitNoticeTest {
    private final CommitNotice notice = new CommitNotice();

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
