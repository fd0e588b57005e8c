package io.quorate.kv.etcd.store;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * A single-threaded executor that serves as an event loop. It reports exceptions of its tasks, and drops tasks that are
 * submitted after shutdown.
 */
final class LoopThread extends ScheduledThreadPoolExecutor {

    LoopThread(String name) {
        super(
                1,
                new ThreadFactoryBuilder()
                        .setDaemon(true)
                        .setNameFormat("kv-etcd-" + name)
                        .build(),
                new DiscardPolicy());
        setRemoveOnCancelPolicy(true);
        setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
        try {
            if (task instanceof Future<?> done && done.isDone() && !done.isCancelled()) {
                done.get();
            }
        } catch (ExecutionException e) {
            UnexpectedFailures.report(Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
