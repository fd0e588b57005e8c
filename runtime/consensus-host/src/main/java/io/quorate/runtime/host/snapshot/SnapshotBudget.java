package io.quorate.runtime.host.snapshot;

import io.quorate.api.Progress;

/** One replica's access to what the groups of its node share for snapshots. */
public record SnapshotBudget(
        Permits.Holder taking, Permits.Holder receiving, Permits.Holder sending, Progress progress) {}
