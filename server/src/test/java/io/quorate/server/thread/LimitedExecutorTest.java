package io.quorate.server.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class LimitedExecutorTest {
    private final ArrayDeque<Runnable> pool = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();

    @Test
    void busyUserOfAPoolTakesTurnsWithAQuietOne() {
        Executor busy = new LimitedExecutor(pool::add, 2);
        for (String name : List.of("1", "2", "3", "4")) {
            busy.execute(() -> done.add(name));
        }
        new LimitedExecutor(pool::add, 2).execute(() -> done.add("quiet"));
        while (!pool.isEmpty()) {
            pool.remove().run();
        }
        assertThat(done).containsExactly("1", "2", "quiet", "3", "4");
    }

    @Test
    void waitingTasksStillRunAfterThePoolHasShutDown() {
        Executor limited = new LimitedExecutor(
                task -> {
                    if (!done.isEmpty()) {
                        throw new RejectedExecutionException();
                    }
                    pool.add(task);
                },
                1);
        for (String name : List.of("1", "2", "3")) {
            limited.execute(() -> done.add(name));
        }
        pool.remove().run();
        assertThat(done).containsExactly("1", "2", "3");
    }
}
