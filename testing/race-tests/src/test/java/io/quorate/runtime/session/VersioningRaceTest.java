package io.quorate.runtime.session;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ProposalResult;
import io.quorate.api.QueuedEngine;
import io.quorate.api.Replicas;
import io.quorate.api.SubmitLimits;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.runtime.poll.Polls;
import io.quorate.runtime.storage.Storages;
import io.quorate.runtime.support.OpenResults;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** The {@link Stamper} and the {@link VersionCheck} of a new group with one member. */
class VersioningRaceTest {

    private static final long NOW_MILLIS = 1_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");

    @RaceTest(
            @Planted(
                    in = Stamper.class,
                    right = "if (isReading.compareAndSet(false, true)) {",
                    wrong = "if (!isReading.get()) { isReading.set(true);"))
    void theFirstCommandsShareOneReadAndGetTheTime() {
        explore(60, () -> {
            World world = new World();
            concurrently(() -> world.propose(A), () -> world.propose(B));
            world.checkAllStamped();
            check(readsOf(world.engine) == 1, "one read serves both");
        });
    }

    @RaceTest(@Planted(in = Stamper.class, right = "volatile long readEpoch", wrong = "long readEpoch"))
    void aCommandThatMeetsTheBeginOfTheTableGetsTheTime() {
        explore(30, () -> {
            World world = new World();
            world.propose(A);
            concurrently(() -> world.propose(B), () -> {
                world.engine.requests.runAll();
                world.lanes.timers.runNext();
                world.engine.requests.runAll();
            });
            world.checkAllStamped();
        });
    }

    @RaceTest({
        @Planted(
                in = VersionCheck.class,
                right = "Shared running = byVersion.putIfAbsent(version, fresh);",
                wrong =
                        "Shared running = byVersion.get(version); if (running == null) { byVersion.put(version, fresh); }"),
        @Planted(
                in = VersionCheck.class,
                right = "return running.commands.incrementAndGet()",
                wrong = "int count = running.commands.get() + 1; running.commands.set(count); return count"),
        @Planted(
                in = VersionCheck.class,
                right = "running.commands.incrementAndGet() < polls.countMax()",
                wrong = "running.commands.get() + 1 < polls.countMax() && running.commands.incrementAndGet() > 0")
    })
    void commandsShareOneCheckUpToTheLimit() {
        explore(40, () -> {
            Checks checks = new Checks();
            concurrently(checks::await, checks::await);
            checks.await();
            checks.checkTwoShareOne();
        });
        explore(30, () -> {
            Checks checks = new Checks();
            checks.await();
            concurrently(checks::await, checks::await);
            checks.checkTwoShareOne();
        });
    }

    @RaceTest(@Planted(in = OpenResults.class, right = "failure = why;", wrong = ""))
    void aCommandWhoseCheckMeetsTheCloseEnds() {
        explore(100, () -> {
            World world = new World();
            world.propose(VersionedClock.NEW_COMMAND);
            concurrently(world.engine.requests::runAll, world.sessions::close);
            check(world.results.stream().allMatch(Replicas::isDone), "it has ended");
        });
    }

    /** Each read that the engine has served has counted its refusals down from 0. */
    private static int readsOf(QueuedEngine engine) {
        return -engine.refusals.get();
    }

    /** A check for which two commands may wait. It ends before it would ask the clocks. */
    private static final class Checks {
        final VersionedClock state = new VersionedClock();
        final QueuedLanes lanes = new QueuedLanes();
        final QueuedEngine engine = new QueuedEngine(state);
        final Polls polls = new Polls(lanes, Duration.ofMillis(5), 2);
        final VersionCheck versions = new VersionCheck(
                engine,
                new ReplicatedContext(state, new SessionRows(false), () -> 0),
                null,
                new ReadRetries(engine, lanes, TIMEOUT, 10, () -> null),
                polls,
                TIMEOUT,
                lanes::nanoTime);
        final List<CompletionStage<?>> results = new CopyOnWriteArrayList<>();

        void await() {
            results.add(versions.await(1));
        }

        void checkTwoShareOne() {
            check(results.stream().filter(Replicas::isDone).count() == 1, "the third command is refused");
            polls.fail(new ConsensusError.Closed());
            engine.requests.runAll();
            check(readsOf(engine) == 1, "one read serves the others");
            check(results.stream().allMatch(Replicas::isDone), "each has ended");
        }
    }

    private static final class World {
        final QueuedLanes lanes = new QueuedLanes();
        final ReplicaSessions sessions = new ReplicaSessions(
                Replicas.context(Storages.inMemory(), new VersionedClock()),
                SubmitLimits.DEFAULT,
                lanes,
                () -> NOW_MILLIS);
        final QueuedEngine engine = new QueuedEngine(sessions.stateMachine());
        final List<CompletionStage<ProposalResult>> results = new CopyOnWriteArrayList<>();

        World() {
            sessions.start(engine);
        }

        void propose(Bytes command) {
            results.add(sessions.propose(command));
        }

        void checkAllStamped() {
            while (engine.requests.runNext() || lanes.timers.runNext()) {}
            results.forEach(result -> check(
                    result.toCompletableFuture().getNow(null) instanceof ProposalResult.Decided decided
                            && Long.parseLong(decided.result().toUtf8()) >= NOW_MILLIS,
                    "it is applied with the leader's time"));
        }
    }
}
