package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.node.TestNodes;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HistoryReleaseTest {

    private static final int SMALL = 5_000;

    private final VersionedStore store =
            new VersionedStore(new FakeKvStore(), new KeptWindow(1 << 20, 1 << 20));
    private final StandaloneDatabase database =
            new StandaloneDatabase(store, KvLimits.DEFAULT, Runnable::run, Runnable::run, () -> 9);

    @AfterEach
    void close() {
        database.close();
    }

    /** Overwrites a few keys many times. */
    private void write(int times, int size) {
        CompletableFuture.allOf(
                        IntStream.range(0, times)
                                .mapToObj(i -> put("k" + i % 10, (byte) i, size))
                                .toArray(CompletableFuture[]::new))
                .join();
    }

    private CompletableFuture<Long> put(String key, byte fill, int size) {
        byte[] value = new byte[size];
        Arrays.fill(value, fill);
        return database.put("default", Bytes.utf8(key), Bytes.wrap(value)).toCompletableFuture();
    }

    /** Large values push all small ones out of the window at once. */
    private void leaveManyOutdated() {
        write(SMALL, 1);
        write(30, 100_000);
        assertThat(store.outdated()).isGreaterThan(SMALL / 2);
    }

    @Test
    void versionsThatNobodyMayReadAreDeletedWithoutFurtherWrites() {
        leaveManyOutdated();

        new HistoryRelease(database, store::outdated, () -> true).run();

        assertThat(store.outdated()).isZero();
        assertThat(store.stats().historyVersions()).isLessThan(20);
        assertThat(store.stats().historyBytes()).isLessThanOrEqualTo(1 << 20);
    }

    @Test
    void changesAfterAQuietTimeStartAnotherCheck() {
        AtomicInteger looks = new AtomicInteger();
        IntSupplier outdated =
                () -> {
                    int left = store.outdated();
                    looks.incrementAndGet();
                    return left;
                };
        try (HistoryRelease release = new HistoryRelease(database, outdated, () -> false)) {
            release.start();
            TestNodes.await(() -> looks.get() >= 2);
            write(1, 1);
            TestNodes.await(() -> looks.get() > 2);
        }
    }

    @Test
    void aNewLeaderDeletesWhatWasLeftWithoutFurtherWrites() {
        leaveManyOutdated();
        AtomicInteger asked = new AtomicInteger();
        try (HistoryRelease release =
                new HistoryRelease(database, store::outdated, () -> asked.incrementAndGet() > 1)) {
            release.start();
            TestNodes.await(() -> store.outdated() == 0);
        }
    }

    @Test
    void nodeThatDoesNotLeadLeavesItToTheLeader() {
        leaveManyOutdated();
        long position = store.appliedPosition();

        new HistoryRelease(database, store::outdated, () -> false).run();

        assertThat(store.appliedPosition()).isEqualTo(position);
    }
}
