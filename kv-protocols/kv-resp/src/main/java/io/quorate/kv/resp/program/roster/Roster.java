package io.quorate.kv.resp.program.roster;

import io.quorate.api.Bytes;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Scan;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The enrolments of the front ends. An enrolment owns the rows that describe the clients of one front end, and dropping
 * it makes them all void at once. The {@link PlainTable} {@code clients} has these rows, with big-endian numbers:
 *
 * <ul>
 *   <li>{@code r}: the last id, and for each enrolment its id, its node (4 bytes), its number of patterns (4), and its
 *       state (1): 0 if live, 1 if dropped, and 2, followed by a time, if it is dropped and holds rows until then.
 *   <li>{@code e id letter rest}: a row of an enrolment.
 *   <li>{@code g id}: the last row of a dropped enrolment that was swept.
 *   <li>{@code x id}: marks an enrolment that has {@link #LOST_REPLY lost a reply}.
 * </ul>
 *
 * <p>Invariant: no id is given out twice, and those from before a restore are below
 * {@link ProgramContext#restoredVersion}.
 */
public final class Roster {

    /** The first version of the program with a roster. */
    public static final int VERSION = 4;

    /** The error for a command of an enrolment that was dropped. The command has not run. */
    public static final String NOT_ENROLLED = "NOTENROLLED the front end must enrol again";

    /** As {@link #NOT_ENROLLED}, if a request has taken effect whose reply nobody collected in time. */
    public static final String LOST_REPLY = "LOSTREPLY a reply was not collected in time";

    /**
     * How long a front end that was taken for gone can still collect its replies. The elements that were popped for a
     * dead one are out of their keys for as long.
     */
    public static final long HOLD_MILLIS = 20_000;

    /** The size of the part of a key that {@link #rowKey} puts first. */
    public static final int PREFIX_BYTES = 2 + Long.BYTES;

    private static final Bytes KEY = Bytes.utf8("r");
    private static final int ENROLLED_BYTES_MAX = 2 * Long.BYTES + 2 * Integer.BYTES + 1;
    private static final long NOT_HELD = 0;
    private static final int ROWS_OF_SWEEP = 2_048;

    /**
     * One enrolment.
     *
     * @param heldUntilMillis when the rows that its first sweep has kept are due; else 0
     */
    public record Enrolled(long id, int node, int patterns, boolean isDropped, long heldUntilMillis) {

        private boolean isHeld() {
            return heldUntilMillis != NOT_HELD;
        }
    }

    private final ProgramContext context;
    private final PlainTable rows;
    private final Map<Long, Enrolled> all = new LinkedHashMap<>();
    private long lastId;

    public Roster(ProgramContext context) {
        this.context = context;
        this.rows = context.plainTable("clients");
        rows.get(KEY).map(Bytes::asByteBuffer).ifPresent(this::load);
    }

    private void load(ByteBuffer in) {
        lastId = in.getLong();
        while (in.hasRemaining()) {
            long id = in.getLong();
            int node = in.getInt();
            int patterns = in.getInt();
            byte state = in.get();
            all.put(id, new Enrolled(id, node, patterns, state > 0, state == 2 ? in.getLong() : NOT_HELD));
        }
    }

    private void save() {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + ENROLLED_BYTES_MAX * all.size())
                .putLong(lastId);
        for (Enrolled each : all.values()) {
            out.putLong(each.id()).putInt(each.node()).putInt(each.patterns());
            if (each.isHeld()) {
                out.put((byte) 2).putLong(each.heldUntilMillis());
            } else {
                out.put((byte) (each.isDropped() ? 1 : 0));
            }
        }
        rows.put(KEY, Bytes.wrap(Arrays.copyOf(out.array(), out.position())));
    }

    public PlainTable rows() {
        return rows;
    }

    /** The key of a row that belongs to an enrolment. */
    public static Bytes rowKey(long id, char letter, Bytes rest) {
        return key('e', id).concat(Bytes.wrap(new byte[] {(byte) letter})).concat(rest);
    }

    private static Bytes key(char kind, long id) {
        return Bytes.wrap(
                ByteBuffer.allocate(1 + Long.BYTES).put((byte) kind).putLong(id).array());
    }

    long lastId() {
        return lastId;
    }

    /** The enrolments that are not dropped, even those that a backup has brought. */
    List<Enrolled> undropped() {
        return all.values().stream().filter(each -> !each.isDropped()).toList();
    }

    /** The enrolments whose clients count. */
    public List<Enrolled> live() {
        return all.values().stream().filter(each -> isLive(each.id())).toList();
    }

    public boolean isLive(long id) {
        Enrolled found = all.get(id);
        return found != null && !found.isDropped() && id >= context.restoredVersion();
    }

    /** Returns the enrolment that a front end's command names, or throws {@link #NOT_ENROLLED}. */
    public long require(Request request) {
        long id = request.integer(2);
        if (!isLive(id)) {
            throw new RespError(NOT_ENROLLED);
        }
        return id;
    }

    public void markLostReply(long id) {
        rows.put(key('x', id), Bytes.EMPTY);
    }

    public boolean hasLostReply(long id) {
        return rows.get(key('x', id)).isPresent();
    }

    /** Enrols the front end of a node in place of any earlier one, and returns its id. */
    long enrol(int node) {
        undropped().stream().filter(each -> each.node() == node).forEach(each -> drop(each.id()));
        lastId = Math.max(lastId + 1, context.version());
        all.put(lastId, new Enrolled(lastId, node, 0, false, NOT_HELD));
        save();
        context.emit(new Event.Enrolled().encode());
        return lastId;
    }

    void drop(long id) {
        Enrolled found = all.get(id);
        if (found != null && !found.isDropped()) {
            all.put(id, new Enrolled(id, found.node(), 0, true, NOT_HELD));
            save();
            context.wakeAt(context.timeMillis());
        }
    }

    public void addPatterns(long id, int more) {
        if (more != 0) {
            all.computeIfPresent(
                    id, (same, old) -> new Enrolled(id, old.node(), old.patterns() + more, false, NOT_HELD));
            save();
        }
    }

    /**
     * Deletes a bounded number of rows of a dropped enrolment, the last first, and asks for a wake-up if more remain.
     *
     * @param held chooses the rows that stay for {@link #HOLD_MILLIS}; empty in a version that holds none
     * @param beforeDeleting gets the key of each row
     */
    public void sweep(Optional<Predicate<Bytes>> held, Consumer<Bytes> beforeDeleting) {
        all.values().stream()
                .filter(each -> each.isDropped() && each.heldUntilMillis() <= context.timeMillis())
                .findFirst()
                .ifPresent(due -> sweep(due, due.isHeld() ? Optional.empty() : held, beforeDeleting));
        all.values().stream()
                .filter(Enrolled::isDropped)
                .mapToLong(each -> Math.max(each.heldUntilMillis(), context.timeMillis()))
                .min()
                .ifPresent(context::wakeAt);
    }

    private void sweep(Enrolled dropped, Optional<Predicate<Bytes>> held, Consumer<Bytes> beforeDeleting) {
        long id = dropped.id();
        Bytes cursor = key('g', id);
        long stepsMax = context.work().steps() + Budget.BATCH_STEPS;
        List<Bytes> keys = new ArrayList<>();
        rows.scan(
                Scan.between(key('e', id), rows.get(cursor).orElse(key('e', id + 1)))
                        .backward(),
                (key, value) -> keys.add(key)
                        && keys.size() < ROWS_OF_SWEEP
                        && context.work().steps() < stepsMax);
        if (keys.isEmpty()) {
            rows.delete(cursor);
            endSweep(dropped, held.isPresent() && hasRows(id));
        }
        for (Bytes key : keys) {
            if (held.isEmpty() || !held.get().test(key)) {
                beforeDeleting.accept(key);
                rows.delete(key);
            }
            rows.put(cursor, key);
            if (context.work().steps() > stepsMax + Budget.BATCH_STEPS) {
                return;
            }
        }
    }

    private boolean hasRows(long id) {
        List<Bytes> first = new ArrayList<>();
        rows.scan(Scan.prefix(key('e', id)), (key, value) -> {
            first.add(key);
            return false;
        });
        return !first.isEmpty();
    }

    private void endSweep(Enrolled dropped, boolean holdsRows) {
        if (holdsRows) {
            long until = context.timeMillis() + HOLD_MILLIS;
            all.put(dropped.id(), new Enrolled(dropped.id(), dropped.node(), 0, true, until));
        } else {
            all.remove(dropped.id());
        }
        save();
    }
}
