package io.quorate.server.disk;

import io.quorate.admin.status.DataFiles;
import io.quorate.admin.status.StatusNotes;
import io.quorate.api.Concern;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.StorageProvider;
import io.quorate.config.reader.Part;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.support.FolderConcern;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.disk.Reserve.Space;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the free space of this node's disk at least once a second, and maintains its {@link Reserve}. */
public final class DiskMonitor implements LocalDisk, NodeService, StatusPart {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);

    private static final long PERIOD_MILLIS = 1_000;

    /** The period while the disk {@link #isTight}. */
    private static final long TIGHT_PERIOD_MILLIS = 50;

    /** The period for summing the sizes of the data files, of which there may be many. */
    private static final long DATA_PERIOD_MILLIS = 10_000;

    /** After this long without a successful check of the disk, the node reports a concern. */
    private static final long UNCHECKED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The name of the setting for the size of a log segment, in the storages that have it. */
    private static final String SEGMENT_BYTES = "segment_bytes";

    private final NodeConfig config;
    private final Scheduler scheduler;
    private final Reserve reserve;
    private final DataFiles data;
    private final FolderConcern folder;

    /** Updated with each check, since a status must not wait for the disk. */
    private volatile List<Concern> folderConcerns;

    private volatile Space space = Space.UNLIMITED;
    private volatile Optional<String> refusedWrite = Optional.empty();

    /** The reasons for {@link #refusedWrite}, by who has found them. Guarded by this. */
    private final Map<Object, String> refusals = new LinkedHashMap<>();

    private volatile long checkedNanos;
    private volatile OptionalLong dataBytes = OptionalLong.empty();

    /**
     * Checks the disk for the first time. Call it before the node opens any file: if the disk is full, this check
     * deletes the reserve file to make room.
     */
    public DiskMonitor(NodeConfig config, Scheduler scheduler) {
        this.config = config;
        this.scheduler = scheduler;
        this.data = new DataFiles(List.of(
                config.dataDirectory().resolve(NodeConfig.CONSENSUS_FOLDER),
                config.dataDirectory().resolve(NodeConfig.STORE_FOLDER),
                config.dataDirectory().resolve(NodeConfig.NAMESPACES_FOLDER)));
        this.folder = new FolderConcern(config.self(), config.dataDirectory());
        this.folderConcerns = folder.concerns();
        this.reserve = new Reserve(new FileVolume(config.dataDirectory()), segmentBytes(config));
        check(reserve::open);
    }

    /** The size of a log segment, which the log allocates all at once; 0 if it is not on a disk. */
    private static long segmentBytes(NodeConfig config) {
        StorageProvider provider = Providers.storages().named(config.storage());
        Settings settings = Settings.of(provider, config.settingsOf(Part.STORAGE));
        return settings.keys().contains(SEGMENT_BYTES) ? settings.size(SEGMENT_BYTES) : 0;
    }

    @Override
    public void start() {
        checkedNanos = scheduler.nanoTime();
        checkAfter(0);
        scheduler.everyBlocking(DATA_PERIOD_MILLIS, this::sumData);
    }

    private void checkAfter(long delayMillis) {
        scheduler.after(delayMillis, () -> scheduler.blocking(this::checkAndRepeat));
    }

    private void checkAndRepeat() {
        try {
            boolean hasNamespaces = Files.isDirectory(config.dataDirectory().resolve(NodeConfig.NAMESPACES_FOLDER));
            reserve.setLogCount(hasNamespaces ? 2 : 1);
            check(() -> reserve.check(dataBytes.orElse(0)));
            folderConcerns = folder.concerns();
        } finally {
            checkAfter(isTight() ? TIGHT_PERIOD_MILLIS : PERIOD_MILLIS);
        }
    }

    Space space() {
        return space;
    }

    @Override
    public boolean isFull() {
        return space.full() || refusedWrite.isPresent();
    }

    @Override
    public boolean isExhausted() {
        return space.exhausted() || refusedWrite.isPresent();
    }

    @Override
    public boolean isTight() {
        return space.isTight();
    }

    /**
     * Sets the reason why a log or a store cannot write; empty if both can. With a reason, the disk counts as full,
     * whatever the file system reports.
     */
    synchronized void setRefusedWrite(Object finder, Optional<String> found) {
        refusals.compute(finder, (same, before) -> found.orElse(null));
        Optional<String> reason = refusals.values().stream().findFirst();
        if (reason.isPresent() != refusedWrite.isPresent() && !space.full()) {
            reason.ifPresentOrElse(
                    why -> LOG.error("node {} counts its disk as full, since {}", config.self(), why),
                    () -> LOG.info("node {} can write its files again", config.self()));
        }
        refusedWrite = reason;
    }

    private Optional<String> whyFull() {
        Space now = space;
        return now.full() ? Optional.of(now.figures()) : refusedWrite;
    }

    /** Why this node should not take on work that needs space; empty if it has space. */
    public Optional<String> lackOfSpace() {
        return whyFull().map(why -> "has a full disk: " + why + "; free some space first");
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        Space now = space;
        Optional<String> full = whyFull();
        full.ifPresent(why -> StatusPart.explain(status, "its disk is full: " + why));
        dataBytes.ifPresent(status::setDataBytes);
        status.setDiskSize(now.sizeBytes()).setDiskFree(now.freeBytes()).setDiskFull(full.isPresent());
        addConcerns(status, now);
        folderConcerns.forEach(concern -> StatusNotes.concern(status, concern));
    }

    private void addConcerns(StatusReply.Builder status, Space now) {
        String disk = "the disk of node " + config.self() + " at " + config.dataDirectory();
        if (now.isNearlyFull()) {
            StatusPart.concern(
                    status,
                    ConcernKind.DISK_LOW,
                    disk + " is nearly full",
                    "delete keys or other files on it, or enlarge it",
                    "");
        }
        if (scheduler.nanoTime() - checkedNanos > UNCHECKED_NANOS) {
            StatusPart.concern(
                    status,
                    ConcernKind.DISK_CHECK,
                    disk + " cannot be checked: it hangs or fails",
                    "check the disk and the node's log",
                    "");
        }
    }

    private void sumData() {
        try {
            dataBytes = OptionalLong.of(data.bytes());
        } catch (IOException e) {
            LOG.debug("node {} cannot sum the sizes of its files", config.self(), e);
        }
    }

    private interface Check {
        Space run() throws IOException;
    }

    private void check(Check check) {
        Space before = space;
        try {
            space = check.run();
            checkedNanos = scheduler.nanoTime();
        } catch (IOException e) {
            LOG.warn("node {} cannot check its disk: {}", config.self(), e.toString());
        }
        logChange(before, space);
    }

    private void logChange(Space before, Space now) {
        if (now.full() && !before.full()) {
            LOG.error(
                    "node {} has no disk space for writes: in {} {}; reads and deletions continue,"
                            + " and writes resume once there is space",
                    config.self(),
                    config.dataDirectory(),
                    now.figures());
        } else if (!now.full() && before.full()) {
            LOG.info("node {} has disk space for writes again", config.self());
        } else if (now.low() && !before.low()) {
            LOG.warn(
                    "node {} will soon have no disk space for writes: in {} {}",
                    config.self(),
                    config.dataDirectory(),
                    now.figures());
        }
    }
}
