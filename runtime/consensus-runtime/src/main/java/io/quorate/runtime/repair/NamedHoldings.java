package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.storage.Holdings;
import io.quorate.runtime.storage.SharedStorage;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Gives access to the logs of a shared storage by their names (numbers that are the same on all nodes) instead of this
 * node's storage numbers. A log that was just removed has no records.
 */
record NamedHoldings(Holdings storage, LogDirectory directory) implements Holdings {

    @Override
    public SortedMap<Integer, LogFormat> formats() {
        return directory.formats();
    }

    @Override
    public Optional<LogFormat> format(int log) {
        return directory.format(log);
    }

    @Override
    public long firstLsn(int log) {
        return storage.firstLsn(stored(log));
    }

    @Override
    public long lastLsn(int log) {
        return storage.lastLsn(stored(log));
    }

    @Override
    public Optional<Bytes> record(int log, long lsn) throws IOException {
        return directory.gaps(log).map(gaps -> gaps.isIntact(lsn)).orElse(true)
                ? storage.record(stored(log), lsn)
                : Optional.empty();
    }

    @Override
    public SnapshotStore snapshots(int log) {
        return storage.snapshots(stored(log));
    }

    private int stored(int log) {
        return directory.stored(log).orElse(SharedStorage.UNUSED);
    }
}
