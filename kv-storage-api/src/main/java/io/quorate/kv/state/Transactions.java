package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import io.quorate.kv.state.VersionRecord.WrittenKey;
import io.quorate.kv.state.WriteSet.QualifiedKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Executes writes and transactions: checks them for errors and conflicts, and records their changes and their history.
 */
final class Transactions {

    /**
     * Up to this number of reads, checking overlapping ranges twice is cheaper than tracking which ranges were checked.
     */
    private static final int FEW_READS = 8;

    private final VersionHistory history;
    private final Tables tables;

    private final Families families;

    Transactions(VersionHistory history, Tables tables, Families families) {
        this.tables = tables;
        this.history = history;
        this.families = families;
    }

    /** Executes a single write, which is not checked for conflicts. */
    KvOutcome write(long version, KvOperation operation, Changes changes) {
        Optional<KvError> problem = problem(operation);
        return problem.isPresent()
                ? new KvOutcome.Rejected(problem.get())
                : operation.dispatch(new SingleWrite(version, changes));
    }

    private Optional<KvError> problem(KvOperation operation) {
        if (operation instanceof KvOperation.CreateColumnFamily && ColumnFamilies.isHidden(operation.columnFamily())) {
            return Optional.of(new KvError.Invalid(
                    "column family '" + operation.columnFamily() + "' would be hidden from clients"));
        }
        return ColumnFamilies.problem(operation, families.names());
    }

    /** Executes an operation that has passed validation. */
    private final class SingleWrite implements KvOperation.Handler<KvOutcome> {
        private final long version;
        private final Changes changes;

        SingleWrite(long version, Changes changes) {
            this.version = version;
            this.changes = changes;
        }

        @Override
        public KvOutcome onPut(KvOperation.Put put) {
            return set(put.columnFamily(), put.key(), Optional.of(put.value()));
        }

        @Override
        public KvOutcome onDelete(KvOperation.Delete delete) {
            return set(delete.columnFamily(), delete.key(), Optional.empty());
        }

        private KvOutcome set(String family, Bytes key, Optional<Bytes> value) {
            removeDeadline(family, key, changes);
            WrittenKey written = written(family, key);
            Image image = setKey(written, value, changes);
            VersionRecord record = new VersionRecord(List.of(written), List.of(), image.weight());
            history.add(version, record, List.of(image.bytes()), changes);
            return new KvOutcome.Done(version);
        }

        @Override
        public KvOutcome onCreateColumnFamily(KvOperation.CreateColumnFamily create) {
            String name = create.columnFamily();
            changes.createFamily(name);
            changes.put(Layout.family(name), Layout.number(version));
            families.add(name, version);
            return familyWritten(name);
        }

        @Override
        public KvOutcome onDropColumnFamily(KvOperation.DropColumnFamily drop) {
            String name = drop.columnFamily();
            changeDeadlines(name, StoredTable::clear, changes);
            changes.dropFamily(name);
            changes.delete(Layout.family(name));
            history.familyDropped(families.incarnation(name), changes);
            families.remove(name);
            return familyWritten(name);
        }

        private KvOutcome familyWritten(String name) {
            List<KeyRange> all = List.of(KeyRange.all(name));
            history.add(version, new VersionRecord(List.of(), all, 0), List.of(), changes);
            return new KvOutcome.Done(version);
        }
    }

    private KvOutcome write(
            long version, Map<QualifiedKey, Optional<Bytes>> values, List<KeyRange> writeConflicts, Changes changes) {
        List<WrittenKey> keys = new ArrayList<>(values.size());
        List<Bytes> images = new ArrayList<>(values.size());
        long imageBytes = 0;
        for (Map.Entry<QualifiedKey, Optional<Bytes>> entry : values.entrySet()) {
            WrittenKey written =
                    written(entry.getKey().columnFamily(), entry.getKey().key());
            keys.add(written);
            Image image = setKey(written, entry.getValue(), changes);
            images.add(image.bytes());
            imageBytes += image.weight();
        }
        history.add(version, new VersionRecord(keys, writeConflicts, imageBytes), images, changes);
        return new KvOutcome.Done(version);
    }

    /** Creates a {@link Draft}, which collects the tentative changes of a program call or a time tick. */
    Draft draft(Changes changes, Draft.Mode mode) {
        return new Draft(tables.reader(changes, families), mode);
    }

    /** Writes all changes of a draft. The changes to client column families become one version of the history. */
    void write(long version, Draft draft, Changes changes) {
        StateInvariant.check(draft.isWritable(), "version %d stores the draft of a query", version);
        tables.write(draft, changes);
        Map<QualifiedKey, Optional<Bytes>> values = new LinkedHashMap<>();
        draft.families().forEach((family, overlay) -> {
            if (!ColumnFamilies.isHidden(family)) {
                overlay.values().forEach((key, value) -> values.put(new QualifiedKey(family, key), value));
            }
        });
        if (!values.isEmpty()) {
            write(version, values, List.of(), changes);
        }
    }

    private void removeDeadline(String family, Bytes key, Changes changes) {
        if (tables.hasDeadlines(families.incarnation(family))) {
            changeDeadlines(family, deadlines -> deadlines.delete(key), changes);
        }
    }

