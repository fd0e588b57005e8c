package io.quorate.server.disk;

import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.StorageProvider;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.Part;
import io.quorate.server.disk.Reserve.Space;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the free space of this node's disk once a second, and maintains its {@link Reserve}. */
public final class DiskMonitor implements LocalDisk, NodeService, StatusPart {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);

    private static final long PERIOD_MILLIS = 1_000;

    /** The period for summing the sizes of the data files, of which there may be many. */
    private static final long DATA_PERIOD_MILLIS = 10_000;

    /** The name of the setting for the size of a log segment, in the storages that have it. */
    private static final String SEGMENT_BYTES = "segment_bytes";

    private final NodeConfig config;
    private final Scheduler scheduler;
    private final Reserve reserve;
    private final DataFiles data;
    private volatile Space space = Space.UNLIMITED;
    private volatile OptionalLong dataBytes = OptionalLong.empty();

    /**
     * Checks the disk for the first time. Call it before the node opens any file: on a full disk,
     * that needs the space of the reserve.
     */
    public DiskMonitor(NodeConfig config, Scheduler scheduler) {
        this.config = config;
        this.scheduler = scheduler;
        this.data = new DataFiles(config.dataDirectory());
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
        scheduler.everyBlocking(PERIOD_MILLIS, () -> check(reserve::check));
        scheduler.everyBlocking(DATA_PERIOD_MILLIS, this::sumData);
    }

    @Override
    public boolean isFull() {
        return space.full();
    }

    /** Why this node should not take on work that needs space; empty if it has space. */
    public Optional<String> lackOfSpace() {
        Space now = space;
        return now.full()
                ? Optional.of("has a full disk: " + now.figures() + "; free some space first")
                : Optional.empty();
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        Space now = space;
        if (now.full()) {
            StatusPart.explain(status, "its disk is full: " + now.figures());
        }
        dataBytes.ifPresent(status::setDataBytes);
        status.setDiskSize(now.sizeBytes()).setDiskFree(now.freeBytes()).setDiskFull(now.full());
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
        } catch (IOException e) {
            LOG.warn("node {} cannot check its disk: {}", config.self(), e.toString());
        }
        logChange(before, space);
    }

    private void logChange(Space before, Space now) {
        if (now.full() && !before.full()) {
            LOG.error(
                    "node {} has no disk space for writes: in {} {}; reads continue, and writes"
                            + " resume once there is space",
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
