package io.quorate.kv.resp.program.data;

import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Picks random indexes of a collection, for SRANDMEMBER and similar commands. A positive count asks for distinct
 * indexes; a negative count allows repeats.
 */
public final class Sample {

    private static final int PICK_STEPS = 64;

    /** The size of the shortest element of a reply, an empty bulk string. */
    private static final int ELEMENT_BYTES_MIN = 6;

    private Sample() {}

    /** Parses {@code key count [option]}, where the option adds a value to each pick. */
    public static long parseCount(Request request, String option) {
        long count = request.integer(2, -Long.MAX_VALUE, Long.MAX_VALUE);
        boolean hasOption = request.size() > 3;
        if (hasOption && (request.size() > 4 || !request.word(3).equals(option))) {
            throw RespError.syntax();
        }
        if (hasOption && Math.abs(count) > Long.MAX_VALUE / 2) {
            throw new RespError("ERR value is out of range");
        }
        return count;
    }

    /** The number of indexes to pick. Throws if a reply with that many elements would be too large. */
    public static int size(Database db, long size, long count) {
        long picks = count >= 0 || size == 0 ? Math.min(size, Math.abs(count)) : -count;
        db.budget().checkReplySize(Math.min(picks, Integer.MAX_VALUE) * ELEMENT_BYTES_MIN);
        return (int) picks;
    }

    /**
     * Picks indexes below {@code size}, and passes them to the visitor. If the count covers the whole collection, they
     * are in ascending order.
     */
    public static void forEach(Database db, long size, long count, LongConsumer visitor) {
        int picks = size(db, size, count);
        db.budget().spend((long) PICK_STEPS * picks);
        if (count > 0 && count < size && db.all().has(Fix.CALL_LIMITS)) {
            db.budget().checkMemory(picks, 0);
        }
        // A Fisher-Yates shuffle that stores only the indexes that it has moved.
        Map<Long, Long> moved = new HashMap<>();
        for (long i = 0; i < picks; i++) {
            if (count < 0) {
                visitor.accept(index(db, size));
            } else if (count >= size) {
                visitor.accept(i);
            } else {
                long other = i + index(db, size - i);
                visitor.accept(moved.getOrDefault(other, other));
                moved.put(other, moved.getOrDefault(i, i));
                moved.remove(i);
            }
        }
    }

    /** Picks one random index below {@code size}, which must be positive. */
    public static long index(Database db, long size) {
        // The algorithm of nextLong(bound) may differ between versions of Java.
        return Math.floorMod(db.all().random().nextLong(), size);
    }
}
