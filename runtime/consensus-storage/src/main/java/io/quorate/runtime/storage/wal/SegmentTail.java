package io.quorate.runtime.storage.wal;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * What a segment contains after the apparent end of the log.
 *
 * @param dirtyEnd the end of the last non-zero sector; the start of the tail if all its sectors are zero
 * @param header the offset of the first valid batch header; -1 if there is none
 */
public record SegmentTail(long dirtyEnd, long header) {

    private static final int CHUNK_BYTES = 1 << 20;

    /**
     * Scans a segment to its end.
     *
     * @param from the offset of the first sector to scan
     * @param headersFrom the offset from which on batch headers are recognized
     */
    public static SegmentTail of(Segment segment, long from, long headersFrom) throws IOException {
        ByteBuffer buffer = WalFormat.allocate((int) Math.min(CHUNK_BYTES, segment.size()));
        long dirtyEnd = from;
        long header = -1;
        for (long at = from; at < segment.size(); at += buffer.limit()) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), segment.size() - at));
            segment.read(at, buffer);
            for (int i = 0; i < buffer.limit(); i += WalFormat.SECTOR) {
                if (WalFormat.isZero(buffer, i, i + WalFormat.SECTOR)) {
                    continue;
                }
                dirtyEnd = at + i + WalFormat.SECTOR;
                if (header < 0
                        && at + i >= headersFrom
                        && WalFormat.isBatchHeader(buffer, i, segment.location(at + i))) {
                    header = at + i;
                }
            }
        }
        return new SegmentTail(dirtyEnd, header);
    }
}
