package io.quorate.kv.resp.program.data;

import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.lua.value.MemoryLimitException;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The limits of one command or transaction. With {@link Fix#CALL_LIMITS}, its first attempt has lower ones, since it
 * shares a call with other clients. If it exceeds them, the front end sends it again as a large unit, of which a node
 * runs one at a time.
 *
 * @param heldBytesMax the heap that a command may fill with elements
 * @param scriptBytesMax the heap that a script may reach
 * @param pageBytesMax the size of the {@link PageCache}
 * @param call the limits that the nodes' settings give; null before {@link Fix#CALL_LIMITS}
 */
public record UnitLimits(
        long stepsMax,
        int replyBytesMax,
        long heldBytesMax,
        long scriptBytesMax,
        long pageBytesMax,
        @Nullable CallLimits call) {

    /** The most that a string may have, as in Redis. */
    private static final int STRING_BYTES_MAX = 512 << 20;

    /** The limits of a write before {@link Fix#CALL_LIMITS}. Later ones are never lower. */
    public static final UnitLimits FIXED = fixed(ProgramContext.REPLY_BYTES_MAX);

    /** What a reply may have beyond its limit, so that the largest value can be read. */
    private static final int FRAMING_BYTES = 1 << 10;

    private static final int SMALL_QUERY_BYTES = 2 << 20;

    /**
     * An element may take a quarter of a call's memory: a sorted set stores it twice, and a write next to it stores it
     * again. So whatever a queue has taken, it can also move on.
     */
    private static final int COPIES_OF_ELEMENT = 4;

    private static UnitLimits fixed(int replyBytesMax) {
        return new UnitLimits(Budget.STEPS_MAX, replyBytesMax, 48 << 20, 64 << 20, 8 << 20, null);
    }

    /** The limits of an ordinary unit. */
    public static UnitLimits of(@Nullable CallLimits call, boolean isQuery) {
        if (call == null) {
            return isQuery ? fixed(FIXED.replyBytesMax + FRAMING_BYTES) : FIXED;
        }
        return isQuery
                ? new UnitLimits(
                        Math.min(FIXED.stepsMax, call.stepsMax()),
                        SMALL_QUERY_BYTES,
                        4 * SMALL_QUERY_BYTES,
                        SMALL_QUERY_BYTES,
                        FIXED.pageBytesMax,
                        call)
                : following(call, FIXED.replyBytesMax, Math.max(FIXED.pageBytesMax, call.bytesMax() / 8));
    }

    /** The limits of a large unit, in a call whose other units have these limits. */
    public UnitLimits ofLargeUnit() {
        CallLimits limits = Objects.requireNonNull(call);
        return following(limits, Math.max(FIXED.replyBytesMax, limits.bytesMax()) + FRAMING_BYTES, pageBytesMax);
    }

    private static UnitLimits following(CallLimits call, int replyBytesMax, long pageBytesMax) {
        return new UnitLimits(
                call.stepsMax(),
                replyBytesMax,
                Math.max(FIXED.heldBytesMax, call.bytesMax()),
                Math.max(FIXED.scriptBytesMax, call.bytesMax()),
                pageBytesMax,
                call);
    }

    public static int stringBytesMax(CallLimits call) {
        return call.valueBytesMax() == CallLimits.NOT_SET ? STRING_BYTES_MAX : call.valueBytesMax();
    }

    void checkString(long bytes, KvLimits sizes) {
        if (call == null || call.valueBytesMax() != CallLimits.NOT_SET) {
            checkValue("string", bytes, sizes);
        } else if (bytes > STRING_BYTES_MAX) {
            throw new RespError("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        }
    }

    void checkElement(long bytes, KvLimits sizes) {
        if (call == null || call.valueBytesMax() != CallLimits.NOT_SET) {
            checkValue("element", bytes, sizes);
        } else if (bytes > call.bytesMax() / COPIES_OF_ELEMENT) {
            throw RespError.tooLarge(
                    "element",
                    call.bytesMax() / COPIES_OF_ELEMENT,
                    CallLimits.BYTES_SETTING + " to four times its size");
        }
    }

    private void checkValue(String what, long bytes, KvLimits sizes) {
        int bytesMax = call == null ? sizes.valueBytesMax() : call.valueBytesMax();
        if (bytes > bytesMax) {
            throw RespError.tooLarge(
                    what, bytesMax, "kv.value_bytes_max" + (call == null ? "" : ", or remove that setting"));
        }
    }

    public KvException tooMuchWork() {
        return call != null
                ? call.tooMuchWork()
                : invalid("the command needs too much work at once; split it, or use SCAN instead of KEYS");
    }

    public KvException replyTooLarge() {
        return call != null
                ? CallLimits.tooLarge("a reply", Math.max(FIXED.replyBytesMax, call.bytesMax()))
                : invalid("the reply exceeds " + FIXED.replyBytesMax + " bytes; ask for less at once");
    }

    KvException tooManyElements() {
        return call != null
                ? CallLimits.tooLarge("the command", heldBytesMax)
                : invalid("the command needs more than "
                        + heldBytesMax
                        + " bytes of memory; ask for fewer elements at once");
    }

    public KvException scriptTooLarge(MemoryLimitException cause) {
        return call != null
                ? CallLimits.tooLarge("the script", scriptBytesMax)
                : invalid(cause.getMessage() + ", and changed nothing; let it handle less data at once");
    }

    private static KvException invalid(String message) {
        return new KvException(new KvError.Invalid(message));
    }
}
