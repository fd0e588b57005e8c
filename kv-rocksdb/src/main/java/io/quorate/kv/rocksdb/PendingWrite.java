package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.PositionedOperation;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Operations that are written atomically, and the column families that result from them. */
final class PendingWrite {

    /** Makes sure that the pool has a number of spare families. */
    interface Reservation {
        void reserve(int count) throws IOException;
    }

    private final RocksDatabase database;
    private final Reservation reservation;

    /**
     * Operations that create a column family take it from the {@link FamilyPool}. One write reserves at most this many
     * in advance, since a rejected operation leaves its family unused.
     */
    private static final int RESERVED_MAX = 16;

    private final EncodedBatch batch = new EncodedBatch();
    private final List<Row> rows = new ArrayList<>();
    private final List<KvOutcome> outcomes = new ArrayList<>();
    private final List<Family> dropped = new ArrayList<>();
    private final ArrayDeque<Family> emptied = new ArrayDeque<>();

    /** The number of operations that create a family, from the current one on. */
    private int creationsLeft;

    private TreeMap<String, Family> families;
    private boolean familiesChanged;
    private boolean isComplete;
    private long position;
    private long rowBytes;

    /** The outcome that all successful operations at the current position share. */
    private KvOutcome.Done done = new KvOutcome.Done(0);

    PendingWrite(RocksDatabase database, Reservation reservation) {
        this.reservation = reservation;
        this.database = database;
        this.families = database.families();
        this.position = database.position();
    }

    void addAll(List<PositionedOperation> operations) throws IOException {
        for (PositionedOperation positioned : operations) {
            creationsLeft += positioned.operation() instanceof KvOperation.CreateColumnFamily ? 1 : 0;
        }
        for (PositionedOperation positioned : operations) {
            add(positioned);
            creationsLeft -= positioned.operation() instanceof KvOperation.CreateColumnFamily ? 1 : 0;
        }
    }

    private void add(PositionedOperation positioned) throws IOException {
        position = positioned.position();
        KvOperation operation = positioned.operation();
        Optional<KvError> problem = ColumnFamilies.problem(operation, families.keySet());
        if (problem.isPresent()) {
            outcomes.add(new KvOutcome.Rejected(problem.get()));
            return;
        }
        operation.dispatch(writer).run();
        if (done.version() != position) {
            done = new KvOutcome.Done(position);
        }
        outcomes.add(done);
    }

    /**
     * The part of an operation that may throw an {@link IOException}. A {@link KvOperation.Handler} cannot throw that
     * exception, so it returns this part for its caller to run.
     */
    private interface Remainder {
        void run() throws IOException;
    }

    private static final Remainder NOTHING = () -> {};

    private final KvOperation.Handler<Remainder> writer = new KvOperation.Handler<>() {
        @Override
        public Remainder onPut(KvOperation.Put put) {
            int family = existing(put.columnFamily()).number();
            addRow(new Row(family, put.key(), put.value()));
            return NOTHING;
        }

        @Override
        public Remainder onDelete(KvOperation.Delete delete) {
            int family = existing(delete.columnFamily()).number();
            addRow(new Row(family, delete.key(), null));
            return NOTHING;
        }

        @Override
        public Remainder onCreateColumnFamily(KvOperation.CreateColumnFamily create) {
            return () -> createFamily(create.columnFamily());
        }

        @Override
        public Remainder onDropColumnFamily(KvOperation.DropColumnFamily drop) {
            return () -> dropFamily(drop.columnFamily());
        }
    };

    private void addRow(Row row) {
        rows.add(row);
        rowBytes += row.bytes();
    }

    private void createFamily(String name) throws IOException {
        Family family = emptyFamily(name);
        DatabaseMetadata.putFamily(batch, family);
        changeable().put(name, family);
    }

    private Family emptyFamily(String name) throws IOException {
        Family reused = emptied.pollLast();
        if (reused != null) {
            return new Family(name, reused.id(), reused.handle());
        }
        if (database.pool().spares() == 0) {
            reservation.reserve(Math.min(RESERVED_MAX, creationsLeft));
        }
        return database.pool().take(name);
    }

    /** Empties a small family for its next use, and leaves any other one to be removed. */
    private void dropFamily(String name) throws IOException {
        Family family = existing(name);
        Optional<Set<Bytes>> keys = database.pool().spares() + emptied.size() < FamilyPool.SPARES_MAX
                ? SmallFamily.keysOf(database, family, rows)
                : Optional.empty();
        if (keys.isPresent()) {
            for (Bytes key : keys.get()) {
                addRow(new Row(family.number(), key, null));
            }
            emptied.add(family);
        } else {
            dropped.add(family);
        }
        DatabaseMetadata.deleteFamily(batch, name);
        changeable().remove(name);
    }

    private Family existing(String name) {
        return Objects.requireNonNull(families.get(name));
    }

    private TreeMap<String, Family> changeable() {
        if (!familiesChanged) {
            families = new TreeMap<>(families);
            familiesChanged = true;
        }
        return families;
    }

    /** Moves the position up without an operation. */
    void skipTo(long newPosition) {
        position = newPosition;
    }

    /** The operations and the position. No operation may be added after this call. */
    EncodedBatch batch() {
        if (!isComplete) {
            isComplete = true;
            batch.addSorted(rows);
            DatabaseMetadata.putPosition(batch, position);
        }
        return batch;
    }

    /** The rows that are written. If several have the same key, the last one wins. */
    List<Row> rows() {
        return rows;
    }

    /** The size of their keys and values. */
    long rowBytes() {
        return rowBytes;
    }

    long position() {
        return position;
    }

    List<KvOutcome> outcomes() {
        return outcomes;
    }

    /** The column families after this write. */
    TreeMap<String, Family> families() {
        return families;
    }

    /** Whether this write creates or drops a column family. */
    boolean changesFamilies() {
        return familiesChanged;
    }

    /** The families of dropped column families that this write has emptied, and not used again. */
    Collection<Family> emptied() {
        return emptied;
    }

    /** The families of the other dropped column families, which can be deleted once this write is durable. */
    List<Family> dropped() {
        return dropped;
    }
}
