package io.quorate.backup.schedule;

import io.quorate.api.NodeId;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.Heartbeat;
import io.quorate.backup.store.ObjectStore;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads the {@link Heartbeat}s of the groups that a node leads, in one request. For one thread at
 * a time.
 */
final class HeartbeatUploader {
    static final int PERIOD_TICKS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatUploader.class);

    /** How long a group's last heartbeat is repeated, since it may get no other leader. */
    private static final long KEEP_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final NodeId self;
    private final ObjectStore store;
    private final Map<ArchiveId, Heartbeat> last = new LinkedHashMap<>();

    HeartbeatUploader(NodeId self, ObjectStore store) {
        this.self = self;
        this.store = store;
    }

    /**
     * A failure costs no backup, and so is not reported.
     *
     * @param current all have the same {@link Heartbeat#homeOf home}
     */
    void upload(List<Heartbeat> current) {
        if (current.isEmpty()) {
            return;
        }
        Heartbeat any = current.get(0);
        last.values().removeIf(each -> each.timeMillis() < any.timeMillis() - KEEP_MILLIS);
        current.forEach(each -> last.put(each.archive(), each));
        try {
            Heartbeat.putAll(
                    new Archive(store, Heartbeat.homeOf(any.archive())), self, last.values());
        } catch (IOException | RuntimeException e) {
            LOG.debug("node {} cannot upload its heartbeats", self, e);
        }
    }
}
