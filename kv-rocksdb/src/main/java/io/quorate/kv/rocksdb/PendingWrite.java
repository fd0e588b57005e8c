package io.quorate.kv.rocksdb;

import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.PositionedOperation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Operations that are written atomically, and the column families that result from them. */
final class PendingWrite {

    private final Database database;

    /** The minimum number of rows for which sorting pays off. */
    private static final int SORTED_MIN = 16;

    /**
     * Operations that create a column family take it from the {@link SpareFamilies}, a pool of
     * empty ones. One write reserves at most this many in advance, since a rejected operation
     * leaves its family unused.
     */
    private static final int RESERVED_MAX = 16;

    private static final Comparator<Row> BY_FAMILY_AND_KEY =
            (one, other) ->
                    one.family() == other.family()
                            ? one.key().compareTo(other.key())
                            : Integer.compare(one.family(), other.family());

    private final Batch batch = new Batch();
    private final List<Row> rows = new ArrayList<>();
    private final List<KvOutcome> outcomes = new ArrayList<>();
    private final List<Family> dropped = new ArrayList<>();

    /** The size of the keys and values of {@link #rows}. */
    private long payload;

    private TreeMap<String, Family> families;
    private boolean familiesChanged;
    private boolean isEncoded;
    private long position;

    /** The outcome that all successful operations at the current position share. */
    private KvOutcome.Done done = new KvOutcome.Done(0);

    PendingWrite(Database database) {
        this.database = database;
        this.families = database.families();
        this.position = database.position();
    }

    static boolean touchesFamilies(PositionedOperation positioned) {
        KvOperation operation = positioned.operation();
        return operation instanceof KvOperation.CreateColumnFamily
                || operation instanceof KvOperation.DropColumnFamily;
    }

    void addAll(List<PositionedOperation> operations) throws IOException {
        boolean hasReserved = false;
        for (PositionedOperation positioned : operations) {
            if (!hasReserved && positioned.operation() instanceof KvOperation.CreateColumnFamily) {
                database.reserveFamilies(countNewFamilies(operations));
                hasReserved = true;
            }
            add(positioned);
        }
    }

    private int countNewFamilies(List<PositionedOperation> operations) {
        return (int)
                operations.stream()
                        .map(PositionedOperation::operation)
                        .filter(KvOperation.CreateColumnFamily.class::isInstance)
                        .filter(
                                create ->
                                        ColumnFamilies.problem(create, families.keySet()).isEmpty())
                        .distinct()
                        .limit(RESERVED_MAX)
                        .count();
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
     * The part of an operation that may throw an {@link IOException}. A {@link KvOperation.Handler}
     * cannot throw that exception, so it returns this part for its caller to run.
     */
    private interface Remainder {
        void run() throws IOException;
    }

    private static final Remainder NOTHING = () -> {};

    private final KvOperation.Handler<Remainder> writer =
            new KvOperation.Handler<>() {
                @Override
                public Remainder onPut(KvOperation.Put put) {
                    int family = existing(put.columnFamily()).number();
                    rows.add(new Row(family, put.key(), put.value()));
                    payload += put.key().size() + put.value().size();
                    return NOTHING;
                }

                @Override
                public Remainder onDelete(KvOperation.Delete delete) {
                    int family = existing(delete.columnFamily()).number();
                    rows.add(new Row(family, delete.key(), null));
                    payload += delete.key().size();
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

    private void createFamily(String name) throws IOException {
        Family family = database.newFamily(name);
        Catalog.putFamily(batch, family);
        changeable().put(name, family);
    }

    private void dropFamily(String name) {
        dropped.add(existing(name));
        Catalog.deleteFamily(batch, name);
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

    /**
     * The encoded operations and position. A large batch is sorted by key, since RocksDB inserts a
     * row faster if it is near the previous one. Of several rows for one key, a sorted batch keeps
     * only the last. No operation may be added after this call.
     */
    Batch batch() {
        if (isEncoded) {
            return batch;
        }
        isEncoded = true;
        boolean sorted = rows.size() >= SORTED_MIN;
        if (sorted) {
            rows.sort(BY_FAMILY_AND_KEY);
        }
        batch.expect(rows.size() + 1, payload);
        for (int i = 0; i < rows.size(); i++) {
            boolean replaced =
                    sorted
                            && i + 1 < rows.size()
                            && BY_FAMILY_AND_KEY.compare(rows.get(i), rows.get(i + 1)) == 0;
            if (!replaced) {
                add(rows.get(i));
            }
        }
        Catalog.putPosition(batch, position);
        return batch;
    }

    private void add(Row row) {
        if (row.value() == null) {
            batch.delete(row.family(), row.key());
        } else {
            batch.put(row.family(), row.key(), row.value());
        }
    }

    /** The rows that are written. If several have the same key, the last one wins. */
    List<Row> rows() {
        return rows;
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

    /** The dropped column families, which can be deleted once this write is durable. */
    List<Family> dropped() {
        return dropped;
    }
}
