package io.quorate.micrometer;

import io.quorate.api.BackupStatus;
import io.quorate.api.EngineStatus;
import io.quorate.api.PeerLink;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Supplies the values of {@link ReplicaMeters}. Every method is quick, and any thread may call it. */
public interface MeterSource {

    /** The status of the engine. */
    EngineStatus status();

    /** The counters of the engine, by name. */
    Map<String, Long> counters();

    /** The state of the transport's connection to each peer. */
    List<PeerLink> links();

    /** Whether the replica takes part in its group. */
    boolean isRunning();

    /** The state of the scheduled backups; empty if the replica has none. */
    default Optional<BackupStatus> backupStatus() {
        return Optional.empty();
    }
}
