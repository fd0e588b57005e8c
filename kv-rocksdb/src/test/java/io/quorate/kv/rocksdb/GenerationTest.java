package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Settings;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GenerationTest {

    @TempDir Path scratch;

    private static void write(Generation generation, KvOperation operation) throws IOException {
        Change change = new Change(generation);
        change.add(new PositionedOperation(generation.position() + 1, operation));
        generation.write(change);
    }

    @Test
    void changesAreWrittenWhileAFlushLooksThroughDroppedFamilies() throws Exception {
        Stores.open(scratch, false).close();
        RocksTuning tuning = RocksTuning.of(Settings.defaults(new RocksKvStoreProvider()), false);
        Generation generation = Generation.open(scratch.resolve("db-1"), tuning);
        write(generation, Stores.create("b"));
        write(generation, Stores.drop("b"));

        CompletableFuture<Void> flushed = new CompletableFuture<>();
        Thread flush =
                new Thread(
                        () -> {
                            try {
                                generation.flushThrough(generation.position());
                                flushed.complete(null);
                            } catch (IOException | RuntimeException e) {
                                flushed.completeExceptionally(e);
                            }
                        });
        // Who looks whether a view reads a family waits for this lock.
        synchronized (generation) {
            flush.start();
            awaitBlocked(flush);
            write(generation, Stores.put(Stores.MAIN, "k", "v"));
        }

        assertThat(flushed).succeedsWithin(30, TimeUnit.SECONDS);
        generation.close();
    }

    private static void awaitBlocked(Thread thread) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (thread.getState() != Thread.State.BLOCKED) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            Thread.onSpinWait();
        }
    }
}
