package io.quorate.server.meter;

import io.quorate.kv.protocol.meter.Durations;
import io.quorate.server.lifecycle.NodeWide;
import jakarta.inject.Singleton;

/** The times of the syncs of the log that all further namespaces of a node share. */
@Singleton
@NodeWide
final class NestedLogSyncs {

    private final Durations times = new Durations();

    Durations times() {
        return times;
    }
}
