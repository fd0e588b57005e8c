package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitNoticeTest {
    private final CommitNotice notice = new CommitNotice(2);

    /** Commits, and returns whether that needs a notice at once. A message then carries it. */
    private boolean isPrompt(long tick) {
        notice.onCommitted(tick);
        boolean isDue = notice.isDue(tick);
        notice.onSent(tick);
        return isDue;
    }

    @Test
    void aCommitAfterAPauseIsDueAtOnce() {
        assertThat(isPrompt(7)).isTrue();
        assertThat(isPrompt(9)).isTrue();
    }

    @Test
    void inAStreamOfCommandsOnlyTheLastCommitBecomesDue() {
        isPrompt(7);
        for (long tick = 7; tick < 20; tick++) {
            assertThat(isPrompt(tick)).isFalse();
        }
        notice.onCommitted(19);

        assertThat(notice.quietTicks(19)).isEqualTo(1);
        assertThat(notice.isDue(20)).isFalse();
        assertThat(notice.isDue(21)).isTrue();
    }

    @Test
    void furtherCommitsDoNotPostponeANotice() {
        isPrompt(7);
        notice.onCommitted(7);
        notice.onCommitted(8);

        assertThat(notice.isDue(9)).isTrue();
    }

    @Test
    void afterANoticeHasWaitedInVainSomeAreSentAtOnce() {
        isPrompt(7);
        notice.onCommitted(7);
        notice.onSent(9);

        for (int i = 0; i < CommitNotice.PROMPT_COMMITS; i++) {
            assertThat(isPrompt(9)).isTrue();
        }
        assertThat(isPrompt(9)).isFalse();
    }
}
