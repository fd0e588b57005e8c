package io.quorate.kv.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The limits of one request to a program that {@linkplain BatchProgram#takesLimits takes them}. The leader writes them
 * into each call, so all replicas stop at the same point. Internal.
 *
 * @param bytesMax the heap that each of these may take: the request, its changes, its reply, and the data that it works
 *     on
 * @param stepsMax its {@link Work}
 * @param valueBytesMax the limit that an operator has set on values; {@link #NOT_SET} if none
 * @hidden
 */
public record CallLimits(int bytesMax, long stepsMax, int valueBytesMax) {

    public static final String BYTES_SETTING = "kv.call_bytes_max";
    public static final String STEPS_SETTING = "kv.call_steps_max";
    public static final int NOT_SET = -1;

    /** The limits of a node with a heap of 512 MiB. */
    public static final CallLimits DEFAULT = new CallLimits(64 << 20, 1L << 32, NOT_SET);

    private static final int ENCODED_BYTES = 2 * Integer.BYTES + Long.BYTES;

    /** These limits, with at most this much heap. */
    public CallLimits within(int bytes) {
        return bytes < bytesMax ? new CallLimits(bytes, stepsMax, valueBytesMax) : this;
    }

    /** The arguments of a call, as a program gets them: after these limits if it takes them. */
    public List<Bytes> passTo(@Nullable KvProgram program, List<Bytes> arguments) {
        if (!(program instanceof BatchProgram batching && batching.takesLimits())) {
            return arguments;
        }
        List<Bytes> all = new ArrayList<>(1 + arguments.size());
        all.add(encode());
        all.addAll(arguments);
        return all;
    }

    private Bytes encode() {
        ByteBuffer out = ByteBuffer.allocate(ENCODED_BYTES);
        return Bytes.wrap(
                out.putInt(bytesMax).putLong(stepsMax).putInt(valueBytesMax).array());
    }

    /** Reads the first argument of a call. */
    public static CallLimits decode(Bytes argument) {
        ByteBuffer in = argument.asByteBuffer();
        return new CallLimits(in.getInt(), in.getLong(), in.getInt());
    }

    /** The error of a request of which {@code what} does not fit into {@link #bytesMax}. */
    public KvException tooLarge(String what) {
        return tooLarge(what, bytesMax);
    }

    /** As {@link #tooLarge(String)}, for a limit that has a minimum above {@link #bytesMax}. */
    public static KvException tooLarge(String what, long bytesMax) {
        return new KvException(new KvError.Invalid(what
                + " needs more than "
                + bytesMax
                + " bytes of memory, so nothing was changed; handle less at once, or give every node more memory or a higher "
                + BYTES_SETTING));
    }

    public KvException tooMuchWork() {
        return new KvException(new KvError.Invalid(
                "the command needs too much work at once, so nothing was changed; split it, or raise "
                        + STEPS_SETTING
                        + " from "
                        + stepsMax));
    }
}
