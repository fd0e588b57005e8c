package io.quorate.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StateCopiesTest {

    private static final BackupOrigin ORIGIN = BackupOrigin.ofServer(new ClusterId("c"), NodeId.of(1));

    /** A copy that is being made. Its position ends that. */
    private record Making(BackupJob job, CompletableFuture<Long> position) {}

    private final StateCopies copies = new StateCopies();
    private final BlockingQueue<Making> begun = new LinkedBlockingQueue<>();
    private final AtomicInteger deleted = new AtomicInteger();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    /** Returns once the request makes a copy, or has joined one. */
    private Future<BackupSource> request(long position, AtomicBoolean isGone) {
        BackupJob job = new BackupJob(isGone::get);
        Future<BackupSource> source = threads.submit(() -> copies.obtain(Path.of("folder"), position, job, this::make));
        while (job.progress().read().isEmpty() && !source.isDone()) {
            LockSupport.parkNanos(1_000_000);
        }
        return source;
    }

    private Future<BackupSource> request(long position) {
        return request(position, new AtomicBoolean());
    }

    private BackupSource make(BackupJob job) throws IOException, InterruptedException {
        Making making = new Making(job, new CompletableFuture<>());
        job.progress().begin("copies");
        begun.add(making);
        long position = job.await(making.position);
        return new BackupSource(
                BackupInfo.of(ORIGIN, "raft", position, 0), 0, out -> position, deleted::incrementAndGet);
    }

    @Test
    void backupsShareACopyOnlyIfItHasTheirWritesAndTheLastDeletesIt() throws Exception {
        Future<BackupSource> first = request(5);
        Future<BackupSource> covered = request(5);
        Future<BackupSource> later = request(6);

        begun.take().position.complete(5L);
        assertThat(covered.get().info().position()).isEqualTo(5);
        Making next = begun.take();
        first.get().close();
        assertThat(deleted).hasValue(0);
        covered.get().close();
        assertThat(deleted).hasValue(1);

        next.position.complete(6L);
        assertThat(later.get().info().position()).isEqualTo(6);
        assertThat(begun).isEmpty();
    }

    @Test
    void aCopyIsGivenUpOnlyWhenAllItsCallersHaveGone() throws Exception {
        AtomicBoolean isFirstGone = new AtomicBoolean();
        AtomicBoolean isSecondGone = new AtomicBoolean();
        Future<BackupSource> first = request(1, isFirstGone);
        Future<BackupSource> second = request(1, isSecondGone);

        isFirstGone.set(true);
        assertThat(begun.take().job.isAbandoned().getAsBoolean()).isFalse();
        isSecondGone.set(true);

        assertThatThrownBy(first::get).hasMessageContaining("nobody waits");
        assertThatThrownBy(second::get).hasMessageContaining("nobody waits");
    }
}
