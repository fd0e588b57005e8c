package com.example.store;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.PositionedOperation;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.StateDigest;
import io.quorate.kv.StoreSize;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Answers queries from memory, and writes every change to the journal first.
 *
 * @param memory holds the data
 * @param journal holds the same data on disk
 */
record JournalStore(KvStore memory, Journal journal) implements KvStore {

    @Override
    public List<KvOutcome> apply(List<PositionedOperation> operations) {
        long before = memory.appliedPosition();
        PositionedOperation.requireOrder(before, operations);
        journal.append(before, operations);
        return memory.apply(operations);
    }

    @Override
    public void skipTo(long position) {
        memory.skipTo(position);
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        memory.restore(position, in);
        try (StateSnapshot restored = memory.snapshot()) {
            journal.beginWith(restored);
        }
    }

    /**
     * Returns a snapshot that syncs the journal before it is written. That is needed because, once
     * a snapshot is written, the log up to it may be deleted.
     */
    @Override
    public StateSnapshot snapshot() {
        StateSnapshot state = memory.snapshot();
        journal.append(state.position(), List.of());
        return new Durable(state, journal);
    }

    private record Durable(StateSnapshot state, Journal journal) implements StateSnapshot {

        @Override
        public long position() {
            return state.position();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            journal.sync();
            state.writeTo(out);
        }

        @Override
        public void close() {
            state.close();
        }
    }

    @Override
    public void close() {
        if (journal.isOpen()) {
            journal.append(memory.appliedPosition(), List.of());
        }
        memory.close();
        journal.close();
    }

    // ---- queries ----

    @Override
    public StateSnapshot view() {
        return memory.view();
    }

    @Override
    public long appliedPosition() {
        return memory.appliedPosition();
    }

    @Override
    public Optional<Bytes> get(String columnFamily, Bytes key) {
        return memory.get(columnFamily, key);
    }

    @Override
    public RangeResult range(RangeQuery query) {
        return memory.range(query);
    }

    @Override
    public <T> T read(Function<KvView, T> query) {
        return memory.read(query);
    }

    @Override
    public List<String> columnFamilies() {
        return memory.columnFamilies();
    }

    @Override
    public StoreSize size(String columnFamily) {
        return memory.size(columnFamily);
    }

    @Override
    public StateDigest digest() {
        return memory.digest();
    }
}
