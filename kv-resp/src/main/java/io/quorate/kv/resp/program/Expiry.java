package io.quorate.kv.resp.program;

import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.wire.Request;
import io.quorate.kv.resp.wire.RespError;

/** The ways to name a deadline: in seconds or milliseconds, from now or from 1970. */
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

    /** The deadline that an argument names, which may be in the past. */
    long deadline(Request request, int index, long nowMillis) {
        try {
            long millis = Math.multiplyExact(request.integer(index), unitMillis);
            return Math.min(Math.addExact(millis, relative ? nowMillis : 0), Keyspace.NEVER - 1);
        } catch (ArithmeticException e) {
            throw invalid(request);
        }
    }

    /** The same for an argument that must be above 0. */
    long positiveDeadline(Request request, int index, long nowMillis) {
        if (request.integer(index) <= 0) {
            throw invalid(request);
        }
        return deadline(request, index, nowMillis);
    }

    /** A deadline in this form, rounded to the nearest unit. */
    long amount(long deadline, long nowMillis) {
        long millis = Math.max(0, deadline - (relative ? nowMillis : 0));
        return Long.divideUnsigned(millis + unitMillis / 2, unitMillis);
    }

    private static RespError invalid(Request request) {
        return new RespError("ERR invalid expire time in '" + request.word(0) + "' command");
    }
}
