package io.quorate.runtime.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.runtime.platform.Lanes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HousekeepingTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Housekeeping pool = new Housekeeping(NodeId.of(77));

    @Test
    void tasksThatBlockHoldUpNoOtherLane() {
        CompletableFuture<Void> disk = new CompletableFuture<>();
        try (Lanes hung = pool.lanes();
                Lanes hellos = pool.lanes()) {
            try {
                CompletableFuture<Void> blocks = new CompletableFuture<>();
                hung.storage(disk::join);
                hung.background(disk::join);
                hung.loopAfter(1, () -> {
                    blocks.complete(null);
                    disk.join();
                });
                assertThat(blocks).succeedsWithin(PATIENCE);
                assertRunsDelayedTask(hellos);
            } finally {
                disk.complete(null);
            }
        }
    }

    @Test
    void theThreadsEndWithTheLastLanesAndReturnWithTheNext() {
        for (int round = 0; round < 2; round++) {
            try (Lanes last = pool.lanes()) {
                Lanes first = pool.lanes();
                assertRunsDelayedTask(first);
                first.close();
                first.close();
                assertRunsDelayedTask(last);
                last.loopAfter(Duration.ofHours(1).toNanos(), () -> {});
            }
            assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> thread.getName().startsWith("housekeeping-77"));
        }
    }

    private static void assertRunsDelayedTask(Lanes lanes) {
        CompletableFuture<Void> ran = new CompletableFuture<>();
        lanes.loopAfter(1, () -> ran.complete(null));
        assertThat(ran).succeedsWithin(PATIENCE);
    }
}
