package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Threshold;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The state of a stream's newest block. A block is a run of entries that approximate trimming deletes as a whole. Redis
 * stores each block in one radix tree node, and applications notice its size in the length of a trimmed stream. Here,
 * each entry only carries the number of its block.
 *
 * @param number counts the blocks of a stream, and may wrap around
 */
record Block(int number, int entriesLeft, int bytesLeft) {

    static final int BYTES = 3 * Integer.BYTES;
    static final Block NONE = new Block(0, 0, 0);

    private static final int BYTES_MAX = 4096;

    /** The approximate size of an entry in Redis, excluding its values. */
    private static final int ENTRY_OVERHEAD_BYTES = 10;

    static Block decode(ByteBuffer in) {
        return new Block(in.getInt(), in.getInt(), in.getInt());
    }

    ByteBuffer putInto(ByteBuffer out) {
        return out.putInt(number).putInt(entriesLeft).putInt(bytesLeft);
    }

    /** Returns this block marked as full, so that the next entry starts a new block. */
    Block closed() {
        return new Block(number, 0, 0);
    }

    /**
     * Returns the newest block after an entry is added: this block with less room, or a new block if the entry does not
     * fit.
     */
    Block with(List<Bytes> fieldsAndValues, Databases databases) {
        int bytes = ENTRY_OVERHEAD_BYTES;
        for (int i = 1; i < fieldsAndValues.size(); i += 2) {
            bytes += 2 + fieldsAndValues.get(i).size();
        }
        if (entriesLeft > 0 && bytes <= bytesLeft) {
            return new Block(number, entriesLeft - 1, bytesLeft - bytes);
        }
        long entries = Threshold.STREAM_NODE_MAX_ENTRIES.get(databases);
        return new Block(
                number + 1, (int) (entries == 0 ? BYTES_MAX : Math.min(BYTES_MAX, entries - 1)), BYTES_MAX - bytes);
    }
}
