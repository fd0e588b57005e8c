package io.quorate.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BackgroundSyncTest {
    private static final int STEP = 100;

    private final AtomicInteger syncs = new AtomicInteger();

    /** Ends the syncs, and tells whether they succeed. */
    private final CompletableFuture<Boolean> outcome = new CompletableFuture<>();

    private final DiskFile file = (DiskFile) Proxy.newProxyInstance(
            DiskFile.class.getClassLoader(), new Class<?>[] {DiskFile.class}, (proxy, method, arguments) -> {
                syncs.incrementAndGet();
                if (!outcome.join()) {
                    throw new IOException("lost");
                }
                return null;
            });
    private final BackgroundSync sync = new BackgroundSync(new IncrementalSync(file, STEP, () -> 0), "snapshot-export");

    @Test
    void theWriterGoesOnDuringASyncAndEachStepIsSynced() throws IOException {
        sync.written(STEP);
        sync.written(STEP - 1);
        outcome.complete(true);
        sync.written(1);
        sync.written(STEP - 1);
        sync.close();

        assertThat(syncs).hasValue(2);
    }

    @Test
    void theNextStepWaitsForTheSyncAndIsNotSyncedAfterAFailure() throws IOException {
        sync.written(STEP);
        outcome.complete(false);

        assertThatIOException().isThrownBy(() -> sync.written(STEP)).withMessage("lost");
        sync.close();
        assertThat(syncs).hasValue(1);
    }

    @Test
    void closingReportsAFailureOfTheLastSync() throws IOException {
        sync.written(STEP);
        outcome.complete(false);

        assertThatIOException().isThrownBy(sync::close).withMessage("lost");
    }
}
