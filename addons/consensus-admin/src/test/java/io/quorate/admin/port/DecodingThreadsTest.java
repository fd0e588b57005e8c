package io.quorate.admin.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DecodingThreadsTest {

    private final ExecutorService loop = Executors.newSingleThreadExecutor();
    private final DecodingThreads threads = new DecodingThreads(loop);
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore release = new Semaphore(0);

    @AfterEach
    void close() {
        release.release(100);
        threads.close();
        loop.close();
    }

    private <T> CompletableFuture<T> decode(String user, Supplier<T> decoder) {
        return threads.of(user).run(1, decoder).toCompletableFuture();
    }

    private CompletableFuture<Boolean> hang(String user) {
        CompletableFuture<Boolean> result = decode(user, () -> {
            begun.release();
            release.acquireUninterruptibly();
            return true;
        });
        begun.acquireUninterruptibly();
        return result;
    }

    @Test
    void slowInputsOfOneUserHoldUpNoOtherUser() {
        List<Integer> order = new ArrayList<>();
        hang("slow");
        CompletableFuture<?>[] behind = IntStream.range(0, 300)
                .mapToObj(number -> decode("slow", () -> number).thenAccept(order::add))
                .toArray(CompletableFuture<?>[]::new);

        assertThat(decode("other", () -> 1).join()).isEqualTo(1);

        assertThat(order).isEmpty();
        release.release();
        CompletableFuture.allOf(behind).join();
        assertThat(order).hasSize(300).isSorted();
    }

    @Test
    void endlessInputsShutOutOnlyTheirOwnUsers() {
        for (int i = 0; i < 8; i++) {
            CompletableFuture<Boolean> endless = hang("user " + i % 2);
            for (int period = 0; period < 5; period++) {
                threads.watch();
            }
            assertThatThrownBy(endless::join).hasMessageContaining("within 2000 ms");
        }

        assertThatThrownBy(decode("user 0", () -> 1)::join).hasMessageContaining("hangs");
        assertThat(decode("other", () -> 1).join()).isEqualTo(1);
    }
}
