package io.quorate.backup.schedule;

import io.quorate.api.BackupStatus;
import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.support.DurableFiles;
import io.quorate.backup.store.ObjectStore;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSubject;
import io.quorate.runtime.backup.ScheduledBackup;
import io.quorate.runtime.storage.FreeSpace;
import io.quorate.runtime.support.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The two threads of a node's backups: a long snapshot must not hold up the log. */
final class Scheduler implements BackupScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
    private static final String SPOOLS = "backup-spool";
    private static final long CLOSE_SECONDS = 3;

    private final Path spools;
    private final BackupSettings settings;
    private final ObjectStore store;
    private final SpoolSpace space;
    private final ScheduledExecutorService logs;
    private final ScheduledExecutorService snapshots;

    private final Set<GroupBackup> started = new CopyOnWriteArraySet<>();

    /** While a last upload that has timed out goes on, further groups close without waiting. */
    private volatile Future<?> overdue = CompletableFuture.allOf();

    Scheduler(NodeId self, Path folder, BackupSettings settings, ObjectStore store) {
        this.spools = folder.resolve(SPOOLS);
        this.settings = settings;
        this.store = store;
        this.space =
                new SpoolSpace(
                        settings.spoolBytesMax(),
                        () -> FreeSpace.spareBytes(folder),
                        System::nanoTime);
        this.logs = newThread("backup-log-" + self);
        this.snapshots = newThread("backup-snapshots-" + self);
        eachTick(logs, GroupBackup::uploadLog);
        eachTick(snapshots, GroupBackup::uploadSnapshot);
    }

    private void eachTick(ScheduledExecutorService thread, Consumer<GroupBackup> step) {
        long tick = settings.ticks(1);
        thread.scheduleWithFixedDelay(
                () -> started.forEach(step), tick, tick, TimeUnit.MILLISECONDS);
    }

    private static ScheduledExecutorService newThread(String name) {
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(1, task -> DaemonThreads.create(name, task));
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }

    @Override
    public ScheduledBackup add(BackupOrigin origin, Supplier<String> storage) {
        Spool spool = Spool.open(folderOf(origin.group()), storage, space);
        return new Scheduled(
                new GroupBackup(origin, settings, store, spool, System::currentTimeMillis));
    }

    private Path folderOf(int group) {
        return spools.resolve(Integer.toString(group));
    }

    @Override
    public void remove(int group) {
        try {
            DurableFiles.deleteTree(folderOf(group));
        } catch (IOException e) {
            LOG.warn("{} cannot be deleted: {}", folderOf(group), e.toString());
        }
    }

    @Override
    public void close() {
        logs.shutdownNow();
        snapshots.shutdownNow();
        try {
            snapshots.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        store.close();
    }

    private final class Scheduled implements ScheduledBackup {
        private final GroupBackup backup;

        Scheduled(GroupBackup backup) {
            this.backup = backup;
        }

        @Override
        public StateMachine record(StateMachine state, Function<Bytes, OptionalLong> times) {
            return backup.record(state, times);
        }

        @Override
        public void start(BackupSubject subject) {
            backup.start(subject);
            started.add(backup);
        }

        @Override
        public BackupStatus status() {
            return backup.status();
        }

        @Override
        public List<Concern> concerns() {
            return backup.concerns();
        }

        @Override
        public void close() {
            if (started.remove(backup) && overdue.isDone() && !backup.isLogFailing()) {
                awaitLastUpload();
            }
            backup.close();
        }

        private void awaitLastUpload() {
            Future<?> upload = CompletableFuture.allOf();
            try {
                upload = logs.submit(backup::uploadLastLog);
                upload.get(CLOSE_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (TimeoutException | ExecutionException | RejectedExecutionException e) {
                overdue = upload;
                LOG.warn(
                        "the last commands are not in the backups; they follow after the next start");
            }
        }
    }
}
