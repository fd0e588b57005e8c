package io.quorate.server.namespace;

import static io.quorate.api.Replicas.hasSucceeded;
import static io.quorate.api.Replicas.isDone;
import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.Transcript;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import java.util.List;
import java.util.concurrent.CompletionStage;

class ReplicaTasksRaceTest {

    @RaceTest(
            @Planted(
                    in = ReplicaTasks.class,
                    right = "MoreExecutors.newSequentialExecutor(this::enqueue)",
                    wrong = "this::enqueue"))
    void theTasksOfAGroupRunInOrderAndOneAtATime() {
        explore(60, () -> {
            TaskQueue threads = new TaskQueue();
            ReplicaTasks tasks = new ReplicaTasks(threads);
            Transcript<Integer> done = new Transcript<>();
            tasks.run(1, () -> done.add(1));
            concurrently(
                    () -> {
                        tasks.run(1, () -> done.add(2));
                        threads.runAll();
                    },
                    threads::runAll);
            threads.runAll();
            check(done.items().equals(List.of(1, 2)), "each task runs once, in order");
        });
    }

    @RaceTest(
            @Planted(
                    in = ReplicaTasks.class,
                    right = "work.readLock().lock(); try { requireOpen();",
                    wrong = "requireOpen(); work.readLock().lock(); try {"))
    void taskThatMeetsTheCloseEndsBeforeItOrIsRefused() {
        explore(60, () -> {
            TaskQueue threads = new TaskQueue();
            ReplicaTasks tasks = new ReplicaTasks(threads);
            Transcript<Integer> done = new Transcript<>();
            CompletionStage<?> outcome = tasks.run(1, () -> done.add(1));
            concurrently(threads::runAll, () -> {
                tasks.close();
                done.end();
            });
            check(isDone(outcome), "the task has an outcome");
            check(done.items().size() == (hasSucceeded(outcome) ? 1 : 0), "it fails only if it has not run");
        });
    }
}
