package io.quorate.runtime.feed;

import io.quorate.api.internal.Shortage;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the blocks of a segment in order, with one buffer at a time. It takes what it cannot read for damage, and
 * throws only if the machine lacks a resource, such as a file descriptor. One thread at a time uses it.
 */
final class SegmentReader {
    static final int BUFFER_BYTES = 256 << 10;

    /** Where a read has ended: behind the block that reaches {@code index}, or at -1 before the first. */
    record Cursor(long number, long offset, long index) {
        static final Cursor NONE = new Cursor(0, 0, -1);

        static Cursor atStartOf(Segment segment) {
            return new Cursor(segment.number(), Segment.HEADER_BYTES, -1);
        }
    }

    /**
     * The events after a reader's place, without a gap.
     *
     * @param entries none if the segment is damaged at the cursor
     */
    record Page(List<Entry> entries, Cursor cursor) {}

    /** The bytes of a segment. */
    interface Source {
        /** May return fewer bytes. */
        ByteBuffer read(long offset, int bytes) throws IOException;
    }

    private final Source source;
    private final Segment segment;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private Cursor cursor;

    SegmentReader(Source source, Segment segment, Cursor cursor) {
        this.source = source;
        this.segment = segment;
        this.cursor = cursor;
    }

    static Source fileOf(Disk disk, long number) {
        return (offset, bytes) -> {
            // A fault that passes must not cost the events.
            for (int attempt = 0; attempt < 2; attempt++) {
                try (DiskFile file = disk.open(Segment.nameOf(number), false)) {
                    ByteBuffer read = ByteBuffer.allocate(Math.clamp(file.size() - offset, 0, bytes));
                    file.read(offset, read);
                    return read.flip();
                } catch (IOException e) {
                    if (Shortage.of(e).isPresent()) {
                        throw e;
                    }
                }
            }
            return ByteBuffer.allocate(0);
        };
    }

    /** The part of the segment that has intact blocks. It is empty if it ends where it begins. */
    Segment intactPart() throws IOException {
        Segment intact = segment.endingAt(segment.from(), Segment.HEADER_BYTES, segment.lastMillis());
        while (intact.to() < segment.to()) {
            Block block = next();
            if (block == null) {
                break;
            }
            intact = segment.endingAt(
                    Math.clamp(block.to(), segment.from(), segment.to()), cursor.offset, block.millis());
        }
        return intact;
    }

    /**
     * About one buffer of events after a place, which must lie in the segment and before {@code limit}.
     *
     * @param limit the last index that the state has applied
     */
    Page pageAfter(Entry place, long limit) throws IOException {
        long last = Math.min(limit, segment.to());
        List<Entry> entries = new ArrayList<>();
        long reached = -1;
        long bytes = 0;
        Cursor resume = cursor;
        while (reached < last && bytes < BUFFER_BYTES) {
            Block block = next();
            if (block == null) {
                break;
            }
            if (block.to() >= place.nextIndex()) {
                for (Entry entry : block.entries()) {
                    if (entry.isAfter(place) && entry.index() <= last) {
                        entries.add(entry);
                    }
                }
                reached = Math.min(block.to(), last);
                bytes += block.storedBytes();
            }
            resume = block.to() <= last ? cursor : resume;
        }
        if (reached >= 0 && (entries.isEmpty() || entries.getLast().index() < reached)) {
            entries.add(Entry.after(reached));
        }
        return new Page(entries, resume);
    }

    /** Null at the end, and at a block that is damaged or leaves a gap. */
    private @Nullable Block next() throws IOException {
        long left = segment.bytes() - cursor.offset;
        if (left < Block.BYTES_MIN) {
            return null;
        }
        if (buffer.remaining() < Block.FRAME_BYTES) {
            buffer = source.read(cursor.offset, (int) Math.min(left, BUFFER_BYTES));
        }
        long claimed = buffer.remaining() < Block.FRAME_BYTES ? 0 : Block.claimedBytes(buffer);
        if (claimed > buffer.remaining() && claimed <= Math.min(left, Integer.MAX_VALUE)) {
            buffer = source.read(cursor.offset, (int) Math.min(left, Math.max(claimed, BUFFER_BYTES)));
        }
        Block block = Block.decode(buffer);
        if (block == null || (cursor.index < 0 ? block.from() > segment.from() : block.from() != cursor.index)) {
            return null;
        }
        cursor = new Cursor(cursor.number, cursor.offset + claimed, block.to());
        return block;
    }
}
