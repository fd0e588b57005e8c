package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Invariant;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Scan;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stored pages of all trees, and their garbage collection. Once a tree's key is gone, a background task called a
 * sweep deletes its pages. The {@link PlainTable} {@code pages} has these rows, with big-endian numbers:
 *
 * <ul>
 *   <li>{@code p tree number}: a page.
 *   <li>{@code o table flush tree}: an owner row. It records that a database's table owns the tree, and holds the
 *       tree's deadline. {@code flush} is the table's flush id when the row was written.
 *   <li>{@code g table}: the table's flush id. It is 0 at first, and each flush sets it to a new id.
 *   <li>{@code s time id}: a sweep that is due at that time. Its value is the key of the next row to delete: a page,
 *       followed by the key of the tree's owner row if it still has one; or an owner row with an outdated flush id.
 *   <li>{@code c}: the key up to which all sweeps are done, so that no scan passes over them again.
 *   <li>{@code n}: the last id that was allocated, for a tree or a flush.
 * </ul>
 *
 * <p>Invariant: every tree with pages has an owner row or a sweep, and a new sweep is due after the current time.
 */
final class PageStore {

    private static final byte PAGE = 'p';
    private static final byte OWNER = 'o';
    private static final byte SWEEP = 's';
    private static final Bytes SWEEPS_END = Bytes.utf8("t");
    private static final Bytes CURSOR = Bytes.utf8("c");
    private static final Bytes LAST_ID = Bytes.utf8("n");
    private static final int PAGE_KEY_BYTES = 1 + 2 * Long.BYTES;

    /**
     * The delay before a deleted tree's pages are swept, so that one wake-up of the program can handle all trees that
     * are deleted within this time.
     */
    private static final long SWEEP_DELAY_MILLIS = 100;

    /**
     * The most sweeps that run in one wake-up of the program. Each of them deletes at most {@link #ROWS_OF_SWEEP} rows
     * in that wake-up.
     */
    private static final int SWEEPS_OF_STEP = 32;

    private static final int ROWS_OF_SWEEP = 512;

    private final ProgramContext context;
    private final PlainTable rows;

    PageStore(ProgramContext context) {
        this.context = context;
        this.rows = context.plainTable("pages");
    }

    long newId() {
        long id = number(LAST_ID) + 1;
        rows.put(LAST_ID, encode(id));
        return id;
    }

    Bytes get(long tree, long number) {
        return rows.get(key(PAGE, tree, number))
                .orElseThrow(() -> Invariant.violation("tree " + tree + " lacks page " + number));
    }

    void put(long tree, long number, Bytes page) {
        rows.put(key(PAGE, tree, number), page);
    }

    void delete(long tree, long number) {
        rows.delete(key(PAGE, tree, number));
    }

    /** Records that a table owns a tree, and schedules the deletion of the tree's pages for its deadline. */
    void retain(int table, long tree, long deadline) {
        Bytes owner = owners(table).concat(encode(tree));
        rows.put(owner, encode(deadline));
        if (deadline != Keyspace.NEVER) {
            schedule(deadline, tree, key(PAGE, tree, 0).concat(owner));
        }
    }

    /** Undoes {@link #retain}. The caller must retain the tree again, or {@link #discard} it, if it has pages. */
    void release(int table, long tree, long deadline) {
        release(owners(table).concat(encode(tree)), tree, deadline);
    }

    private void release(Bytes owner, long tree, long deadline) {
        rows.delete(owner);
        if (deadline != Keyspace.NEVER) {
            rows.delete(key(SWEEP, deadline, tree));
        }
    }

    /** Schedules the deletion of a tree's pages. */
    void discard(long tree) {
        schedule(context.timeMillis() + SWEEP_DELAY_MILLIS, tree, key(PAGE, tree, 0));
    }

    /** Schedules the deletion of the pages of all trees that a table owns. */
    void discardAll(int table) {
        if (rows.get(LAST_ID).isPresent()) {
            long id = newId();
            schedule(context.timeMillis() + SWEEP_DELAY_MILLIS, id, owners(table));
            rows.put(flushIdKey(table), encode(id));
        }
    }

