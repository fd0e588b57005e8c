package io.quorate.testkit.kv;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.Mutation;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.SessionCall;
import io.quorate.kv.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A simple reference model of versions, transactions and sessions. It keeps every value of each key, and a list of all
 * writes. It compares keys as hexadecimal text, so that its order does not come from the code under test.
 */
final class VersionedModel {

    private record Write(long version, KeyRange range) {}

    private static final class Session {
        long leaseMillis;
        long lastMillis;
        long acknowledged;
        final Map<Long, KvOutcome> outcomes = new TreeMap<>();
    }

    private static final int SWEPT_EVERY = 500;

    private final long windowVersions;
    private final Map<String, Long> families = new TreeMap<>();
    private final Map<String, TreeMap<String, TreeMap<Long, Optional<Bytes>>>> values = new TreeMap<>();
    private final List<Write> writes = new ArrayList<>();
    private final Map<Long, Session> sessions = new TreeMap<>();
    private long nowMillis;
    private long oldest;
    private long newest;

    VersionedModel(long windowVersions) {
        this.windowVersions = windowVersions;
        families.put(KvStore.DEFAULT_COLUMN_FAMILY, 0L);
        values.put(KvStore.DEFAULT_COLUMN_FAMILY, new TreeMap<>());
    }

    long oldest() {
        return oldest;
    }

    long newest() {
        return newest;
    }

    List<String> families() {
        return List.copyOf(families.keySet());
    }

    List<Long> sessions() {
        return List.copyOf(sessions.keySet());
    }

    KvOutcome apply(long version, KvCommand command) {
        newest = version;
        oldest = Math.max(oldest, version - windowVersions);
        writes.removeIf(write -> write.version() <= oldest);
        if (version % SWEPT_EVERY == 0) {
            values.values().forEach(keys -> keys.values().removeIf(this::isForgotten));
        }
        nowMillis = Math.max(nowMillis, command.timeMillis());
        expire();
        if (command.session().isEmpty()) {
            return perform(version, command.action());
        }
        SessionCall call = command.session().get();
        Session session = sessions.get(call.session());
        if (session == null) {
            return new KvOutcome.Rejected(new KvError.SessionExpired(call.session()));
        }
        session.lastMillis = nowMillis;
        session.acknowledged = Math.max(session.acknowledged, call.acknowledged());
        session.outcomes.keySet().removeIf(sequence -> sequence <= session.acknowledged);
        if (session.outcomes.containsKey(call.sequence())) {
            return session.outcomes.get(call.sequence());
        }
        if (call.sequence() <= session.acknowledged || call.sequence() > session.acknowledged + 1024) {
            return new KvOutcome.Rejected(
                    new KvError.BadSequence(call.session(), call.sequence(), session.acknowledged));
        }
        KvOutcome outcome = perform(version, command.action());
        session.outcomes.put(call.sequence(), outcome);
        return outcome;
    }

    /**
     * Removes a key's values that are not visible at any readable version, and returns whether the key has no values
     * left.
     */
    private boolean isForgotten(TreeMap<Long, Optional<Bytes>> versions) {
        Map.Entry<Long, Optional<Bytes>> shown = versions.floorEntry(oldest);
        if (shown != null) {
            versions.headMap(shown.getKey(), shown.getValue().isEmpty()).clear();
        }
        return versions.isEmpty();
    }

    private void expire() {
        List<Map.Entry<Long, Session>> over = new ArrayList<>();
        for (Map.Entry<Long, Session> entry : sessions.entrySet()) {
            Session session = entry.getValue();
            if (session.lastMillis + session.leaseMillis < nowMillis) {
                over.add(entry);
            }
        }
        over.sort(Comparator.comparingLong(entry -> entry.getValue().lastMillis + entry.getValue().leaseMillis));
        // The sort is stable, so sessions with equal deadlines end in the order of their ids.
        over.subList(0, Math.min(4, over.size())).forEach(entry -> sessions.remove(entry.getKey()));
    }

    private KvOutcome perform(long version, KvCommand.Action action) {
        return action.dispatch(new Performer(version));
    }

    private final class Performer implements KvCommand.Action.Handler<KvOutcome>, KvOperation.Handler<KvOutcome> {
        private final long version;

        Performer(long version) {
            this.version = version;
        }

