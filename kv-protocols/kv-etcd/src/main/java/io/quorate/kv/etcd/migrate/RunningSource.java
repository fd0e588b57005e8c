package io.quorate.kv.etcd.migrate;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.protocol.KvTls;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An etcd cluster, which is read in pages at one revision. */
final class RunningSource implements Source {

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private static final long NO_LEASE = 0;
    private static final int LEASES_AT_ONCE = 128;

    /** The target size of a page. Few large pages are fastest, since etcd counts all remaining keys for each page. */
    private static final long PAGE_BYTES = 8 << 20;

    private static final long PAGE_KEYS_FIRST = 32;
    private static final long PAGE_KEYS_MAX = 8_192;
    private static final long PAGE_GROWTH_MAX = 4;

    private final MigrationSource options;
    private final SourceClient client;
    private final Set<Long> askedLeases = new HashSet<>();
    private long pageKeys;

    RunningSource(MigrationSource options) {
        this.options = options;
        this.client = new SourceClient(options);
    }

    @Override
    public String name() {
        return "etcd at " + options.address();
    }

    /** The read fails unless the user may read all keys. */
    @Override
    public State present() throws InterruptedException {
        RangeResponse all = client.range(RangeRequest.newBuilder()
                .setKey(ALL)
                .setRangeEnd(ALL)
                .setCountOnly(true)
                .build());
        return new State(all.getHeader().getRevision(), all.getCount());
    }

    @Override
    public boolean hasLease(long id) throws InterruptedException {
        return client.timesToLive(List.of(id)).get(0).getGrantedTTL() > 0;
    }

    @Override
    public boolean isProtected() {
        return options.hasCredentials();
    }

    @Override
    public SourceUsers users() throws InterruptedException {
        return SourceRights.read(
                client, options.tls().flatMap(KvTls::certificate).isPresent());
    }

    /** Fails also if the source compacts the revision meanwhile. */
    @Override
    public void addTo(Copy copy, State state) throws InterruptedException {
        askedLeases.clear();
        addLeases(copy, client.leases());
        readPages(state.revision(), page -> {
            if (copy.keys() + page.getCount() != state.keys()) {
                throw client.replaced("revision " + state.revision() + " has other keys than before");
            }
            addLeases(copy, unaskedLeases(page.getKvsList()));
            copy.addKeys(page.getKvsList());
            return true;
        });
    }

    /** Reads the source a second time if its revision has moved, up to the first key that is new. */
    @Override
    public boolean isWrittenSince(Copy copy, State copied, State later) throws InterruptedException {
        if (later.revision() == copied.revision()) {
            return false;
        }
        Map<Long, Long> deleted = new HashMap<>(copy.keysByLease());
        boolean hasOnlyOldKeys = readPages(later.revision(), page -> {
            for (KeyValue key : page.getKvsList()) {
                if (key.getModRevision() > copied.revision()) {
                    return false;
                }
                deleted.merge(key.getLease(), -1L, Long::sum);
            }
            return true;
        });
        deleted.values().removeIf(keys -> keys == 0);
        if (!hasOnlyOldKeys || deleted.containsKey(NO_LEASE)) {
            return true;
        }
        for (long lease : deleted.keySet()) {
            if (hasLease(lease)) {
                return true;
            }
        }
        return false;
    }

    private interface PageVisitor {
        /** Returns false to end the reading. */
        boolean visit(RangeResponse page) throws InterruptedException;
    }

    /** Reads all keys of a revision. Returns false once the visitor has. */
    private boolean readPages(long revision, PageVisitor visitor) throws InterruptedException {
        pageKeys = PAGE_KEYS_FIRST;
        ByteString from = ALL;
        while (true) {
            RangeResponse page = readPage(from, revision);
            if (!visitor.visit(page)) {
                return false;
            }
            if (!page.getMore()) {
                return true;
            }
            from = page.getKvs(page.getKvsCount() - 1).getKey().concat(ALL);
            long fitting = pageKeys * PAGE_BYTES / page.getSerializedSize();
            pageKeys = Math.max(1, Math.min(fitting, Math.min(PAGE_KEYS_MAX, pageKeys * PAGE_GROWTH_MAX)));
        }
    }

    private RangeResponse readPage(ByteString from, long revision) throws InterruptedException {
        while (true) {
            try {
                return client.range(RangeRequest.newBuilder()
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

    private List<Long> unaskedLeases(List<KeyValue> page) {
        return page.stream()
                .map(KeyValue::getLease)
                .filter(lease -> lease != NO_LEASE && !askedLeases.contains(lease))
                .distinct()
                .toList();
    }

    /**
     * Imports the leases, except those that have expired at the source since the revision that is being copied. The
     * store later expires the keys of the omitted leases.
     */
    private void addLeases(Copy copy, List<Long> ids) throws InterruptedException {
        for (int start = 0; start < ids.size(); start += LEASES_AT_ONCE) {
            List<Long> part = ids.subList(start, Math.min(ids.size(), start + LEASES_AT_ONCE));
            copy.addLeases(client.timesToLive(part).stream()
                    .filter(lease -> lease.getGrantedTTL() > 0)
                    .toList());
            askedLeases.addAll(part);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
