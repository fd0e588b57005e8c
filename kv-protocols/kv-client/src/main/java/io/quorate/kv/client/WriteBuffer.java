package io.quorate.kv.client;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.Mutation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The uncommitted writes of a transaction, indexed so that its own reads can see them. */
final class WriteBuffer {

    private static final NavigableMap<Bytes, Optional<Bytes>> NOTHING = new TreeMap<>();

    private final List<Mutation> mutations = new ArrayList<>();
    private final Map<String, TreeMap<Bytes, Optional<Bytes>>> written = new HashMap<>();

    /** The deleted ranges. Keys that were set in them afterwards are in {@link #written}. */
    private final KeyRanges cleared = new KeyRanges();

    /**
     * The keys that the transaction cannot read, because the key or its value will contain a versionstamp, which is
     * unknown until the commit.
     */
    private final KeyRanges unreadable = new KeyRanges();

    void add(Mutation mutation) {
        mutations.add(mutation);
        mutation.dispatch(new Effect());
    }

    /** Applies a mutation to the state that the transaction's own reads see. */
    private final class Effect implements Mutation.Handler<WriteBuffer> {

        @Override
        public WriteBuffer onPut(Mutation.Put put) {
            return set(put, Optional.of(put.value()));
        }

        @Override
        public WriteBuffer onDelete(Mutation.Delete delete) {
            return set(delete, Optional.empty());
        }

        private WriteBuffer set(Mutation mutation, Optional<Bytes> value) {
            written.computeIfAbsent(mutation.columnFamily(), name -> new TreeMap<>())
                    .put(mutation.key(), value);
            return WriteBuffer.this;
        }

        @Override
        public WriteBuffer onDeleteRange(Mutation.DeleteRange delete) {
            within(in(delete.columnFamily()), delete.range()).clear();
            cleared.add(delete.range());
            return WriteBuffer.this;
        }

        @Override
        public WriteBuffer onPutStampedKey(Mutation.PutStampedKey put) {
            unreadable.add(stampedKeys(put.columnFamily(), put.key()));
            return WriteBuffer.this;
        }

        @Override
        public WriteBuffer onPutStampedValue(Mutation.PutStampedValue put) {
            unreadable.add(KeyRange.point(put.columnFamily(), put.key()));
            return WriteBuffer.this;
        }
    }

    private static KeyRange stampedKeys(String family, Bytes template) {
        int prefix = template.size() - Mutation.STAMP_BYTES;
        byte[] first = template.toByteArray();
        Arrays.fill(first, prefix, first.length, (byte) 0);
        byte[] last = template.toByteArray();
        Arrays.fill(last, prefix, last.length, (byte) 0xFF);
        return new KeyRange(family, Bytes.wrap(first), Optional.of(KeyRange.after(Bytes.wrap(last))));
    }

    List<Mutation> mutations() {
        return List.copyOf(mutations);
    }

    boolean isEmpty() {
        return mutations.isEmpty();
    }

    /**
     * A copy of the writes to single keys within a range.
     *
     * @throws KvException if the range overlaps a key that will get a versionstamp
     */
    NavigableMap<Bytes, Optional<Bytes>> range(KeyRange range) {
        requireReadable(range);
        return new TreeMap<>(within(in(range.columnFamily()), range));
    }

    private static NavigableMap<Bytes, Optional<Bytes>> within(
            NavigableMap<Bytes, Optional<Bytes>> all, KeyRange range) {
        return range.end().isPresent()
                ? all.subMap(range.begin(), true, range.end().get(), false)
                : all.tailMap(range.begin(), true);
    }

    /** A copy of the deleted ranges. */
    KeyRanges cleared() {
        KeyRanges copy = new KeyRanges();
        cleared.list().forEach(copy::add);
        return copy;
    }

    private NavigableMap<Bytes, Optional<Bytes>> in(String family) {
        TreeMap<Bytes, Optional<Bytes>> keys = written.get(family);
        return keys == null ? NOTHING : keys;
    }

    private void requireReadable(KeyRange range) {
        if (unreadable.overlaps(range)) {
            throw new KvException(new KvError.Invalid(
                    "the transaction reads a versionstamp of its own, which is known only" + " after the commit"));
        }
    }
}