        @Override
        public KvOutcome onWrite(KvCommand.Write write) {
            return write.operation().dispatch(this);
        }

        @Override
        public KvOutcome onCommit(KvCommand.Commit commit) {
            return commit(version, commit.transaction());
        }

        @Override
        public KvOutcome onOpenSession(KvCommand.OpenSession open) {
            Session session = new Session();
            session.leaseMillis = open.leaseMillis();
            session.lastMillis = nowMillis;
            sessions.put(version, session);
            return new KvOutcome.Done(version);
        }

        @Override
        public KvOutcome onEndSession(KvCommand.EndSession end) {
            sessions.remove(end.session());
            return new KvOutcome.Done(version);
        }

        @Override
        public KvOutcome onRun(KvCommand.Run run) {
            throw new UnsupportedOperationException("the model has no programs");
        }

        @Override
        public KvOutcome onTick(KvCommand.Tick tick) {
            return new KvOutcome.Done(version);
        }

        @Override
        public KvOutcome onPut(KvOperation.Put put) {
            return single(new Mutation.Put(put.columnFamily(), put.key(), put.value()));
        }

        @Override
        public KvOutcome onDelete(KvOperation.Delete delete) {
            return single(new Mutation.Delete(delete.columnFamily(), delete.key()));
        }

        private KvOutcome single(Mutation mutation) {
            return commit(version, Transaction.blind(mutation));
        }

        @Override
        public KvOutcome onCreateColumnFamily(KvOperation.CreateColumnFamily create) {
            String family = create.columnFamily();
            if (families.containsKey(family)) {
                return new KvOutcome.Rejected(new KvError.ColumnFamilyExists(family));
            }
            families.put(family, version);
            values.put(family, new TreeMap<>());
            return familyWritten(family);
        }

        @Override
        public KvOutcome onDropColumnFamily(KvOperation.DropColumnFamily drop) {
            String family = drop.columnFamily();
            if (!families.containsKey(family)) {
                return new KvOutcome.Rejected(new KvError.UnknownColumnFamily(family));
            }
            if (family.equals(KvStore.DEFAULT_COLUMN_FAMILY)) {
                return new KvOutcome.Rejected(new KvError.Invalid("column family 'default' cannot be dropped"));
            }
            families.remove(family);
            values.remove(family);
            return familyWritten(family);
        }

        private KvOutcome familyWritten(String family) {
            writes.add(new Write(version, KeyRange.all(family)));
            return new KvOutcome.Done(version);
        }
    }

    private KvOutcome commit(long version, Transaction transaction) {
        KvError error = problem(version, transaction);
        if (error != null) {
            return new KvOutcome.Rejected(error);
        }
        int order = 0;
        for (Mutation mutation : transaction.mutations()) {
            mutation.dispatch(new Mutator(version, order));
            order++;
        }
        for (KeyRange range : transaction.writeConflicts()) {
            writes.add(new Write(version, range));
        }
        return new KvOutcome.Done(version);
    }

    /** Applies one mutation, and returns the write. */
    private final class Mutator implements Mutation.Handler<Write> {
        private final long version;
        private final int order;

        Mutator(long version, int order) {
            this.version = version;
            this.order = order;
        }

        @Override
        public Write onPut(Mutation.Put put) {
            return set(put);
        }

        @Override
        public Write onDelete(Mutation.Delete delete) {
            return set(delete);
        }

        @Override
        public Write onPutStampedKey(Mutation.PutStampedKey put) {
            return set(put);
        }

        @Override
        public Write onPutStampedValue(Mutation.PutStampedValue put) {
            return set(put);
        }

        private Write set(Mutation mutation) {
            String family = mutation.columnFamily();
            Bytes key = mutation.keyAt(version, order);
            values.getOrDefault(family, new TreeMap<>())
                    .computeIfAbsent(key.toHex(), hex -> new TreeMap<>())
                    .put(version, mutation.valueAt(version, order));
            return written(KeyRange.point(family, key));
        }

        @Override
        public Write onDeleteRange(Mutation.DeleteRange delete) {
            clear(version, delete.range());
            return written(delete.range());
        }

        private Write written(KeyRange range) {
            Write write = new Write(version, range);
            writes.add(write);
            return write;
        }
    }

    private void clear(long version, KeyRange range) {
        inside(range).values().forEach(versions -> versions.put(version, Optional.empty()));
    }

