package io.quorate.server.meter;

import io.quorate.kv.protocol.meter.Durations;

/** The times of the syncs of the log that a group writes to. */
public record LogSyncs(Durations times) {}
