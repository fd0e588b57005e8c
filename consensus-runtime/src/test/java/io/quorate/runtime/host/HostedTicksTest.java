package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.runtime.Input;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a leader gets its ticks on a node with many groups. */
class HostedTicksTest {

    private final Rig rig = new Rig(Rig.ONE, Optional.of(new AwakeHost()));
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

    private static final class AwakeHost implements GroupHost {
        @Override
        public Lanes lanes() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Lanes blockingLanes() {
            throw new UnsupportedOperationException();
        }

        @Override
        public NodeBudget budget() {
            return new NodeBudget(Long.MAX_VALUE);
        }

        @Override
        public boolean attach(int generation, HostedReplica replica) {
            return false;
        }

        @Override
        public void onAwake() {}

        @Override
        public void whenAwake(Runnable task) {
            task.run();
        }

        @Override
        public void releaseFollowers(List<NodeId> followers) {}

        @Override
        public long silentNanos(NodeId leader, long sinceNanos) {
            return 0;
        }

        @Override
        public boolean isAlive(NodeId node) {
            return true;
        }

        @Override
        public boolean isPreferred(List<NodeId> voters) {
            return false;
        }

        @Override
        public boolean isNew() {
            return false;
        }

        @Override
        public long joinedAt() {
            return 0;
        }
    }
}
