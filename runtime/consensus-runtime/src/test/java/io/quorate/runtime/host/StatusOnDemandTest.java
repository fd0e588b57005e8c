package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.runtime.Effects;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.link.HostMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On a node with many groups, a status is composed when someone asks or something has changed. */
class StatusOnDemandTest {

    private static final long TWO_MILLIS = 2_000_000;

    private final Rig rig = new Rig(Rig.ONE, Optional.of(new AwakeHost(new NodeBudget(Long.MAX_VALUE))));

    @BeforeEach
    void start() {
        rig.prepare = core -> core.leader = Optional.of(Rig.ONE);
        rig.engine.start();
        rig.lanes.runAll();
        batch(() -> {});
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** Lets time pass, and runs a batch in which the core makes a change without an event. */
    private void batch(Runnable change) {
        batchWith(effects -> change.run());
    }

    private void batchWith(Consumer<Effects<String>> step) {
        rig.lanes.skip(TWO_MILLIS);
        rig.script((input, effects) -> {
            if (input instanceof Input.Received) {
                step.accept(effects);
            }
        });
        rig.arrives(Rig.TWO, HostMessages.MESSAGE, Bytes.utf8("message"));
        rig.lanes.runAll();
    }

    @Test
    void aStatusIsComposedOnlyForWhoeverAsks() {
        batch(() -> rig.core().role = "changed");
        assertThat(rig.engine.lastStatus().role()).isEqualTo("scripted");
        assertThat(rig.engine.status().role()).isEqualTo("changed");
    }

    @Test
    void whoeverAsksDuringABatchGetsTheOldStatusAndLeavesAWish() {
        List<String> seen = new ArrayList<>();
        batch(() -> {
            rig.core().role = "changed";
            seen.add(rig.engine.status().role());
        });
        assertThat(seen).containsExactly("scripted");
        assertThat(rig.engine.lastStatus().role()).isEqualTo("changed");
    }

    @Test
    void aReplicaWithoutALeaderPollsByItself() {
        batch(() -> rig.core().leader = Optional.empty());
        assertThat(rig.engine.status().leader()).isEmpty();
        batch(() -> rig.core().leader = Optional.of(Rig.TWO));
        assertThat(rig.engine.lastStatus().leader()).contains(Rig.TWO);
    }

    @Test
    void aChangeThatNobodyAsksForIsPolledLater() {
        batch(() -> rig.core().role = "changed");
        rig.lanes.pass(TimeUnit.SECONDS.toNanos(1));
        assertThat(rig.engine.lastStatus().role()).isEqualTo("changed");
    }

    @Test
    void anEventBringsTheStatusUpToDate() {
        batchWith(effects -> {
            rig.core().epoch = 2;
            effects.event(EngineEvent.Kind.LEADER_CHANGED, 0, "on purpose");
        });
        assertThat(rig.engine.lastStatus().epoch()).isEqualTo(2);
    }

    @Test
    void thePositionsAreNewEvenIfTheRestIsNot() {
        rig.lanes.skip(TWO_MILLIS);
        assertThat(rig.engine.status().applied()).isZero();
        rig.script((input, effects) -> {
            if (input instanceof Input.Received) {
                rig.core().decided = 1;
                rig.core().role = "changed";
                effects.decide(1, 1, Bytes.utf8("c"));
            }
        });
        rig.arrives(Rig.TWO, HostMessages.MESSAGE, Bytes.utf8("message"));
        rig.lanes.runAll();
        assertThat(rig.engine.status())
                .extracting(EngineStatus::role, EngineStatus::decided, EngineStatus::applied)
                .containsExactly("scripted", 1L, 1L);
    }

    @Test
    void aClosedReplicaIsNotPolled() {
        batch(() -> rig.core().epoch = 2);
        rig.close();
        assertThat(rig.engine.status())
                .extracting(EngineStatus::health, EngineStatus::epoch)
                .containsExactly(EngineStatus.Health.CLOSED, 1L);
    }
}
