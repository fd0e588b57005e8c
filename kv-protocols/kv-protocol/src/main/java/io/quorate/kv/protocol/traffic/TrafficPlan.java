package io.quorate.kv.protocol.traffic;

import io.quorate.api.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Where a {@link Traffic} goes, and what it writes.
 *
 * @param nodes the addresses at which the nodes serve the protocol, without TLS and users
 * @param prefix the beginning of all keys
 * @param timeout how long one request may take
 */
public record TrafficPlan(List<HostPort> nodes, String prefix, int valueBytes, Duration timeout) {

    public TrafficPlan {
        nodes = List.copyOf(nodes);
    }

    /** Creates a value that cannot be compressed. */
    public byte[] newValue() {
        byte[] value = new byte[valueBytes];
        ThreadLocalRandom.current().nextBytes(value);
        return value;
    }
}
