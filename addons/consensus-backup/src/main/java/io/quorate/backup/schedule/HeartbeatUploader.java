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
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads the {@link Heartbeat}s of the groups that a node leads, in one request for each home. For one thread at a
 * time.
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

    /** A failure costs no backup, and so is not reported. */
    void upload(List<Heartbeat> current) {
        if (current.isEmpty()) {
            return;
        }
        Heartbeat any = current.get(0);
        last.values().removeIf(each -> each.timeMillis() < any.timeMillis() - KEEP_MILLIS);
        current.forEach(each -> last.put(each.archive(), each));
        Map<ArchiveId, List<Heartbeat>> byHome =
                last.values().stream().collect(Collectors.groupingBy(HeartbeatUploader::homeOf));
        try {
            for (ArchiveId home :
                    current.stream().map(HeartbeatUploader::homeOf).distinct().toList()) {
                Heartbeat.putAll(new Archive(store, home), self, byHome.getOrDefault(home, List.of()));
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("node {} cannot upload its heartbeats", self, e);
        }
    }

    private static ArchiveId homeOf(Heartbeat heartbeat) {
        return Heartbeat.homeOf(heartbeat.archive());
    }
}
