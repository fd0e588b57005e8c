package io.quorate.server.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ThreadSchedulerTest {

    @Test
    void aBlockingTaskThatHangsDelaysNoOther() throws Exception {
        ThreadScheduler scheduler = new ThreadScheduler();
        CompletableFuture<Boolean> disk = new CompletableFuture<>();
        CompletableFuture<Boolean> other = new CompletableFuture<>();
        try {
            scheduler.blocking(disk::join);
            scheduler.blocking(() -> other.complete(true));
            assertThat(other.get(30, TimeUnit.SECONDS)).isTrue();
        } finally {
            disk.complete(true);
            scheduler.stop();
        }
    }
}
