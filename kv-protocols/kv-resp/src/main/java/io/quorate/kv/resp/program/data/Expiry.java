package io.quorate.kv.resp.program.data;

import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;

/** The forms of an expiry time: in seconds or milliseconds, relative to now or to the Unix epoch. */
public enum Expiry {
    EX(1_000, true),
    PX(1, true),
    EXAT(1_000, false),
    PXAT(1, false);

    private final long unitMillis;
    private final boolean relative;

    Expiry(long unitMillis, boolean relative) {
        this.unitMillis = unitMillis;
        this.relative = relative;
    }

    /** Converts an argument to a deadline, which may be in the past. */
    public long deadline(Request request, int index, Database db) {
        try {
            long millis = Math.multiplyExact(request.integer(index), unitMillis);
            return relative
                    ? Math.min(Math.addExact(millis, db.nowMillis()), Keyspace.NEVER - 1)
                    : shifted(millis, db.timeOffsetMillis());
        } catch (ArithmeticException e) {
            throw invalid(request);
        }
    }

    /** Like {@link #deadline}, for an argument that must be positive. */
    public long positiveDeadline(Request request, int index, Database db) {
        if (request.integer(index) <= 0) {
            throw invalid(request);
        }
        return deadline(request, index, db);
    }

    /** Converts a deadline to this form, rounded to the nearest unit. */
    public long amount(long deadline, Database db) {
        long millis = Math.max(0, relative ? deadline - db.nowMillis() : shifted(deadline, -db.timeOffsetMillis()));
        return Long.divideUnsigned(millis + unitMillis / 2, unitMillis);
    }

    /** Adds an offset to a time, without an overflow and without reaching {@link Keyspace#NEVER}. */
    private static long shifted(long millis, long offset) {
        return Math.min(Math.max(0, millis), Keyspace.NEVER - 1 - Math.max(0, offset)) + offset;
    }

    private static RespError invalid(Request request) {
        return new RespError("ERR invalid expire time in '" + request.word(0) + "' command");
    }
}
