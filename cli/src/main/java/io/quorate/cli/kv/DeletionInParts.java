package io.quorate.cli.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.command.CommandRunner;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.KvLimits;
import io.quorate.kv.Mutation;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Removes any number of keys, in transactions of limited size. */
record DeletionInParts(KvClient client, Mutation.DeleteRange range) {

    /** Removes them all, and returns the version of the last part. */
    long run() {
        Bytes from = range.key();
        int most = KvLimits.CLEARED_KEYS_MAX;
        while (true) {
            try {
                Optional<Bytes> end = endOfPart(from, most);
                long version = client.deleteRange(range.columnFamily(), from, end).join();
                if (end.equals(range.end())) {
                    return version;
                }
                from = end.orElseThrow();
            } catch (CompletionException e) {
                if (!isTooLarge(e) || most == 1) {
                    throw from.equals(range.key()) ? e : partly(e);
                }
                // The values are large, or other clients have written more keys in the meantime.
                most /= 2;
            }
        }
    }

    private static OutcomeUnknownException partly(CompletionException failure) {
        return new OutcomeUnknownException(
                "some keys are removed; repeat it for the rest: " + CommandRunner.message(failure));
    }

    private Optional<Bytes> endOfPart(Bytes from, int most) {
        RangeQuery query =
                new RangeQuery(range.columnFamily(), from, range.end(), most, false, true);
        RangeResult part = client.range(query, ReadMode.LINEARIZABLE).join();
        List<KvEntry> entries = part.entries();
        return part.hasMore()
                ? Optional.of(KeyRange.after(entries.get(entries.size() - 1).key()))
                : range.end();
    }

    /**
     * Whether the node rejected a deletion because the range has too many keys or bytes. The code
     * also covers malformed ranges, but {@link Mutation.DeleteRange} rejects these before any call.
     */
    static boolean isTooLarge(CompletionException failure) {
        return failure.getCause() instanceof KvClientException refused
                && refused.code().equals(KvErrorCode.INVALID_OPERATION);
    }
}
