package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.node.TestNodes;
import io.quorate.server.thread.ThreadScheduler;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HistoryReleaseTest {

    private static final int SMALL = 5_000;

    private final VersionedStore store = new VersionedStore(new FakeKvStore(), new KeptWindow(1 << 20, 1 << 20));
    private final StandaloneStore standalone = StandaloneStore.of(store, KvLimits.DEFAULT);
    private final ReplicatedDatabase database = standalone.database();
    private final ThreadScheduler scheduler = new ThreadScheduler();

    @AfterEach
    void close() {
        scheduler.stop();
        standalone.close();
    }

    /** Overwrites a few keys many times. */
    private void write(int times, int size) {
        CompletableFuture.allOf(IntStream.range(0, times)
                        .mapToObj(i -> put("k" + i % 10, (byte) i, size))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    private CompletableFuture<Long> put(String key, byte fill, int size) {
        byte[] value = new byte[size];
        Arrays.fill(value, fill);
        return database.write(new KvOperation.Put("default", Bytes.utf8(key), Bytes.wrap(value)))
                .toCompletableFuture();
    }

    /** Large values push all small ones out of the window at once. */
    private void leaveManyOutdated() {
        write(SMALL, 1);
        write(30, 100_000);
        assertThat(store.outdated()).isGreaterThan(SMALL / 2);
    }

    @Test
    void versionsThatNobodyMayReadAreDeletedWithoutMoreWrites() {
        leaveManyOutdated();

        new HistoryRelease(store, database, () -> true, scheduler).start();
        // The store publishes the two numbers one after the other.
        TestNodes.await(() -> store.outdated() == 0 && store.stats().historyVersions() < 20);

        assertThat(store.stats().historyBytes()).isLessThanOrEqualTo(1 << 20);
    }

    @Test
    void changesAfterAQuietTimeStartAnotherCheck() {
        AtomicInteger checks = new AtomicInteger();
        new HistoryRelease(store, database, () -> checks.incrementAndGet() < 0, scheduler).start();
        leaveManyOutdated();
        TestNodes.await(() -> checks.get() > 0);
    }

    @Test
    void aNewLeaderDeletesWhatWasLeftWithoutMoreWrites() {
        leaveManyOutdated();
        AtomicInteger asked = new AtomicInteger();
        new HistoryRelease(store, database, () -> asked.incrementAndGet() > 1, scheduler).start();
        TestNodes.await(() -> store.outdated() == 0);
    }

    @Test
    void nodeThatDoesNotLeadLeavesItToTheLeader() {
        leaveManyOutdated();
        long position = store.appliedPosition();

        new HistoryRelease(store, database, () -> false, scheduler)
                .release()
                .toCompletableFuture()
                .join();

        assertThat(store.appliedPosition()).isEqualTo(position);
    }
}
