package io.quorate.kv.resp.program;

import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.wire.Request;
import io.quorate.kv.resp.wire.RespError;

/**
 * The forms of an expiry time: in seconds or milliseconds, relative to now or to the Unix epoch.
 */
enum Expiry {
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
    long deadline(Request request, int index, long nowMillis) {
        try {
            long millis = Math.multiplyExact(request.integer(index), unitMillis);
            return Math.min(Math.addExact(millis, relative ? nowMillis : 0), Keyspace.NEVER - 1);
        } catch (ArithmeticException e) {
            throw invalid(request);
        }
    }

    /** Like {@link #deadline}, for an argument that must be positive. */
    long positiveDeadline(Request request, int index, long nowMillis) {
        if (request.integer(index) <= 0) {
            throw invalid(request);
        }
        return deadline(request, index, nowMillis);
    }

    /** Converts a deadline to this form, rounded to the nearest unit. */
    long amount(long deadline, long nowMillis) {
        long millis = Math.max(0, deadline - (relative ? nowMillis : 0));
        return Long.divideUnsigned(millis + unitMillis / 2, unitMillis);
    }

    private static RespError invalid(Request request) {
        return new RespError("ERR invalid expire time in '" + request.word(0) + "' command");
    }
}
