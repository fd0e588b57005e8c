package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a {@link Unit}.
 *
 * @param ran false if a watched key had changed
 * @param replies the encoded RESP reply of each step that ran
 */
public record UnitResult(boolean ran, List<Bytes> replies) {

    static Bytes encode(List<UnitResult> results) {
        int size = 0;
        for (UnitResult result : results) {
            size += 1 + Integer.BYTES;
            for (Bytes reply : result.replies) {
                size += Integer.BYTES + reply.size();
            }
        }
        byte[] encoded = new byte[size];
        ByteBuffer out = ByteBuffer.wrap(encoded);
        for (UnitResult result : results) {
            out.put((byte) (result.ran ? 1 : 0)).putInt(result.replies.size());
            result.replies.forEach(reply -> Fields.put(out, reply));
        }
        return Bytes.wrap(encoded);
    }

    /** Reads a reply of the program. */
    public static List<UnitResult> decode(Bytes reply) {
        Fields in = new Fields(reply);
        List<UnitResult> results = new ArrayList<>();
        while (in.hasMore()) {
            results.add(new UnitResult(in.small(0, 1) == 1, in.strings()));
        }
        return results;
    }
}
