package io.quorate.cli.command;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** Runs background tasks that must not keep the process alive. */
public final class BackgroundTasks {
    private BackgroundTasks() {}

    /** An executor that starts a new daemon thread for each task, so tasks may block. */
    public static Executor named(String name) {
        ThreadFactory threads =
                new ThreadFactoryBuilder().setDaemon(true).setNameFormat(name).build();
        return task -> threads.newThread(task).start();
    }
}
