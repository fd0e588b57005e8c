package io.quorate.runtime.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WalThreadsTest {

    @Test
    void theCommitThreadDoesNotWaitForItself() throws Exception {
        WalThreads threads = new WalThreads("test", () -> {});
        WalLanes lanes = threads.lanes();
        CountDownLatch ran = new CountDownLatch(1);

        lanes.commit().execute(() -> lanes.commitAndWait().execute(ran::countDown));

        assertThat(ran.await(10, TimeUnit.SECONDS)).isTrue();
        threads.close();
    }

    @Test
    void aDirectoryThatStaysLockedIsReported() {
        IOException failure = new IOException("injected");
        WalThreads threads = new WalThreads("test", () -> {
            throw failure;
        });

        assertThatThrownBy(threads::close).hasCause(failure);
    }
}
