package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.Scan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The lease rows in the table {@code meta}: each lease by its id, the keys attached to it, and an index by deadline. A
 * renewal does not update the index; the index entry is moved only when its old deadline is reached.
 */
final class LeaseTable {

    private static final int LEASES = 'L';
    private static final int KEYS = 'K';
    private static final int DEADLINES = 'D';
    private static final int PREFIX_BYTES = 1 + Long.BYTES;

    /**
     * A lease.
     *
     * @param indexedMillis the deadline of its index entry, which is never later than {@code deadlineMillis}
     * @param owner the restricted user who has granted it; otherwise empty
     */
    record Lease(long id, long seconds, long deadlineMillis, long indexedMillis, Bytes owner) {}

    /** An entry of the deadline index. */
    record Deadline(long millis, long lease) {}

    private final PlainTable meta;
    private final Head head;
    private final Allowance allowance;

    LeaseTable(PlainTable meta, Head head, Allowance allowance) {
        this.meta = meta;
        this.head = head;
        this.allowance = allowance;
    }

    private static Encoder prefix(int kind, long number) {
        return new Encoder().number(kind).sortable(number, Long.BYTES);
    }

    private static Bytes indexKey(long millis, long id) {
        return prefix(DEADLINES, millis).sortable(id, Long.BYTES).finish();
    }

    Optional<Lease> find(long id) {
        return meta.get(prefix(LEASES, id).finish())
                .map(Decoder::new)
                .map(in ->
                        new Lease(id, in.number(), in.number(), in.number(), in.hasMore() ? in.bytes() : Bytes.EMPTY));
    }

    void add(long id, long seconds, long deadlineMillis, Bytes owner) {
        index(new Lease(id, seconds, deadlineMillis, deadlineMillis, owner));
        head.leases++;
    }

    void extend(Lease lease, long deadlineMillis) {
        store(new Lease(lease.id(), lease.seconds(), deadlineMillis, lease.indexedMillis(), lease.owner()));
    }

    /** Sets a deadline, and moves the lease's entry in the index to it. */
    void reindex(Lease lease, long deadlineMillis) {
        delete(indexKey(lease.indexedMillis(), lease.id()));
        index(new Lease(lease.id(), lease.seconds(), deadlineMillis, deadlineMillis, lease.owner()));
    }

    private void index(Lease lease) {
        store(lease);
        Bytes key = indexKey(lease.indexedMillis(), lease.id());
        put(key, Bytes.EMPTY);
        if (key.compareTo(indexKey(head.firstDeadlineMillis, head.firstDeadlineLease)) < 0) {
            head.firstDeadlineMillis = lease.indexedMillis();
            head.firstDeadlineLease = lease.id();
        }
    }

    private void store(Lease lease) {
        Encoder row = new Encoder()
                .number(lease.seconds())
                .number(lease.deadlineMillis())
                .number(lease.indexedMillis());
        if (!lease.owner().isEmpty()) {
            row.bytes(lease.owner());
        }
        put(prefix(LEASES, lease.id()).finish(), row.finish());
    }

    /** Removes a lease that has no keys. */
    void remove(Lease lease) {
        delete(prefix(LEASES, lease.id()).finish());
        delete(indexKey(lease.indexedMillis(), lease.id()));
        if (--head.leases == 0) {
            head.firstDeadlineMillis = Keyspace.NEVER;
        }
    }

    /** Moves a key from one lease to another; 0 stands for none. */
    void move(Bytes key, long from, long to) {
        if (from != to && from != 0) {
            delete(prefix(KEYS, from).raw(key).finish());
        }
        if (from != to && to != 0) {
            put(prefix(KEYS, to).raw(key).finish(), Bytes.EMPTY);
        }
    }

    void visitKeys(long id, Bytes first, Predicate<Bytes> visitor) {
        Scan all = Scan.prefix(prefix(KEYS, id).finish());
        meta.scan(
                new Scan(all.first().concat(first), all.end(), false),
                (key, empty) -> visitor.test(key.slice(PREFIX_BYTES, key.size())));
    }

    /** The first key of a lease that is not before {@code first}. */
    Optional<Bytes> firstKey(long id, Bytes first) {
        List<Bytes> found = new ArrayList<>(1);
        visitKeys(id, first, key -> !found.add(key));
        return found.stream().findFirst();
    }

    void visitIds(long first, Predicate<Long> visitor) {
        meta.scan(
                Scan.between(
                        prefix(LEASES, first).finish(),
                        new Encoder().number(LEASES + 1).finish()),
                (key, row) -> visitor.test(key.getLong(1)));
    }

    /**
     * Visits the entries of the deadline index that are before {@code endMillis}. The scan starts at the first deadline
     * recorded in {@link Head}, so it need not step over the deleted entries before that.
     */
    void visitDeadlines(long endMillis, Predicate<Deadline> visitor) {
        meta.scan(
                Scan.between(indexKey(head.firstDeadlineMillis, head.firstDeadlineLease), indexKey(endMillis, 0)),
                (key, empty) -> visitor.test(new Deadline(key.getLong(1), key.getLong(PREFIX_BYTES))));
    }

    private void put(Bytes key, Bytes value) {
        meta.put(key, value);
        allowance.chargeChange(key, value.size());
    }

    private void delete(Bytes key) {
        meta.delete(key);
        allowance.chargeChange(key, 0);
    }
}
