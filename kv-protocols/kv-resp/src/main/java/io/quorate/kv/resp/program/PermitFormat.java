package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.resp.program.data.Permit;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link Permit}: a byte that says whether it may destroy, and then lists of strings with its databases (2
 * bytes), the bounds of its four sets of keys, and its forbidden commands.
 */
public final class PermitFormat {

    /** More than the largest table of users can give one user. */
    private static final int ITEMS_MAX = 1 << 19;

    private Bytes lastEncoded = Bytes.EMPTY;
    private @Nullable Permit last;

    PermitFormat() {}

    public static Bytes encode(Permit permit) {
        List<List<Bytes>> lists = List.of(
                List.of(Bytes.wrap(ByteBuffer.allocate(Character.BYTES)
                        .putChar((char) permit.databases())
                        .array())),
                permit.readable().bounds(),
                permit.writable().bounds(),
                permit.subscribable().bounds(),
                permit.publishable().bounds(),
                permit.forbidden().stream().sorted().map(Text::bytes).toList());
        int size = 1;
        for (List<Bytes> list : lists) {
            size += Integer.BYTES + new Request(list).bytes();
        }
        ByteBuffer out = ByteBuffer.allocate(size).put((byte) (permit.mayDestroy() ? 1 : 0));
        for (List<Bytes> list : lists) {
            out.putInt(list.size());
            list.forEach(string -> Fields.put(out, string));
        }
        return Bytes.wrap(out.array());
    }

    /** The units of a call often come from one user, so it remembers the last permit. */
    Permit decode(Bytes encoded) {
        if (last == null || !encoded.equals(lastEncoded)) {
            last = parse(encoded);
            lastEncoded = encoded;
        }
        return last;
    }

    private static Permit parse(Bytes encoded) {
        Fields in = new Fields(encoded, ITEMS_MAX);
        boolean mayDestroy = in.small(0, 1) == 1;
        List<Bytes> databases = in.strings();
        Fields.require(databases.size() == 1 && databases.get(0).size() == Character.BYTES);
        return new Permit(
                ranges(in),
                ranges(in),
                ranges(in),
                ranges(in),
                databases.get(0).asByteBuffer().getChar(),
                mayDestroy,
                in.strings().stream().map(Text::of).collect(Collectors.toSet()));
    }

    private static KeyRanges ranges(Fields in) {
        List<Bytes> bounds = in.strings();
        for (int i = 1; i < bounds.size(); i++) {
            Fields.require(bounds.get(i - 1).compareTo(bounds.get(i)) < 0);
        }
        return new KeyRanges(bounds);
    }
}
