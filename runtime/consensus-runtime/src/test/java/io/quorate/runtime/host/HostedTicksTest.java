package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ReadMode;
import io.quorate.runtime.Input;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a leader gets its ticks on a node with many groups. */
class HostedTicksTest {

    private final Rig rig = new Rig(Rig.ONE, Optional.of(new AwakeHost(new NodeBudget(Long.MAX_VALUE))));
    private int ticks;

    @BeforeEach
    void start() {
        rig.prepare = core -> core.electionTicks = 60;
        rig.engine.start();
        rig.script((input, effects) -> ticks += input instanceof Input.Tick ? 1 : 0);
        rig.lanes.pass(Rig.TICK.toNanos());
        ticks = 0;
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void ticksComeTogether() {
        rig.lanes.pass(5 * Rig.TICK.toNanos());
        assertThat(ticks).isZero();
        rig.lanes.pass(Rig.TICK.toNanos());
        assertThat(ticks).isEqualTo(6);
    }

    @Test
    void anOpenReadAloneNeedsNoTimer() {
        rig.engine.read(ReadMode.LINEARIZABLE);
        rig.lanes.runAll();
        rig.lanes.pass(5 * Rig.TICK.toNanos());
        assertThat(ticks).isZero();
    }

    @Test
    void anUrgentTickComesOnTime() {
        rig.core().isNextTickUrgent = true;
        rig.engine.read(ReadMode.LINEARIZABLE);
        rig.lanes.runAll();
        rig.lanes.pass(Rig.TICK.toNanos());
        assertThat(ticks).isOne();
    }
}
