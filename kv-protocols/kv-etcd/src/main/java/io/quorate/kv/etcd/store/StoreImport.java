package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.etcd.program.Entry;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Fills an empty store with the keys and leases of another store. From {@link #begin} until {@link #finish}, the store
 * refuses all clients, so that none sees a part of the data. An import that was interrupted is discarded by the next
 * one.
 *
 * <p>The methods block, and throw an {@link EtcdException} if the store refuses.
 */
public final class StoreImport {

    private static final int CALL_BYTES = 512 << 10;
    private static final int CALL_LEASES = 4_096;

    private final StoreContents store;
    private final long token;

    private StoreImport(Function<ProgramCall, Bytes> program) {
        this.store = new StoreContents(program);
        this.token = store.call(new Request.BeginImport(), Result.Token.class).token();
    }

    /**
     * Begins an import, which the store refuses if it has keys or leases.
     *
     * @param program runs a call exactly once, like {@code KvClient.call}
     */
    public static StoreImport begin(Function<ProgramCall, Bytes> program) {
        return new StoreImport(program);
    }

    /** Adds leases. Call it before adding their keys. No lease expires before {@link #finish}. */
    public void addLeases(List<LeaseTimeToLiveResponse> leases) {
        for (int first = 0; first < leases.size(); first += CALL_LEASES) {
            List<Result.Lease> some = leases.subList(first, Math.min(leases.size(), first + CALL_LEASES)).stream()
                    .map(lease -> Result.Lease.of(lease.getID(), lease.getTTL(), lease.getGrantedTTL()))
                    .toList();
            store.call(new Request.Import(token, some, List.of()), Result.Done.class);
        }
    }

    /**
     * Adds any number of keys, with their revisions, versions and leases. A lease that was not added counts as ended,
     * so its keys expire soon after the import.
     */
    public void addKeys(List<KeyValue> keys) {
        List<Entry> some = new ArrayList<>();
        long bytes = 0;
        for (KeyValue key : keys) {
            Entry entry = Messages.entry(key);
            if (bytes + entry.bytes() > CALL_BYTES) {
                send(some);
                bytes = 0;
            }
            some.add(entry);
            bytes += entry.bytes();
        }
        send(some);
    }

    private void send(List<Entry> entries) {
        if (!entries.isEmpty()) {
            store.call(new Request.Import(token, List.of(), entries), Result.Done.class);
            entries.clear();
        }
    }

    /**
     * Opens the store at a revision above the given one, with all earlier revisions compacted.
     *
     * @return the store's revision
     */
    public long finish(long revision) {
        return store.call(new Request.EndImport(token, revision, true), Result.Done.class)
                .revision();
    }

    /** Discards what was added, and opens the empty store again. */
    public void abort() {
        store.call(new Request.EndImport(token, 0, false), Result.Done.class);
    }
}
