package io.quorate.kv.etcd.migrate;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.protocol.KvTls;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An etcd cluster, which is read in pages at one revision. */
final class RunningSource implements Source {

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
        RangeResponse all =
                client.range(
                        RangeRequest.newBuilder()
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
        return SourceRights.read(client, options.tls().flatMap(KvTls::certificate).isPresent());
    }

    /** Fails also if the source compacts the revision meanwhile. */
    @Override
    public void addTo(Copy copy, State state) throws InterruptedException {
        askedLeases.clear();
        pageKeys = PAGE_KEYS_FIRST;
        addLeases(copy, client.leases());
        ByteString from = ALL;
        while (true) {
            RangeResponse page = readPage(from, state.revision());
            if (copy.keys() + page.getCount() != state.keys()) {
                throw client.replaced(
                        "revision " + state.revision() + " has other keys than before");
            }
            addLeases(copy, unaskedLeases(page.getKvsList()));
            copy.addKeys(page.getKvsList());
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

    private RangeResponse readPage(ByteString from, long revision) throws InterruptedException {
        while (true) {
            try {
                return client.range(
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

    private List<Long> unaskedLeases(List<KeyValue> page) {
        return page.stream()
                .map(KeyValue::getLease)
                .filter(lease -> lease != 0 && !askedLeases.contains(lease))
                .distinct()
                .toList();
    }

    /**
     * Imports the leases, except those that have expired at the source since the revision that is
     * being copied. The store later expires the keys of the omitted leases.
     */
    private void addLeases(Copy copy, List<Long> ids) throws InterruptedException {
        for (int start = 0; start < ids.size(); start += LEASES_AT_ONCE) {
            List<Long> part = ids.subList(start, Math.min(ids.size(), start + LEASES_AT_ONCE));
            copy.addLeases(
                    client.timesToLive(part).stream()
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
