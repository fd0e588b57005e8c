package io.quorate.backup.schedule;

import io.quorate.api.BackupStatus;
import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.DurableFiles;
import io.quorate.backup.store.ObjectStore;
import io.quorate.backup.store.ObjectStores;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupReporter;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSubject;
import io.quorate.runtime.backup.ScheduledBackup;
import io.quorate.runtime.storage.FreeSpace;
import io.quorate.support.OpenParts;
import io.quorate.support.ThreadSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads of a node's backups. Snapshots take turns on one, which holds up no log. */
final class BackupThreads implements BackupScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(BackupThreads.class);
    static final String SPOOLS = "backup-spool";
    private static final long CLOSE_SECONDS = 3;

    private final Path spools;
    private final BackupSettings settings;
    private final ObjectStore store;
    private final SpoolSpace space;
    private final LogThreads logs;
    private final LeftSpools left;
    private final ThreadSet threads = new ThreadSet();
    private final ScheduledExecutorService snapshots;

    private final Set<GroupBackup> started = new CopyOnWriteArraySet<>();

    /** The closed groups whose spools have nothing that the store lacks. */
    private final Set<Integer> uploaded = ConcurrentHashMap.newKeySet();

    /** While a last upload that has timed out goes on, further groups close without waiting. */
    private volatile Future<?> overdue = CompletableFuture.allOf();

    BackupThreads(NodeId self, Path folder, BackupSettings settings, ObjectStore store) {
        this.spools = folder.resolve(SPOOLS);
        this.settings = settings;
        this.store = store;
        this.space = new SpoolSpace(settings.spoolBytesMax(), () -> FreeSpace.spareBytes(folder), System::nanoTime);
        long tick = settings.ticks(1);
        this.logs = new LogThreads(self, tick);
        this.left = new LeftSpools(settings, store, space, logs, this::mayBeDestructive);
        this.snapshots = Executors.newSingleThreadScheduledExecutor(threads.factory("backup-snapshots-" + self));
        snapshots.scheduleWithFixedDelay(
                () -> started.forEach(GroupBackup::uploadSnapshot), tick, tick, TimeUnit.MILLISECONDS);
        left.recover(spools);
        logs.add(new Heartbeats(new HeartbeatUploader(self, store)));
    }

    /** All groups of a node judge alike. A needless mark only makes a listing read the object. */
    private boolean mayBeDestructive(Bytes command) {
        return started.stream().limit(1).allMatch(group -> group.isDestructive(command));
    }

    @Override
    public ScheduledBackup add(BackupOrigin origin, Supplier<String> storage) {
        uploaded.remove(origin.group());
        CommandSpool spool = CommandSpool.open(folderOf(origin.group()), storage, space);
        return new Scheduled(
                origin.group(), new GroupBackup(origin, settings, store, spool, System::currentTimeMillis));
    }

    private Path folderOf(int group) {
        return spools.resolve(Integer.toString(group));
    }

    @Override
    public void remove(int group) {
        try {
            if (uploaded.remove(group)) {
                DurableFiles.deleteTree(folderOf(group));
            } else if (Files.exists(folderOf(group))) {
                left.adopt(folderOf(group));
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be removed: {}", folderOf(group), e.toString());
        }
    }

    @Override
    public List<BackupReporter> removed() {
        return left.all();
    }

    @Override
    public void close() {
        OpenParts.closeAll(left, logs, () -> threads.stop(Duration.ofSeconds(CLOSE_SECONDS), snapshots), store);
    }

    private final class Heartbeats implements LogThreads.Source {
        private final HeartbeatUploader uploader;
        private long ticks;

        Heartbeats(HeartbeatUploader uploader) {
            this.uploader = uploader;
        }

        @Override
        public boolean takeLogTurn() {
            return ++ticks % HeartbeatUploader.PERIOD_TICKS == 0;
        }

        @Override
        public void uploadLog() {
            uploader.upload(
                    started.stream().flatMap(each -> each.heartbeat().stream()).toList());
        }
    }

    private final class Scheduled implements ScheduledBackup {
        private final int group;
        private final GroupBackup backup;

        Scheduled(int group, GroupBackup backup) {
            this.group = group;
            this.backup = backup;
        }

        @Override
        public StateMachine record(StateMachine state, Function<Bytes, OptionalLong> times) {
            return backup.record(state, times);
        }

        @Override
        public void start(BackupSubject subject) {
            if (ObjectStores.isUrl(settings.location())) {
                try {
                    MarkedFolder.recordNone(spools);
                } catch (IOException e) {
                    LOG.debug("{} gets its record at the next start", spools, e);
                }
            }
            backup.start(subject);
            logs.add(backup);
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
        public boolean isResting() {
            return backup.isResting();
        }

        @Override
        public void close() {
            if (started.remove(backup)) {
                if (overdue.isDone() && !backup.isLogFailing()) {
                    awaitLastUpload();
                }
                logs.remove(backup);
                if (backup.isUploaded()) {
                    uploaded.add(group);
                }
            }
            backup.close();
        }

        private void awaitLastUpload() {
            Future<?> upload = CompletableFuture.allOf();
            try {
                upload = logs.finish(backup, backup::uploadLastLog);
                upload.get(CLOSE_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (TimeoutException | ExecutionException | RejectedExecutionException e) {
                overdue = upload;
                LOG.warn("the last commands are not in the backups yet; they wait on this node's disk");
            }
        }
    }
}
