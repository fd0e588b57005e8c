package io.quorate.kv;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Changes that take effect all together or not at all, and the reads that they depend on. They take effect if nothing
 * in {@code reads} was written after {@code readVersion}: by a mutation, by another transaction's
 * {@code writeConflicts}, or because a column family was created or dropped. Without reads they never conflict.
 *
 * @param readVersion the version at which the reads were made; may be absent without reads
 * @param reads the ranges that were read, whether they held keys or not
 * @param writeConflicts ranges that count as written for other transactions, in addition to the keys of the mutations
 * @param mutations in order: a later one sees the effects of earlier ones
 */
public record Transaction(
        OptionalLong readVersion, List<KeyRange> reads, List<KeyRange> writeConflicts, List<Mutation> mutations) {

    /** The maximum number of mutations. A mutation's index must fit into the 2 bytes that a versionstamp has for it. */
    public static final int MUTATIONS_MAX = 1 << 16;

    public Transaction {
        reads = List.copyOf(reads);
        writeConflicts = List.copyOf(writeConflicts);
        mutations = List.copyOf(mutations);
        if (mutations.size() > MUTATIONS_MAX) {
            throw new KvException(new KvError.TooMany("mutations", mutations.size(), MUTATIONS_MAX));
        }
        if (readVersion.isEmpty() && !reads.isEmpty()) {
            throw new KvException(new KvError.Invalid("a transaction that read names no read version"));
        }
    }

    /**
     * The keys that the {@link Mutation.PutStampedKey} mutations write, in order and with their versionstamps filled
     * in.
     *
     * @param version the version at which the transaction was committed
     */
    public List<Bytes> generatedKeys(long version) {
        List<Bytes> keys = new ArrayList<>();
        for (int i = 0; i < mutations.size(); i++) {
            if (mutations.get(i) instanceof Mutation.PutStampedKey) {
                keys.add(mutations.get(i).keyAt(version, i));
            }
        }
        return keys;
    }

    /**
     * The values that the {@link Mutation.PutStampedValue} mutations write, in order and with their versionstamps
     * filled in.
     *
     * @param version the version at which the transaction was committed
     */
    public List<Bytes> generatedValues(long version) {
        List<Bytes> values = new ArrayList<>();
        for (int i = 0; i < mutations.size(); i++) {
            if (mutations.get(i) instanceof Mutation.PutStampedValue) {
                mutations.get(i).valueAt(version, i).ifPresent(values::add);
            }
        }
        return values;
    }

    /** Changes that depend on no reads, and so never conflict. */
    public static Transaction blind(Mutation... mutations) {
        return new Transaction(OptionalLong.empty(), List.of(), List.of(), List.of(mutations));
    }
}
