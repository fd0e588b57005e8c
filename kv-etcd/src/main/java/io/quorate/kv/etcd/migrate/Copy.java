package io.quorate.kv.etcd.migrate;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.quorate.kv.etcd.store.StoreImport;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveResponse;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.migration.MigrationTarget;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Copies all keys of the source as they are at one revision, with all leases. */
final class Copy {

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private static final int LEASES_AT_ONCE = 128;

    /**
     * The target size of a page. Few large pages are fastest, since etcd counts all remaining keys
     * for each page.
     */
    private static final long PAGE_BYTES = 8 << 20;

    private static final long PAGE_KEYS_FIRST = 32;
    private static final long PAGE_KEYS_MAX = 8_192;
    private static final long PAGE_GROWTH_MAX = 4;

    private final SourceClient source;
    private final StoreImport store;
    private final MigrationTarget target;
    private final long revision;
    private final long total;
    private final OversizedKeys oversized;
    private final Set<Long> askedLeases = new HashSet<>();
    private long pageKeys = PAGE_KEYS_FIRST;
    private long keys;
    private long bytes;
    private int leases;

    /**
     * @param present the result of {@link #present}
     */
    Copy(SourceClient source, StoreImport store, MigrationTarget target, RangeResponse present) {
        this.source = source;
        this.store = store;
        this.target = target;
        this.revision = present.getHeader().getRevision();
        this.total = present.getCount();
        this.oversized = new OversizedKeys(target);
    }

    /**
     * The source's present revision and its number of keys. The read fails unless the user may read
     * all keys.
     */
    static RangeResponse present(SourceClient source) throws InterruptedException {
        return source.range(
                RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setCountOnly(true).build());
    }

    /**
     * Imports all leases and keys into the store.
     *
     * @throws SourceException also if the source compacts the revision that is being copied
     */
    void run() throws InterruptedException {
        addLeases(source.leases());
        ByteString from = ALL;
        while (true) {
            RangeResponse page = readPage(from);
            if (keys + page.getCount() != total) {
                throw source.replaced("revision " + revision + " has other keys than before");
            }
            addKeys(page.getKvsList());
            target.showProgress(keys, total);
            if (!page.getMore()) {
                return;
            }
            from = page.getKvs(page.getKvsCount() - 1).getKey().concat(ALL);
            long fitting = pageKeys * PAGE_BYTES / page.getSerializedSize();
            pageKeys =
                    Math.max(
                            1,
                            Math.min(fitting, Math.min(PAGE_KEYS_MAX, pageKeys * PAGE_GROWTH_MAX)));
        }
    }

    private RangeResponse readPage(ByteString from) throws InterruptedException {
        while (true) {
            try {
                return source.range(
                        RangeRequest.newBuilder()
                                .setKey(from)
                                .setRangeEnd(ALL)
                                .setRevision(revision)
                                .setLimit(pageKeys)
                                .build());
            } catch (SourceException e) {
                if (e.code() != Status.Code.RESOURCE_EXHAUSTED || pageKeys == 1) {
                    throw e;
                }
                pageKeys = Math.max(1, pageKeys / PAGE_GROWTH_MAX);
            }
        }
    }

    private void addKeys(List<KeyValue> page) throws InterruptedException {
        addLeases(
                page.stream()
                        .map(KeyValue::getLease)
                        .filter(lease -> lease != 0 && !askedLeases.contains(lease))
                        .distinct()
                        .toList());
        page.forEach(oversized::check);
        store.addKeys(page);
        keys += page.size();
        bytes +=
                page.stream()
                        .mapToLong(key -> (long) key.getKey().size() + key.getValue().size())
                        .sum();
    }

    /**
     * Imports the leases, except those that have expired at the source since the revision that is
     * being copied. The store later expires the keys of the omitted leases.
     */
    private void addLeases(List<Long> ids) throws InterruptedException {
        for (int start = 0; start < ids.size(); start += LEASES_AT_ONCE) {
            List<Long> part = ids.subList(start, Math.min(ids.size(), start + LEASES_AT_ONCE));
            List<LeaseTimeToLiveResponse> alive =
                    source.timesToLive(part).stream()
                            .filter(lease -> lease.getGrantedTTL() > 0)
                            .toList();
            store.addLeases(alive);
            askedLeases.addAll(part);
            leases += alive.size();
        }
    }

    OversizedKeys oversized() {
        return oversized;
    }

    long keys() {
        return keys;
    }

    long bytes() {
        return bytes;
    }

    int leases() {
        return leases;
    }
}
