package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.etcd.program.Reply;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.batch.CallLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An error reaches the handler of its thread, wherever on a loop it is thrown. */
class UnexpectedFailuresTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Error error = new OutOfMemoryError("thrown by the test");
    private final CompletableFuture<Throwable> handled = new CompletableFuture<>();
    private final LoopThread loop = new LoopThread("test");

    @BeforeEach
    void installHandler() {
        loop.execute(() ->
                Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> handled.complete(failure)));
    }

    @AfterEach
    void stop() {
        loop.shutdown();
    }

    private Reply fail() {
        throw error;
    }

    @Test
    void errorOfATask() {
        loop.execute(this::fail);

        assertThat(handled).succeedsWithin(TIMEOUT).isSameAs(error);
    }

    @Test
    void errorOfTheLastActionOfAFuture() {
        CompletableFuture.completedFuture("")
                .whenCompleteAsync(UnexpectedFailures.reporting((value, failure) -> fail()), loop);

        assertThat(handled).succeedsWithin(TIMEOUT).isSameAs(error);
    }

    @Test
    void errorOfABatch() {
        RequestBatcher batcher = new RequestBatcher(
                CallLoop.of(loop, System::nanoTime),
                () -> 1_000,
                new BufferLimit(1 << 20, System::nanoTime),
                requests -> CompletableFuture.supplyAsync(this::fail, loop),
                () -> false,
                () -> 0);

        assertThat(batcher.submit(new Request.AwaitDeletion())).failsWithin(TIMEOUT);
        assertThat(handled).succeedsWithin(TIMEOUT).isSameAs(error);
    }
}
