package io.quorate.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.ChangeStep;
import io.quorate.server.thread.ManualScheduler;
import org.junit.jupiter.api.Test;

class StalledEngineChangeTest {
    private final ManualScheduler scheduler = new ManualScheduler(0);
    private ChangeStep step = ChangeStep.NONE;
    private final StalledEngineChange change = new StalledEngineChange(() -> step, scheduler);

    private int concernsAfter(int minutes, ChangeStep at) {
        step = at;
        scheduler.advance(minutes * 60_000L);
        StatusReply.Builder status = StatusReply.newBuilder();
        change.addTo(status);
        return status.getConcernsCount();
    }

    @Test
    void onlyAChangeThatStaysAtOneStepIsAConcern() {
        change.start();
        assertThat(concernsAfter(60, ChangeStep.NONE)).isZero();
        assertThat(concernsAfter(9, ChangeStep.SEALED)).isZero();
        assertThat(concernsAfter(9, ChangeStep.FETCHING)).isZero();
        assertThat(concernsAfter(2, ChangeStep.FETCHING)).isOne();
        assertThat(concernsAfter(0, ChangeStep.NONE)).isZero();
    }
}
