package io.quorate.kv.client;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * A {@link KvClient} whose methods block: each calls the client's method of the same name and waits for the result. It
 * returns within the client's timeout, ignores interrupts until then, and throws the failure of the future unwrapped: a
 * {@link KvClientException} if the call had no effect, an {@link io.quorate.kv.OutcomeUnknownException} if a write may
 * have had one.
 */
public final class KvNow {

    private final KvClient client;

    KvNow(KvClient client) {
        this.client = client;
    }

    /** Waits for any future of a client, a session or a transaction, and throws its failure unwrapped. */
    public static <T> T of(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw FutureFailure.unchecked(e);
        }
    }

    public long put(String columnFamily, Bytes key, Bytes value) {
        return of(client.put(columnFamily, key, value));
    }

    public long put(String columnFamily, Bytes key, Bytes value, Duration timeToLive) {
        return of(client.put(columnFamily, key, value, timeToLive));
    }

    public Optional<Duration> timeToLive(String columnFamily, Bytes key, ReadMode mode) {
        return of(client.timeToLive(columnFamily, key, mode));
    }

    public Bytes call(ProgramCall call) {
        return of(client.call(call));
    }

    public Bytes query(ProgramCall call, ReadMode mode) {
        return of(client.query(call, mode));
    }

    public long delete(String columnFamily, Bytes key) {
        return of(client.delete(columnFamily, key));
    }

    public long deleteRange(String columnFamily, Bytes begin, Optional<Bytes> end) {
        return of(client.deleteRange(columnFamily, begin, end));
    }

    public long write(KvOperation operation) {
        return of(client.write(operation));
    }

    public long commit(Transaction transaction) {
        return of(client.commit(transaction));
    }

    public long readVersion(ReadMode mode) {
        return of(client.readVersion(mode));
    }

    public Optional<Bytes> get(String columnFamily, Bytes key, ReadMode mode) {
        return of(client.get(columnFamily, key, mode));
    }

    public Optional<Bytes> get(String columnFamily, Bytes key, OptionalLong version, ReadMode mode) {
        return of(client.get(columnFamily, key, version, mode));
    }

    public RangeResult range(RangeQuery query, ReadMode mode) {
        return of(client.range(query, mode));
    }

    public RangeResult range(RangeQuery query, OptionalLong version, ReadMode mode) {
        return of(client.range(query, version, mode));
    }

    public List<String> columnFamilies(ReadMode mode) {
        return of(client.columnFamilies(mode));
    }

    public KvStatistics statistics() {
        return of(client.statistics());
    }
}
