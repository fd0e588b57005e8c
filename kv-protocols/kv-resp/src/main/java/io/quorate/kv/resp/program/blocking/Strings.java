package io.quorate.kv.resp.program.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Request;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Stores a list of strings in a row, each after its length in 4 bytes. */
final class Strings {

    private Strings() {}

    static Bytes encode(List<Bytes> strings) {
        ByteBuffer out = ByteBuffer.allocate(new Request(strings).bytes());
        strings.forEach(string -> string.copyTo(out.putInt(string.size())));
        return Bytes.wrap(out.array());
    }

    static List<Bytes> decode(Bytes row) {
        List<Bytes> strings = new ArrayList<>();
        ByteBuffer in = row.asByteBuffer();
        while (in.hasRemaining()) {
            int size = in.getInt();
            int begin = row.size() - in.remaining();
            strings.add(row.slice(begin, begin + size));
            in.position(in.position() + size);
        }
        return strings;
    }
}
