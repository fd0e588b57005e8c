package io.quorate.api;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

class StateLockRaceTest {

    @RaceTest(
            @Planted(in = StateLock.class, right = "permit.release(); runQueries(false);", wrong = "permit.release();"))
    void everyQueryRunsButNoneDuringAChange() {
        explore(50, () -> {
            StateLock lock = new StateLock();
            AtomicReference<CompletionStage<?>> query = new AtomicReference<>();
            concurrently(
                    () -> {
                        lock.lock();
                        lock.unlock();
                    },
                    () -> query.set(lock.query(() -> true, Runnable::run)));
            check(Replicas.isDone(query.get()), "it has run");
        });
        explore(150, () -> {
            StateLock lock = new StateLock();
            AtomicBoolean isChanging = new AtomicBoolean();
            List<CompletionStage<Boolean>> queries = new CopyOnWriteArrayList<>();
            concurrently(
                    () -> {
                        lock.lock();
                        isChanging.set(true);
                        isChanging.set(false);
                        lock.unlock();
                    },
                    () -> queries.add(lock.query(isChanging::get, Runnable::run)),
                    () -> queries.add(lock.query(isChanging::get, Runnable::run)));
            for (CompletionStage<Boolean> query : queries) {
                check(!query.toCompletableFuture().getNow(true), "it has run between changes");
            }
        });
    }
}
