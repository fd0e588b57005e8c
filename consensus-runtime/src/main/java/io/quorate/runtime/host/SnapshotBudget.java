package io.quorate.runtime.host;

import io.quorate.api.Progress;

/** One replica's access to what the groups of its node share for snapshots. */
record SnapshotBudget(
        Permits.Holder taking,
        Permits.Holder receiving,
        Permits.Holder sending,
        Progress progress) {}
