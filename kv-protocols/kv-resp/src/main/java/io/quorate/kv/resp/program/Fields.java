package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the binary fields of the program's argument and reply. Any client can call the program directly, so every field
 * is validated.
 */
final class Fields {

    private final Bytes bytes;
    private int at;
    private long itemsLeft;

    Fields(Bytes bytes) {
        this(bytes, Long.MAX_VALUE);
    }

    /** Reads bytes whose lists may have {@code itemsMax} items together, since each becomes an object. */
    Fields(Bytes bytes, long itemsMax) {
        this.bytes = bytes;
        this.itemsLeft = itemsMax;
    }

    static void put(ByteBuffer out, Bytes string) {
        string.copyTo(out.putInt(string.size()));
    }

    static void require(boolean wellFormed) {
        if (!wellFormed) {
            throw new KvException(new KvError.Invalid(
                    "program 'resp' takes only batches of its front end; connect with a" + " RESP client"));
        }
    }

    boolean hasMore() {
        return at < bytes.size();
    }

    /** Reads one byte, which must be within the inclusive bounds. */
    int small(int min, int max) {
        require(hasMore() && bytes.get(at) >= min && bytes.get(at) <= max);
        return bytes.get(at++);
    }

    /** Reads the number of items that follow. */
    int count() {
        int count = size();
        itemsLeft -= count;
        require(itemsLeft >= 0);
        return count;
    }

    /** Reads a number that the remaining bytes bound. */
    private int size() {
        require(bytes.size() - at >= Integer.BYTES);
        int count = 0;
        for (int i = 0; i < Integer.BYTES; i++) {
            count = count << 8 | Byte.toUnsignedInt(bytes.get(at++));
        }
        require(count >= 0 && count <= bytes.size() - at);
        return count;
    }

    Bytes string() {
        int size = size();
        at += size;
        return bytes.slice(at - size, at);
    }

    List<Bytes> strings() {
        int count = count();
        List<Bytes> strings = new ArrayList<>(count);
        while (strings.size() < count) {
            strings.add(string());
        }
        return strings;
    }
}
