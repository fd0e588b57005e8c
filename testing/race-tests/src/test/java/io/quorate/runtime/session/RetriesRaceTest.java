package io.quorate.runtime.session;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.ConsensusError;
import io.quorate.api.Echo;
import io.quorate.api.QueuedEngine;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Replicas;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.runtime.poll.Alarm;
import io.quorate.runtime.poll.Polls;
import io.quorate.runtime.support.OpenResults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

class RetriesRaceTest {

    private static final ConsensusError CLOSED = new ConsensusError.Closed();

    @RaceTest(@Planted(in = ReadRetries.class, right = "synchronized boolean postpone", wrong = "boolean postpone"))
    void everyReadIsRetriedUntilItIsServed() {
        explore(60, () -> {
            Reads reads = new Reads();
            concurrently(reads::start, reads.engine.requests::runAll, reads.lanes.timers::runAll);
            while (reads.engine.requests.runNext() || reads.lanes.timers.runNext()) {}
            reads.checkEnded();
        });
    }

    @RaceTest({
        @Planted(in = ReadRetries.class, right = "if (failure != null || waiting.size()", wrong = "if (waiting.size()")
    })
    void everyReadEndsWhenTheRetriesFail() {
        explore(100, () -> {
            Reads reads = new Reads();
            concurrently(reads::start, reads.engine.requests::runAll, () -> {
                reads.retries.fail(CLOSED);
                reads.lanes.close();
            });
            reads.engine.requests.runAll();
            reads.checkEnded();
        });
    }

    @RaceTest(@Planted(in = OpenResults.class, right = "failure = why;", wrong = ""))
    void everyWaitEnds() {
        explore(100, () -> {
            QueuedLanes lanes = new QueuedLanes();
            Polls polls = new Polls(lanes, Duration.ofMillis(5), 10);
            List<CompletableFuture<Long>> results = new CopyOnWriteArrayList<>();
            Schedules.Action wait =
                    () -> results.add(polls.until(nanos -> Optional.of(nanos).filter(waited -> waited > 0)));
            wait.run();
            concurrently(wait, lanes.timers::runAll);
            lanes.timers.runAll();
            check(results.stream().allMatch(Replicas::hasSucceeded), "each is checked again");
            concurrently(wait, () -> polls.fail(CLOSED));
            check(results.stream().allMatch(Replicas::isDone), "each has ended");
        });
    }

    @RaceTest(
            @Planted(
                    in = Alarm.class,
                    right = "isSet = false; } task.run();",
                    wrong = "} task.run(); synchronized (this) { isSet = false; }"))
    void anAlarmRingsAfterEachRequest() {
        explore(100, () -> {
            QueuedLanes lanes = new QueuedLanes();
            AtomicInteger changes = new AtomicInteger();
            AtomicInteger seen = new AtomicInteger();
            Alarm alarm = new Alarm(lanes, () -> seen.set(changes.get()));
            alarm.ringWithin(2);
            concurrently(
                    lanes.timers::runAll,
                    () -> {
                        changes.incrementAndGet();
                        alarm.ringWithin(3);
                    },
                    () -> alarm.ringWithin(1));
            lanes.timers.runAll();
            check(seen.get() == 1, "the task has seen the change");
        });
    }

    /** Two reads at the engine, which refuses the first. */
    private static final class Reads {
        final QueuedLanes lanes = new QueuedLanes();
        final QueuedEngine engine = new QueuedEngine(new Echo());
        final ReadRetries retries = new ReadRetries(engine, lanes, Duration.ofSeconds(1), 10, () -> null);
        final List<CompletionStage<ReadResult>> results = new ArrayList<>();

        Reads() {
            engine.refusals.set(1);
            start();
            start();
        }

        void start() {
            results.add(retries.read(ReadMode.LINEARIZABLE));
        }

        void checkEnded() {
            check(results.stream().allMatch(Replicas::isDone), "each has ended");
        }
    }
}
