package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a {@link Unit}.
 *
 * @param replies the encoded RESP reply of each step that ran, and then any {@code UnitReport}; for
 *     {@link Kind#REFUSED}, the reason
 */
public record UnitResult(Kind kind, List<Bytes> replies) {

    /** The encoded size of a result without replies. */
    static final int HEADER_BYTES = 1 + Integer.BYTES;

    /**
     * The outcome of a {@link Unit}: one Redis command or transaction. Only a unit that {@link #RAN} or is
     * {@link #ATTACHED} has changed anything.
     */
    public enum Kind {
        /** A watched key had changed. */
        WATCH_FAILED,
        RAN,
        /** The unit exceeds a limit. */
        REFUSED,
        /**
         * The unit's replies or changes do not fit into the call together with those of the earlier units, so it must
         * be sent in a separate call.
         */
        SEND_ALONE,

        /** The unit exceeds the limits of a first attempt, so it must be sent as a {@link LargeUnit}. */
        SEND_AS_LARGE,

        /**
         * The {@link LargeUnit} has run, and its replies are in an attachment. The only reply here is the version of
         * the call (8 bytes).
         */
        ATTACHED
    }

    /**
     * The kinds, indexed by their codes in a reply. Client sessions store replies to answer retries, so the codes must
     * not change.
     */
    private static final List<Kind> BY_CODE =
            List.of(Kind.WATCH_FAILED, Kind.RAN, Kind.REFUSED, Kind.SEND_ALONE, Kind.SEND_AS_LARGE, Kind.ATTACHED);

    public boolean ran() {
        return kind == Kind.RAN;
    }

    static Bytes encode(List<UnitResult> results) {
        int size = 0;
        for (UnitResult result : results) {
            size += HEADER_BYTES;
            for (Bytes reply : result.replies) {
                size += Integer.BYTES + reply.size();
            }
        }
        byte[] encoded = new byte[size];
        ByteBuffer out = ByteBuffer.wrap(encoded);
        for (UnitResult result : results) {
            out.put((byte) BY_CODE.indexOf(result.kind)).putInt(result.replies.size());
            result.replies.forEach(reply -> Fields.put(out, reply));
        }
        return Bytes.wrap(encoded);
    }

    /** Reads a reply of the program. */
    public static List<UnitResult> decode(Bytes reply) {
        Fields in = new Fields(reply);
        List<UnitResult> results = new ArrayList<>();
        while (in.hasMore()) {
            results.add(new UnitResult(BY_CODE.get(in.small(0, BY_CODE.size() - 1)), in.strings()));
        }
        return results;
    }
}
