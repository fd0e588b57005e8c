package io.quorate.runtime.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EngineEvent;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.ChangeStep;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StalledEngineChangeTest {
    private long nanos;
    private ChangeStep step = ChangeStep.NONE;
    private final StalledEngineChange change = new StalledEngineChange(NodeId.of(1), () -> step, () -> nanos);

    private int concernsAfter(int minutes, ChangeStep at) {
        step = at;
        change.onEvent(new EngineEvent(EngineEvent.Kind.PROTOCOL, NodeId.of(1), 0, 1, 1, Optional.empty(), ""));
        nanos += TimeUnit.MINUTES.toNanos(minutes);
        return change.concerns().size();
    }

    @Test
    void onlyAChangeThatStaysAtOneStepIsAConcern() {
        assertThat(concernsAfter(60, ChangeStep.NONE)).isZero();
        assertThat(concernsAfter(9, ChangeStep.SEALED)).isZero();
        assertThat(concernsAfter(9, ChangeStep.FETCHING)).isZero();
        assertThat(concernsAfter(2, ChangeStep.FETCHING)).isOne();
        assertThat(concernsAfter(0, ChangeStep.NONE)).isZero();
    }
}
