package io.quorate.runtime.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A running node finds its log damaged. */
class ScrubberTest implements Scrubber.Owner {

    private final RepairRig rig = new RepairRig();
    private final List<String> calls = new ArrayList<>();
    private CompletableFuture<Long> snapshot = new CompletableFuture<>();

    @BeforeEach
    void findDamage() {
        Scrubber.Pace pace = new Scrubber.Pace(Duration.ofSeconds(1), 1);
        new Scrubber(rig.open(), engine(), rig.link(), pace, this).start();
        rig.disk.without(RepairRig.SEGMENT);
        rig.lanes.runAll();
        rig.lanes.pass(pace.tick().toNanos());
    }

    @Test
    void itWithdrawsAtOnceAndWaitsAMinuteForASnapshot() {
        assertThat(calls).containsExactly("withdraw", "snapshot");

        rig.lanes.pass(Duration.ofMinutes(1).toNanos());
        assertThat(calls).containsExactly("withdraw", "snapshot", "stop");
    }

    @Test
    void itStopsWhenNoCommandFollowsItsSnapshot() {
        for (long position : List.of(5L, 7L, 7L)) {
            assertThat(calls).doesNotContain("stop");
            snapshot.complete(position);
            rig.lanes.runAll();
        }
        assertThat(calls).endsWith("stop");
    }

    private ConsensusEngine engine() {
        return (ConsensusEngine) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ConsensusEngine.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    snapshot = new CompletableFuture<>();
                    return snapshot;
                });
    }

    @Override
    public long scrubState() {
        return 0;
    }

    @Override
    public void proposeBlank() {}

    @Override
    public void repaired(String what) {}

    @Override
    public void withdraw(ConsensusError why) {
        calls.add("withdraw");
    }

    @Override
    public void stop(ConsensusError why) {
        calls.add("stop");
    }
}