    private void schedule(long time, long id, Bytes next) {
        Invariant.check(
                time > context.timeMillis(), "a sweep is due before the cursor may be", time, context.timeMillis());
        rows.put(key(SWEEP, time, id), next);
        context.wakeAt(time);
    }

    /** Runs a bounded part of the sweeps that are due, and requests a wake-up for the remaining sweeps. */
    void sweep() {
        Bytes done = key(SWEEP, context.timeMillis() + 1, 0);
        List<Map.Entry<Bytes, Bytes>> sweeps =
                first(SWEEPS_OF_STEP + 1, Scan.between(rows.get(CURSOR).orElse(key(SWEEP, 0, 0)), SWEEPS_END));
        for (int i = 0; i < sweeps.size(); i++) {
            Bytes key = sweeps.get(i).getKey();
            if (key.compareTo(done) >= 0
                    || i == SWEEPS_OF_STEP
                    || context.work().steps() > Budget.BATCH_STEPS
                    || !run(key, sweeps.get(i).getValue())) {
                context.wakeAt(key.getLong(1));
                done = key.compareTo(done) < 0 ? key : done;
                break;
            }
        }
        rows.put(CURSOR, done);
    }

    /** Runs one step of a sweep, and returns whether the sweep is finished. */
    private boolean run(Bytes sweep, Bytes next) {
        Optional<Bytes> rest = next.get(0) == PAGE ? sweepPages(next) : sweepOwners(next);
        rest.ifPresentOrElse(key -> rows.put(sweep, key), () -> rows.delete(sweep));
        return rest.isEmpty();
    }

    private Optional<Bytes> sweepPages(Bytes next) {
        if (next.size() > PAGE_KEY_BYTES) {
            rows.delete(next.slice(PAGE_KEY_BYTES, next.size()));
        }
        return rows.sweep(
                Scan.between(next.slice(0, PAGE_KEY_BYTES), key(PAGE, next.getLong(1) + 1, 0)), ROWS_OF_SWEEP);
    }

    private Optional<Bytes> sweepOwners(Bytes next) {
        Scan flushed = new Scan(next, Scan.prefix(next.slice(0, PAGE_KEY_BYTES)).end(), false);
        List<Map.Entry<Bytes, Bytes>> owners = first(ROWS_OF_SWEEP + 1, flushed);
        for (Map.Entry<Bytes, Bytes> owner : owners.subList(0, Math.min(ROWS_OF_SWEEP, owners.size()))) {
            long tree = owner.getKey().getLong(PAGE_KEY_BYTES);
            release(owner.getKey(), tree, owner.getValue().getLong(0));
            discard(tree);
        }
        return owners.stream().skip(ROWS_OF_SWEEP).findFirst().map(Map.Entry::getKey);
    }

    private List<Map.Entry<Bytes, Bytes>> first(int count, Scan scan) {
        List<Map.Entry<Bytes, Bytes>> found = new ArrayList<>();
        rows.scan(scan, (key, value) -> found.add(Map.entry(key, value)) && found.size() < count);
        return found;
    }

    /**
     * The key prefix of the owner rows (one for each tree that {@code table} owns) that were written since the table
     * was last flushed, as by FLUSHDB.
     */
    private Bytes owners(int table) {
        return key(OWNER, table, number(flushIdKey(table)));
    }

    private static Bytes flushIdKey(int table) {
        return Bytes.wrap(new byte[] {'g', (byte) table});
    }

    private long number(Bytes key) {
        return rows.get(key).map(value -> value.getLong(0)).orElse(0L);
    }

    private static Bytes encode(long number) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    private static Bytes key(byte kind, long first, long second) {
        return Bytes.wrap(ByteBuffer.allocate(PAGE_KEY_BYTES)
                .put(kind)
                .putLong(first)
                .putLong(second)
                .array());
    }
}
