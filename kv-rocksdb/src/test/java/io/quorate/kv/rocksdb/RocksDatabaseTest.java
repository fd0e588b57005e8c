package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Settings;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RocksDatabaseTest {

    @TempDir
    Path scratch;

    private static void write(RocksDatabase database, KvOperation operation) throws IOException {
        PendingWrite change = new PendingWrite(database, database::reserveFamilies);
        change.addAll(List.of(new PositionedOperation(database.position() + 1, operation)));
        database.write(change);
    }

    @Test
    void changesAreWrittenWhileAFlushChecksDroppedFamilies() throws Exception {
        Stores.open(scratch, false).close();
        RocksTuning tuning = RocksTuning.of(Settings.defaults(new RocksKvStoreProvider()), false);
        RocksDatabase database = DatabaseOpening.writable(scratch.resolve("db-1"), tuning);
        write(database, Stores.create("b"));
        for (int i = 0; i <= SmallFamily.ENTRIES_MAX; i++) {
            write(database, Stores.put("b", "k" + i, "v"));
        }
        write(database, Stores.drop("b"));

        CompletableFuture<Void> flushed = new CompletableFuture<>();
        Thread flush = new Thread(() -> {
            try {
                database.flushThrough(database.position());
                flushed.complete(null);
            } catch (IOException | RuntimeException e) {
                flushed.completeExceptionally(e);
            }
        });
        // Who looks whether a view reads a family waits for this lock.
        synchronized (database.views()) {
            flush.start();
            awaitBlocked(flush);
            write(database, Stores.put(Stores.MAIN, "k", "v"));
        }

        assertThat(flushed).succeedsWithin(30, TimeUnit.SECONDS);
        database.close();
    }

    private static void awaitBlocked(Thread thread) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (thread.getState() != Thread.State.BLOCKED) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            Thread.onSpinWait();
        }
    }
}
