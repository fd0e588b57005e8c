package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.runtime.support.Checksums;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All events after the index {@code from}, up to and including {@code to}. It may have none.
 *
 * <p>In a file, it is the length and the checksum of its body, and that body: both indexes, the time, and the entries.
 *
 * @param millis when it was applied, by the wall clock
 */
record Block(long from, long to, long millis, List<Entry> entries) {
    static final int FRAME_BYTES = 2 * Integer.BYTES;

    /** The size of a block without events. */
    static final int BYTES_MIN = FRAME_BYTES + 3 * Long.BYTES;

    /** One block for several, each of which begins where the one before it ends. */
    static Block join(List<Block> blocks) {
        List<Entry> entries = new ArrayList<>();
        for (Block block : blocks) {
            entries.addAll(block.entries);
        }
        return new Block(blocks.getFirst().from, blocks.getLast().to, blocks.getLast().millis, entries);
    }

    long storedBytes() {
        long bytes = BYTES_MIN;
        for (Entry entry : entries) {
            bytes += entry.storedBytes();
        }
        return bytes;
    }

    ByteBuffer encode() {
        ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(storedBytes()));
        out.position(FRAME_BYTES).putLong(from).putLong(to).putLong(millis);
        for (Entry entry : entries) {
            entry.writeTo(out);
        }
        int length = out.capacity() - FRAME_BYTES;
        return out.putInt(0, length)
                .putInt(Integer.BYTES, Checksums.of(Bytes.wrap(out.array(), FRAME_BYTES, length)))
                .flip();
    }

    /** The size that the block at a buffer's position claims to have. The buffer must have its frame. */
    static long claimedBytes(ByteBuffer in) {
        return FRAME_BYTES + Integer.toUnsignedLong(in.getInt(in.position()));
    }

    /** Reads a block, and moves the buffer past it. Returns null, and moves nothing, unless it is whole and intact. */
    static @Nullable Block decode(ByteBuffer in) {
        if (in.remaining() < BYTES_MIN || claimedBytes(in) < BYTES_MIN || claimedBytes(in) > in.remaining()) {
            return null;
        }
        int length = in.getInt(in.position());
        ByteBuffer body = in.slice(in.position() + FRAME_BYTES, length);
        if (Checksums.ofPrefix(body, length) != in.getInt(in.position() + Integer.BYTES)) {
            return null;
        }
        Block block = new Block(body.getLong(), body.getLong(), body.getLong(), new ArrayList<>());
        if (block.from < 0 || block.to <= block.from) {
            return null;
        }
        for (Entry last = Entry.after(block.from); body.hasRemaining(); ) {
            Entry entry = Entry.read(body);
            if (entry == null || !entry.isAfter(last) || entry.index() > block.to) {
                return null;
            }
            block.entries.add(entry);
            last = entry;
        }
        in.position(in.position() + FRAME_BYTES + length);
        return block;
    }
}