    private void changeDeadlines(String family, Consumer<StoredTable> change, Changes changes) {
        Draft draft = draft(changes, Draft.Mode.COMMAND);
        change.accept(StoredTable.ofDeadlines(draft, families.incarnation(family)));
        tables.write(draft, changes);
    }

    private WrittenKey written(String family, Bytes key) {
        return new WrittenKey(family, families.incarnation(family), key);
    }

    /**
     * What the history keeps of a write.
     *
     * @param bytes the encoded old value, empty if the value is unchanged; the new value if writes are deferred
     * @param weight the bytes that count towards the history's size limit. A deletion counts the size of the deleted
     *     value, so that the history keeps little deleted data on disk
     */
    private record Image(Bytes bytes, long weight) {}

    /** Sets or removes a key. A deferred write reaches its column family later, from the history. */
    private Image setKey(WrittenKey key, Optional<Bytes> value, Changes changes) {
        if (history.defersWrites()) {
            Optional<Bytes> counted = value.isPresent() ? value : changes.get(key.columnFamily(), key.key());
            return new Image(Layout.image(value), Layout.imageSize(counted));
        }
        Optional<Bytes> old = changes.get(key.columnFamily(), key.key());
        Bytes image = Bytes.EMPTY;
        if (!old.equals(value)) {
            changes.write(key.columnFamily(), key.key(), value);
            image = Layout.image(old);
        }
        long weight = history.isUpgraded() ? Layout.imageSize(value.isPresent() ? value : old) : image.size();
        return new Image(image, weight);
    }

    /** Commits a transaction atomically, or rejects it. */
    KvOutcome commit(long version, Transaction transaction, Changes changes) {
        Optional<KvError> problem = problem(version, transaction);
        if (problem.isPresent()) {
            return new KvOutcome.Rejected(problem.get());
        }
        WriteSet writes = WriteSet.of(transaction, version, changes);
        if (writes.problem().isPresent()) {
            return new KvOutcome.Rejected(writes.problem().get());
        }
        writes.values()
                .keySet()
                .forEach(qualified -> removeDeadline(qualified.columnFamily(), qualified.key(), changes));
        return writes.isEmpty()
                ? new KvOutcome.Done(version)
                : write(version, writes.values(), writes.ranges(), changes);
    }

    private Optional<KvError> problem(long version, Transaction transaction) {
        for (Mutation mutation : transaction.mutations()) {
            if (families.find(mutation.columnFamily()) == null) {
                return Optional.of(new KvError.UnknownColumnFamily(mutation.columnFamily()));
            }
            if (mutation.key().isEmpty() && !(mutation instanceof Mutation.DeleteRange)) {
                return Optional.of(new KvError.EmptyKey());
            }
        }
        return unknownFamily(transaction.writeConflicts())
                .or(() -> unknownFamily(transaction.reads()))
                .or(() -> conflict(version, transaction));
    }

    private Optional<KvError> unknownFamily(List<KeyRange> ranges) {
        for (KeyRange range : ranges) {
            if (families.find(range.columnFamily()) == null) {
                return Optional.of(new KvError.UnknownColumnFamily(range.columnFamily()));
            }
        }
        return Optional.empty();
    }

    private Optional<KvError> conflict(long version, Transaction transaction) {
        if (transaction.readVersion().isEmpty()) {
            return Optional.empty();
        }
        long readVersion = transaction.readVersion().getAsLong();
        if (readVersion >= version) {
            return Optional.of(new KvError.VersionAhead(readVersion, version - 1));
        }
        if (transaction.reads().isEmpty()) {
            return Optional.empty();
        }
        if (readVersion < history.oldest()) {
            return Optional.of(new KvError.VersionTooOld(readVersion, history.oldest()));
        }
        RangeSet checked = transaction.reads().size() > FEW_READS ? new RangeSet() : null;
        for (KeyRange range : transaction.reads()) {
            long newest = checked == null
                    ? history.newestIn(range, readVersion)
                    : newestInUnchecked(range, readVersion, checked);
            StateInvariant.check(
                    newest < version, "the transaction of version %d sees a write of version %d", version, newest);
            if (newest > readVersion) {
                return Optional.of(new KvError.Conflict(readVersion, newest));
            }
        }
        return Optional.empty();
    }

    /**
     * The newest version that wrote into {@code range}, as {@link VersionHistory#newestIn} returns it, but skipping the
     * parts in {@code checked}, to which it then adds {@code range}. Earlier reads of the transaction found no conflict
     * in those parts, so the result is the same, and many reads of one range cost no more than one read.
     */
    private long newestInUnchecked(KeyRange range, long readVersion, RangeSet checked) {
        long newest = 0;
        KeyRange rest = range;
        while (!rest.isEmpty()) {
            RangeSet.Piece piece = checked.firstPiece(rest);
            if (!piece.isInside()) {
                newest = Math.max(newest, history.newestIn(piece.range(), readVersion));
            }
            rest = piece.rest();
        }
        checked.add(range);
        return newest;
    }
}
