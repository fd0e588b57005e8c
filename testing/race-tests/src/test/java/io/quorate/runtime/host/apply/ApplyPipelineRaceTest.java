package io.quorate.runtime.host.apply;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.Echo;
import io.quorate.api.Replicas;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.runtime.host.request.SingleProposal;
import io.quorate.runtime.storage.Storages;
import java.util.concurrent.atomic.AtomicInteger;

class ApplyPipelineRaceTest {

    @RaceTest(
            @Planted(
                    in = ApplyPipeline.class,
                    right = "hasTask = true; lanes.apply(() -> run(task));",
                    wrong = "lanes.apply(() -> run(task)); hasTask = true;"))
    void decisionsAreAppliedOnceAndReportedAfterTheirResults() {
        explore(100, () -> {
            World world = new World();
            concurrently(
                    () -> {
                        world.pipeline.runIfIdle(() -> {});
                        world.decide();
                        world.decide();
                        world.lanes.loop.runAll();
                    },
                    world.lanes.apply::runAll);
            world.lanes.settle();
            check(world.state.commands.size() == 2 && world.pipeline.applied() == 2, "each once");
            check(!world.pipeline.isBusy() && !world.pipeline.hasTask(), "it is idle");
        });
    }

    @RaceTest(
            @Planted(
                    in = GuardedStateMachine.class,
                    right =
                            "private synchronized void enter() { if (isClosed) { throw new ConsensusError.Closed().asException(); } caller = Thread.currentThread();",
                    wrong =
                            "private void enter() { if (isClosed) { throw new ConsensusError.Closed().asException(); } synchronized (this) { caller = Thread.currentThread(); }"))
    void theStateMachineIsNotCalledAfterClose() {
        explore(150, () -> {
            World world = new World();
            AtomicInteger atClose = new AtomicInteger();
            world.pipeline.runIfIdle(world.state.batches::incrementAndGet);
            world.decide();
            concurrently(
                    world.lanes.apply::runAll,
                    () -> {
                        world.guarded.isInCall();
                        world.guarded.beginClose();
                    },
                    () -> {
                        world.guarded.close();
                        atClose.set(world.state.batches.get());
                    });
            check(world.state.batches.get() == atClose.get(), "no call ends after the close");
        });
    }

    private static final class World {
        final QueuedLanes lanes = new QueuedLanes();
        final Echo state = new Echo();
        final GuardedStateMachine guarded = new GuardedStateMachine(Replicas.context(Storages.inMemory(), state));
        final AtomicInteger results = new AtomicInteger();
        final ApplyPipeline pipeline = new ApplyPipeline(
                guarded,
                lanes,
                new ApplyPace(lanes, Runnable::run),
                (newest, count) -> {},
                position -> lanes.loop(() -> applied(position)),
                failure -> {
                    throw failure;
                });

        void decide() {
            long position = pipeline.decided() + 1;
            SingleProposal proposal = new SingleProposal(1, 0, results::addAndGet);
            proposal.assign(position, 1);
            pipeline.add(position, 1, Bytes.EMPTY, proposal);
            pipeline.advance(true, Long.MAX_VALUE);
        }

        private void applied(long position) {
            check(results.get() == position, "the results come first");
            pipeline.batchDone(position);
            pipeline.advance(true, Long.MAX_VALUE);
        }
    }
}
