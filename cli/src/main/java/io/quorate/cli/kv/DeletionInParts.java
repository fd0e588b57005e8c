package io.quorate.cli.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.api.internal.FutureFailure;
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

/** Deletes a key range of any size, in several transactions. */
record DeletionInParts(KvClient client, Mutation.DeleteRange range) {

    /** Deletes the range, and returns the version of the last transaction. */
    long run() {
        Bytes from = range.key();
        int keysMax = KvLimits.CLEARED_KEYS_MAX;
        while (true) {
            try {
                Optional<Bytes> end = endOfPart(from, keysMax);
                long version =
                        client.deleteRange(range.columnFamily(), from, end).join();
                if (end.equals(range.end())) {
                    return version;
                }
                from = end.orElseThrow();
            } catch (CompletionException e) {
                if (!isTooLarge(e) || keysMax == 1) {
                    throw from.equals(range.key()) ? e : partiallyDone(e);
                }
                // The part was too large, so retry with half as many keys. Either its values are
                // large, or other clients have added keys to it in the meantime.
                keysMax /= 2;
            }
        }
    }

    private static OutcomeUnknownException partiallyDone(CompletionException failure) {
        return new OutcomeUnknownException(
                "some keys are removed; repeat it for the rest: " + CommandRunner.message(failure));
    }

    private Optional<Bytes> endOfPart(Bytes from, int keysMax) {
        RangeQuery query = new RangeQuery(range.columnFamily(), from, range.end(), keysMax, false, true);
        RangeResult part = client.range(query, ReadMode.LINEARIZABLE).join();
        List<KvEntry> entries = part.entries();
        return part.hasMore()
                ? Optional.of(KeyRange.after(entries.get(entries.size() - 1).key()))
                : range.end();
    }

    /**
     * Whether the node rejected a transaction because it has too many keys or bytes. A node returns the same error code
     * for a malformed range, but {@link Mutation.DeleteRange} rejects such a range before it is sent.
     */
    static boolean isTooLarge(Throwable failure) {
        return FutureFailure.of(failure) instanceof KvClientException refused
                && refused.code().equals(KvErrorCode.INVALID_OPERATION);
    }
}
