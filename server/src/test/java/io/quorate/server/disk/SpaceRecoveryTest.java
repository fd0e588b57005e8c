package io.quorate.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EngineStatus;
import io.quorate.server.kv.FakeEngine;
import io.quorate.server.thread.ManualScheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class SpaceRecoveryTest extends FakeEngine {

    private final ManualScheduler scheduler = new ManualScheduler(0);
    private boolean isFull = true;
    private long freeBytes = 10 << 20;
    private boolean isCompacted = true;
    private int compactions;
    private long applied = 1;
    private long snapshotPosition;
    private int snapshots;

    private void begin() {
        new SpaceRecovery(
                        () -> new Reserve.Space(1 << 30, freeBytes, 100 << 20, isFull, true),
                        () -> ++compactions > 0 && isCompacted,
                        this,
                        true,
                        scheduler)
                .start();
    }

    @Override
    public CompletionStage<Long> snapshot() {
        snapshots++;
        snapshotPosition = applied;
        return CompletableFuture.completedFuture(applied);
    }

    @Override
    public EngineStatus status() {
        EngineStatus rest = super.status();
        return new EngineStatus(
                rest.node(),
                name(),
                rest.health(),
                rest.role(),
                true,
                rest.leader(),
                1,
                applied,
                applied,
                snapshotPosition,
                rest.membership(),
                List.of(),
                Optional.empty());
    }

    @Test
    void aDiskWithSpaceIsLeftAlone() {
        isFull = false;
        begin();
        scheduler.advance(60_000);

        assertThat(compactions + snapshots).isZero();
    }

    @Test
    void theSnapshotWaitsForTheCompactionButNotForEver() {
        isCompacted = false;
        begin();
        scheduler.advance(20_000);
        assertThat(snapshots).isZero();

        scheduler.advance(20_000);
        assertThat(snapshots).isOne();
    }

    @Test
    void freedSpaceBringsAnotherSnapshotOnceThePositionHasMoved() {
        begin();
        scheduler.advance(5_000);
        freeBytes += 5 << 20;
        scheduler.advance(5_000);
        assertThat(snapshots).isOne();

        applied++;
        scheduler.advance(5_000);
        assertThat(snapshots).isEqualTo(2);

        applied++;
        scheduler.advance(60_000);
        assertThat(snapshots).isEqualTo(2);
    }
}
