package io.quorate.runtime.digest;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Echo;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import io.quorate.runtime.digest.DigestMessages.Request;
import io.quorate.runtime.digest.DigestMessages.Stage;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.server.digest.IntervalDigests;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

class DigestRaceTest {

    @RaceTest(@Planted(in = StateReader.class, right = "if (isClosed) { close(); }", wrong = ""))
    void aDigestDuringACloseLeavesNoSnapshotOpen() {
        explore(100, () -> {
            Echo state = new Echo();
            QueuedLanes lanes = new QueuedLanes();
            StateReader reader =
                    new StateReader(state, lanes, SpoolFolder.NONE, new Progress(OperationProgress.Kind.DIGEST));
            AtomicReference<CompletableFuture<?>> reading = new AtomicReference<>();
            concurrently(() -> reading.set(reader.read()), lanes.background::runAll, reader::close);
            check(reading.get().isDone() && state.openSnapshots.get() == 0, "it has ended");
        });
    }

    @RaceTest({
        @Planted(
                in = StateReader.class,
                right = "running.hash.cancel(); running.lock.lock(); running.endAndUnlock();",
                wrong = "running.hash.cancel(); if (running.lock.tryLock()) { running.endAndUnlock(); }"),
        @Planted(in = Samples.class, right = "synchronized boolean claim", wrong = "boolean claim")
    })
    void aRequestIsAnsweredWhileTheEngineUsesTheState() {
        explore(100, () -> {
            Echo state = new Echo();
            QueuedLanes lanes = new QueuedLanes();
            StateReader reader =
                    new StateReader(state, lanes, SpoolFolder.NONE, new Progress(OperationProgress.Kind.DIGEST));
            Samples samples = new Samples(() -> 0, 0, true, reader, () -> 0);
            StateMachine machine = new ObservedStateMachine(state, samples, reader, new Silent(), SpoolFolder.NONE);
            Request request = new Request(1, 1, true, 0);
            samples.answer(request);
            Runnable apply = () -> machine.apply(List.of(new Decision(1, 1, Bytes.wrap(new byte[] {1}))));
            concurrently(apply::run, () -> samples.answer(request));
            concurrently(
                    () -> {
                        machine.prepareSnapshot().close();
                    },
                    lanes.background::runAll,
                    () -> {
                        samples.answer(request);
                        samples.gave(1, Bytes.EMPTY);
                    });
            Stage stage = samples.answer(request).stage();
            check(stage == Stage.DONE || stage == Stage.MISSED, "the request has ended");
            check(!state.hasOverlapped && state.openSnapshots.get() == 0, "one snapshot at a time");
        });
    }

    @RaceTest(
            @Planted(
                    in = IntervalDigests.class,
                    right = "synchronized (kept) { return new TreeMap<>(kept); }",
                    wrong = "return new TreeMap<>(kept);"))
    void intervalsAreHashedOneAtATime() {
        explore(60, () -> {
            Echo state = new Echo();
            TaskQueue worker = new TaskQueue();
            IntervalDigests digests = new IntervalDigests(1, state::prepareSnapshot, worker, () -> 0);
            digests.reached(1);
            concurrently(
                    () -> {
                        digests.reached(2);
                        digests.reached(4);
                    },
                    worker::runAll,
                    digests::kept,
                    digests::recent);
            worker.runAll();
            check(digests.kept().containsKey(1L), "the digest is kept");
            check(!state.hasOverlapped && state.openSnapshots.get() == 0, "one snapshot at a time");
        });
    }

    private static final class Silent implements ObservedStateMachine.Listener {

        @Override
        public void onProgress() {}

        @Override
        public void onRejection() {}
    }
}
