package io.quorate.runtime.host.snapshot;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Echo;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.api.Replicas;
import io.quorate.api.SnapshotInfo;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.storage.Storages;
import java.util.concurrent.CompletableFuture;

class SnapshotTakerRaceTest {

    @RaceTest(
            @Planted(
                    in = SnapshotTaker.class,
                    right = "Attempt.run(prepared::close,",
                    wrong = "Attempt.run(() -> lanes.background(prepared::close),"))
    void theStateHasOneOpenSnapshotAtATime() {
        explore(100, () -> {
            QueuedLanes lanes = new QueuedLanes();
            Echo state = new Echo();
            state.skipTo(1);
            SnapshotTaker taker = new SnapshotTaker(
                    state,
                    Storages.inMemory().snapshots(0),
                    lanes,
                    new Host(lanes),
                    new Permits(1).new Holder(),
                    new Progress(OperationProgress.Kind.SNAPSHOT));
            CompletableFuture<Long> first = new CompletableFuture<>();
            CompletableFuture<Long> second = new CompletableFuture<>();
            first.thenRun(() -> taker.take(second));
            taker.take(first);
            lanes.apply.runAll();
            lanes.loop.runAll();
            concurrently(lanes.background::runAll, () -> {
                lanes.loop.runAll();
                lanes.apply.runAll();
            });
            lanes.settle();
            check(Replicas.hasSucceeded(first) && Replicas.hasSucceeded(second), "both are taken");
            check(!state.hasOverlapped && state.openSnapshots.get() == 0, "one after the other");
        });
    }

    private record Host(Lanes lanes) implements SnapshotTaker.Host {

        @Override
        public void onLoop(Runnable action) {
            lanes.loop(action);
        }

        @Override
        public Bytes headerFor(long position) {
            return Bytes.EMPTY;
        }

        @Override
        public void snapshotTaken(SnapshotInfo snapshot) {}

        @Override
        public void snapshotUnneeded() {}

        @Override
        public void snapshotFailed(ConsensusError why, Throwable cause) {
            throw new AssertionError(cause);
        }

        @Override
        public void stateMachineFailed(ConsensusError why, Throwable cause) {
            throw new AssertionError(cause);
        }
    }
}
