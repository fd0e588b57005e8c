package io.quorate.kv.rocksdb;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.kv.fake.Transcript;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

class StoreLocksRaceTest {

    @RaceTest(
            @Planted(
                    in = StoreLocks.class,
                    right = "return holding(familiesFixed, () -> holding(access.writeLock(), action));",
                    wrong = "return holding(familiesFixed, action);"))
    void nothingUsesAClosedDatabase() {
        explore(120, () -> {
            closeBeside((locks, use) -> locks.read(use));
            closeBeside((locks, use) -> locks.write(use));
            closeBeside((locks, use) -> locks.withFixedFamilies(() -> {
                locks.requireOpen();
                return use.run();
            }));
        });
    }

    @RaceTest(
            @Planted(
                    in = StoreLocks.class,
                    right = "<T> T write(Action<T> write) { return unchecked(writing,",
                    wrong = "<T> T write(Action<T> write) { return unchecked(new ReentrantLock(),"))
    void noWriteFollowsAFailedOne() {
        explore(20, () -> {
            StoreLocks locks = new StoreLocks("store", false);
            Transcript<String> writes = new Transcript<>();
            concurrently(
                    () -> {
                        try {
                            locks.write(() -> {
                                writes.end();
                                throw new IOException("the disk has failed");
                            });
                        } catch (UncheckedIOException expected) {
                            return;
                        }
                    },
                    () -> locks.writeUnlessFailed(() -> {
                        writes.add("write");
                        return Optional.empty();
                    }));
            check(writes.hasEnded(), "the failed write is the last");
        });
    }

    private interface Call {
        void run(StoreLocks locks, StoreLocks.Action<Boolean> use) throws IOException;
    }

    private static void closeBeside(Call call) throws InterruptedException {
        StoreLocks locks = new StoreLocks("store", false);
        AtomicBoolean isFreed = new AtomicBoolean();
        StoreLocks.Action<Boolean> use = () -> {
            check(!isFreed.get(), "the database is open");
            return true;
        };
        concurrently(() -> unlessClosed(() -> call.run(locks, use)), () -> locks.closeOnce(() -> isFreed.set(true)));
    }

    private static void unlessClosed(Schedules.Action call) throws Exception {
        try {
            call.run();
        } catch (ConsensusException e) {
            check(e.error() instanceof ConsensusError.Closed, "only the close fails a call");
        }
    }
}
