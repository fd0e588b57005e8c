package io.quorate.micrometer;

import io.quorate.api.EngineStatus;
import io.quorate.api.PeerLink;
import java.util.List;
import java.util.Map;

/**
 * Supplies the values of {@link ReplicaMeters}. Every method is quick, and any thread may call it.
 */
public interface MeterSource {

    /** The status of the engine. */
    EngineStatus status();

    /** The counters of the engine, by name. */
    Map<String, Long> counters();

    /** The links of the transport. */
    List<PeerLink> links();

    /** Whether the replica takes part in its group. */
    boolean isRunning();
}
