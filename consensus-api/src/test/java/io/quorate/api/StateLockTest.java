package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateLockTest {

    private final StateLock lock = new StateLock();
    private final List<Runnable> nextTurns = new ArrayList<>();

    private boolean queryAgain() {
        lock.query(this::queryAgain, nextTurns::add);
        return true;
    }

    @Test
    void queryWhoseCallerHasGivenUpDoesNotRun() {
        List<String> run = new ArrayList<>();
        lock.lock();
        lock.query(() -> run.add("cancelled"), Runnable::run)
                .toCompletableFuture()
                .cancel(false);
        lock.query(() -> run.add("awaited"), Runnable::run);

        lock.unlock();

        assertThat(run).containsExactly("awaited");
    }

    @Test
    void endlessQueriesLetTheWriterGo() {
        lock.lock();
        queryAgain();

        lock.unlock();

        assertThat(nextTurns).hasSize(1);
    }
}
