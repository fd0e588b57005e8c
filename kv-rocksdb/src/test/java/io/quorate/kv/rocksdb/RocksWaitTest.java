package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.kv.KvStore;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Writes that RocksDB has stopped, as it does on a full disk. Here it pauses its own work. */
final class RocksWaitTest {

    @TempDir
    Path scratch;

    private RocksKvStore store;
    private RocksDB db;

    @BeforeEach
    void pause() throws RocksDBException {
        store = Stores.open(scratch.resolve("a"), false);
        db = store.database().rocksDb();
        db.pauseBackgroundWork();
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            Thread.onSpinWait();
        }
    }

    /** The common pool of Java 25 has one thread on two processors, and these tasks block. */
    private static CompletableFuture<Void> inOwnThread(Runnable task) {
        return CompletableFuture.runAsync(task, each -> new Thread(each).start());
    }

    private boolean isStopped() {
        try {
            return db.getLongProperty("rocksdb.is-write-stopped") != 0;
        } catch (RocksDBException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean isClosed(KvStore store) {
        try {
            store.appliedPosition();
            return false;
        } catch (ConsensusException e) {
            return e.error().equals(new ConsensusError.Closed());
        }
    }

    private void writeUntilThatFails() {
        String value = "v".repeat(10_000);
        while (true) {
            Stores.apply(store, Stores.put(Stores.MAIN, "k" + store.appliedPosition(), value));
        }
    }

    @Test
    void aWriteThatWaitsForSpaceDoesNotKeepTheStoreFromClosing() throws Exception {
        CompletableFuture<Void> writer = inOwnThread(this::writeUntilThatFails);
        await(this::isStopped);
        CompletableFuture<Void> closing = inOwnThread(store::close);
        await(() -> isClosed(store));
        db.continueBackgroundWork();
        closing.get(30, TimeUnit.SECONDS);
        assertThatThrownBy(() -> writer.get(30, TimeUnit.SECONDS)).hasCause(new ConsensusError.Closed().asException());
    }

    /** Then RocksDB stops writes now and then, and does not let them go on. */
    @Test
    void aStoreThatHasNoSpaceToCompactCloses() throws Exception {
        store.database().space().setMaxAllowedSpaceUsage(1L << 50);
        store.database().space().setCompactionBufferSize(1L << 60);
        db.continueBackgroundWork();
        CompletableFuture<Void> writer = inOwnThread(this::writeUntilThatFails);
        await(this::isStopped);
        inOwnThread(store::close).get(30, TimeUnit.SECONDS);
        assertThatThrownBy(() -> writer.get(30, TimeUnit.SECONDS)).hasCause(new ConsensusError.Closed().asException());
    }

    @Test
    void aStoreThatClosesWhileWritesAreStoppedKeepsItsBufferedOnes() throws Exception {
        store.database().abortWaits();
        assertDiskIsFull(this::writeUntilThatFails);
        Stores.apply(store, Stores.put(Stores.MAIN, "buffered", "v"));
        CompletableFuture<Void> closing = inOwnThread(store::close);
        await(() -> isClosed(store));
        db.continueBackgroundWork();
        closing.get(30, TimeUnit.SECONDS);
        try (KvStore reopened = Stores.open(scratch.resolve("a"), false)) {
            assertThat(Stores.get(reopened, Stores.MAIN, "buffered")).contains("v");
        }
    }

    /** Otherwise each try leaves one behind. */
    @Test
    void aColumnFamilyThatWaitsForSpaceIsCreatedOnce() throws Exception {
        store.database().abortWaits();
        assertDiskIsFull(this::writeUntilThatFails);
        for (int i = 0; i < 5; i++) {
            assertDiskIsFull(() -> Stores.apply(store, Stores.create("b"), Stores.create("c")));
        }
        db.continueBackgroundWork();
        Stores.apply(store, Stores.create("b"), Stores.create("c"));
        Stores.apply(store, Stores.put("b", "k", "in b"), Stores.put("c", "k", "in c"));
        assertThat(Stores.get(store, "b", "k")).contains("in b");
        try (Options options = new Options()) {
            String database = store.database().directory().toString();
            assertThat(RocksDB.listColumnFamilies(options, database))
                    .hasSizeLessThanOrEqualTo(4 + StoreUpkeep.SPARES_MIN);
        }
        store.close();
    }

    /** A thread that is interrupted does not try again. */
    private static void assertDiskIsFull(ThrowingCallable write) {
        Thread.currentThread().interrupt();
        assertThatThrownBy(write).isInstanceOf(UncheckedIOException.class).hasCauseInstanceOf(StoreFullException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