    private NavigableMap<String, TreeMap<Long, Optional<Bytes>>> inside(KeyRange range) {
        if (range.isEmpty()) {
            return new TreeMap<>();
        }
        NavigableMap<String, TreeMap<Long, Optional<Bytes>>> from = values.getOrDefault(
                        range.columnFamily(), new TreeMap<>())
                .tailMap(range.begin().toHex(), true);
        return range.end().map(end -> from.headMap(end.toHex(), false)).orElse(from);
    }

    private @Nullable KvError problem(long version, Transaction transaction) {
        for (Mutation mutation : transaction.mutations()) {
            if (!families.containsKey(mutation.columnFamily())) {
                return new KvError.UnknownColumnFamily(mutation.columnFamily());
            }
            if (mutation.key().isEmpty() && !(mutation instanceof Mutation.DeleteRange)) {
                return new KvError.EmptyKey();
            }
        }
        List<KeyRange> ranges = new ArrayList<>(transaction.writeConflicts());
        ranges.addAll(transaction.reads());
        for (KeyRange range : ranges) {
            if (!families.containsKey(range.columnFamily())) {
                return new KvError.UnknownColumnFamily(range.columnFamily());
            }
        }
        if (transaction.readVersion().isEmpty()) {
            return null;
        }
        long readVersion = transaction.readVersion().getAsLong();
        if (readVersion >= version) {
            return new KvError.VersionAhead(readVersion, version - 1);
        }
        if (!transaction.reads().isEmpty() && readVersion < oldest) {
            return new KvError.VersionTooOld(readVersion, oldest);
        }
        for (KeyRange read : transaction.reads()) {
            long last = lastWriteIn(read);
            if (last > readVersion) {
                return new KvError.Conflict(readVersion, last);
            }
        }
        return null;
    }

    private long lastWriteIn(KeyRange range) {
        long last = 0;
        for (Write write : writes) {
            if (overlap(write.range(), range)) {
                last = Math.max(last, write.version());
            }
        }
        return last;
    }

    private static boolean overlap(KeyRange one, KeyRange other) {
        return one.columnFamily().equals(other.columnFamily())
                && !one.isEmpty()
                && !other.isEmpty()
                && endsAfter(one, other.begin())
                && endsAfter(other, one.begin());
    }

    private static boolean endsAfter(KeyRange range, Bytes key) {
        return range.end().map(end -> end.toHex().compareTo(key.toHex()) > 0).orElse(true);
    }

    /** The error that a read of this column family at this version must get; null if the read must succeed. */
    @Nullable
    KvError readProblem(String family, long version) {
        if (version > newest) {
            return new KvError.VersionAhead(version, newest);
        }
        if (version < oldest) {
            return new KvError.VersionTooOld(version, oldest);
        }
        Long made = families.get(family);
        return made == null || made > version ? new KvError.UnknownColumnFamily(family) : null;
    }

    Optional<Bytes> get(String family, Bytes key, long version) {
        TreeMap<String, TreeMap<Long, Optional<Bytes>>> keys = values.getOrDefault(family, new TreeMap<>());
        Map.Entry<Long, Optional<Bytes>> last =
                keys.getOrDefault(key.toHex(), new TreeMap<>()).floorEntry(version);
        return last == null ? Optional.empty() : last.getValue();
    }

    RangeResult range(RangeQuery query, long version) {
        NavigableMap<String, TreeMap<Long, Optional<Bytes>>> inside = inside(query.range());
        List<KvEntry> found = new ArrayList<>();
        long enough = (long) query.offset() + query.limit();
        for (String hex : query.reverse() ? inside.descendingKeySet() : inside.navigableKeySet()) {
            Bytes key = bytes(hex);
            get(query.columnFamily(), key, version)
                    .map(value -> new KvEntry(key, query.keysOnly() ? Bytes.EMPTY : value))
                    .ifPresent(found::add);
            if (found.size() > enough) {
                break;
            }
        }
        int from = Math.min(query.offset(), found.size());
        int to = (int) Math.min(enough, found.size());
        return new RangeResult(found.subList(from, to), to < found.size());
    }

    private static Bytes bytes(String hex) {
        byte[] bytes = new byte[hex.length() / 2];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) Integer.parseInt(hex.substring(2 * i, 2 * i + 2), 16);
        }
        return Bytes.wrap(bytes);
    }
}
