package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.wire.Reply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * An entry in its stored form: the number of its {@link Block}, and then its fields and values. Each field and value is
 * prefixed with its length: one byte if the length is below 255, and otherwise the byte 255 followed by four bytes.
 */
record StreamEntry(StreamId id, Bytes stored) {

    private static final int LONG_LENGTH = 0xFF;

    static StreamEntry of(StreamId id, int block, List<Bytes> fieldsAndValues) {
        int size = Integer.BYTES;
        for (Bytes string : fieldsAndValues) {
            size += 1 + (string.size() < LONG_LENGTH ? 0 : Integer.BYTES) + string.size();
        }
        ByteBuffer out = ByteBuffer.allocate(size).putInt(block);
        for (Bytes string : fieldsAndValues) {
            if (string.size() < LONG_LENGTH) {
                out.put((byte) string.size());
            } else {
                out.put((byte) LONG_LENGTH).putInt(string.size());
            }
            string.copyTo(out);
        }
        return new StreamEntry(id, Bytes.wrap(out.array()));
    }

    int block() {
        return intAt(0);
    }

    List<Bytes> fieldsAndValues() {
        List<Bytes> strings = new ArrayList<>();
        int at = Integer.BYTES;
        while (at < stored.size()) {
            int length = Byte.toUnsignedInt(stored.get(at++));
            if (length == LONG_LENGTH) {
                length = intAt(at);
                at += Integer.BYTES;
            }
            strings.add(stored.slice(at, at + length));
            at += length;
        }
        return strings;
    }

    /** Appends the entry to a reply, and throws if the reply has become too large. */
    void write(Reply reply, Budget budget) {
        int before = reply.size();
        List<Bytes> strings = fieldsAndValues();
        reply.array(2).bulk(id.toString()).array(strings.size());
        strings.forEach(reply::bulk);
        budget.spend(reply.size() - (long) before);
        budget.checkReplySize(reply.size());
    }

    private int intAt(int offset) {
        return stored.slice(offset, offset + Integer.BYTES).asByteBuffer().getInt();
    }
}
