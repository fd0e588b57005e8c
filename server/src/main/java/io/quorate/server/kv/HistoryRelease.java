package io.quorate.server.kv;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.protocol.SharedTask;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.thread.DaemonThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that unreadable old versions are deleted. Each command deletes a few of them, the same
 * ones on every replica. If more are left, as after large values that follow many small ones, the
 * leader executes commands without any other effect.
 */
public final class HistoryRelease implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryRelease.class);

    private static final long PERIOD_MILLIS = 500;

    /** Few enough that clients' commands hardly wait for them. */
    private static final int TOGETHER_MAX = 128;

    /** No session has this number, and nodes of every version know the command. */
    private static final KvCommand.Action NOTHING = new KvCommand.EndSession(0);

    private final KvDatabase database;
    private final IntSupplier outdated;
    private final BooleanSupplier leads;
    private final ScheduledExecutorService thread;
    private final SharedTask check = new SharedTask(task -> false, this::later, this::check);
    private volatile boolean closed;

    /**
     * Makes it. Does not own the database.
     *
     * @param outdated how many versions are left to be deleted
     * @param leads whether this node executes commands
     */
    public HistoryRelease(KvDatabase database, IntSupplier outdated, BooleanSupplier leads) {
        this.database = database;
        this.outdated = outdated;
        this.leads = leads;
        this.thread =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("history-release"));
    }

    /** Checks whether any are left: after changes, and again until none are. */
    public void start() {
        database.addChangeListener(check::request);
        check.request();
    }

    private void later(Runnable task) {
        try {
            thread.schedule(task, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the node ends", e);
        }
    }

    private void check() {
        tryToRun();
        if (outdated.getAsInt() > 0) {
            check.request();
        }
    }

    private void tryToRun() {
        try {
            run();
        } catch (CompletionException e) {
            // It is tried again, here or where another node leads by then.
            LOG.debug("old versions are not deleted at present", e);
        } catch (RuntimeException e) {
            LOG.warn("old versions could not be deleted", e);
        }
    }

    /** Executes commands until none are left. */
    void run() {
        int left = outdated.getAsInt();
        while (left > 0 && leads.getAsBoolean() && !closed) {
            List<CompletableFuture<Long>> commands = new ArrayList<>();
            int needed = 1 + (left - 1) / VersionedStore.DELETED_PER_COMMAND;
            for (int i = 0; i < Math.min(TOGETHER_MAX, needed); i++) {
                commands.add(database.execute(NOTHING, Optional.empty()).toCompletableFuture());
            }
            CompletableFuture.allOf(commands.toArray(CompletableFuture[]::new)).join();
            left = outdated.getAsInt();
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.shutdownNow();
    }
}
