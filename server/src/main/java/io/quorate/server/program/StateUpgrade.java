package io.quorate.server.program;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.protocol.SharedTask;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.thread.DaemonThreads;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the {@link VersionedStore#UPGRADE upgrade of the state} once every member knows it.
 * Older builds cannot read an upgraded state, so one that is hardly used is left as it is.
 */
final class StateUpgrade implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateUpgrade.class);

    static final long POSITION_MIN = 1_000;

    /** The time between two checks while the state changes and cannot be upgraded. */
    private static final long PAUSE_MILLIS = 100;

    private final VersionedStore store;
    private final KvDatabase database;
    private final Supplier<Optional<KvCommand.Run>> command;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("state-upgrade"));
    private final SharedTask check = new SharedTask(task -> false, this::later, this::check);

    /**
     * Owns none of its parts.
     *
     * @param command the upgrade; empty unless this node leads and every member knows it
     */
    StateUpgrade(
            VersionedStore store, KvDatabase database, Supplier<Optional<KvCommand.Run>> command) {
        this.store = store;
        this.database = database;
        this.command = command;
    }

    void start() {
        database.addChangeListener(
                () -> {
                    if (!store.isUpgraded() && store.appliedPosition() >= POSITION_MIN) {
                        check.request();
                    }
                });
    }

    boolean isDone() {
        return store.isUpgraded();
    }

    private void later(Runnable task) {
        try {
            thread.schedule(task, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the node ends", e);
        }
    }

    private void check() {
        // The upgrade deletes all outdated versions at once, so it waits until there are none.
        Optional<KvCommand.Run> run =
                store.isUpgraded() || store.outdated() > 0 ? Optional.empty() : command.get();
        try {
            if (run.isPresent()) {
                long version =
                        database.execute(run.get(), Optional.empty()).toCompletableFuture().join();
                LOG.info(
                        "the state has format {} from version {} on; older builds cannot read it",
                        VersionedStore.UPGRADE.version(),
                        version);
            }
        } catch (CompletionException e) {
            LOG.debug("the state is upgraded after a later write", e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
