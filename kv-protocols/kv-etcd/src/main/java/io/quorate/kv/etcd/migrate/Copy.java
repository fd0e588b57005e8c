package io.quorate.kv.etcd.migrate;

import io.quorate.kv.etcd.store.StoreImport;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveResponse;
import io.quorate.kv.migration.MigrationTarget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One attempt to copy a {@link Source}: passes its keys and leases on, and counts them. */
final class Copy {

    private final StoreImport store;
    private final MigrationTarget target;
    private final long total;
    private final OversizedKeys oversized;
    private final Map<Long, Long> keysByLease = new HashMap<>();
    private long keys;
    private long bytes;
    private int leases;

    Copy(StoreImport store, MigrationTarget target, long total) {
        this.store = store;
        this.target = target;
        this.total = total;
        this.oversized = new OversizedKeys(target);
    }

    void addKeys(List<KeyValue> page) {
        page.forEach(oversized::check);
        store.addKeys(page);
        for (KeyValue key : page) {
            keysByLease.merge(key.getLease(), 1L, Long::sum);
        }
        keys += page.size();
        bytes += page.stream()
                .mapToLong(key -> (long) key.getKey().size() + key.getValue().size())
                .sum();
        target.showProgress(keys, total);
    }

    void addLeases(List<LeaseTimeToLiveResponse> alive) {
        store.addLeases(alive);
        leases += alive.size();
    }

    OversizedKeys oversized() {
        return oversized;
    }

    long keys() {
        return keys;
    }

    /** The number of keys of each lease; 0 stands for no lease. */
    Map<Long, Long> keysByLease() {
        return Map.copyOf(keysByLease);
    }

    long bytes() {
        return bytes;
    }

    int leases() {
        return leases;
    }
}
