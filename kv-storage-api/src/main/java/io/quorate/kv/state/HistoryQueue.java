package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * History records in the order of their versions. They are kept as bytes in a few arrays: as
 * objects they would live just long enough for the garbage collector to copy each several times.
 */
final class HistoryQueue {

    private static final int CHUNK_BYTES = 16 << 10;

    /** Each has unread records between its position and its limit, and room behind the limit. */
    private final ArrayDeque<ByteBuffer> chunks = new ArrayDeque<>();

    private int size;

    int size() {
        return size;
    }

    /** Adds an encoded {@link HistoryRecord}. */
    void add(long version, Bytes record) {
        int needed = Long.BYTES + record.size();
        ByteBuffer last = chunks.peekLast();
        if (last == null || last.capacity() - last.limit() < needed) {
            last = ByteBuffer.allocate(Math.max(CHUNK_BYTES, needed)).limit(0);
            chunks.add(last);
        }
        int unread = last.position();
        int end = last.limit();
        record.copyTo(last.limit(end + needed).position(end).putLong(version));
        last.position(unread);
        size++;
    }

    long firstVersion() {
        ByteBuffer first = chunks.getFirst();
        return first.getLong(first.position());
    }

    HistoryRecord removeFirst() {
        ByteBuffer first = chunks.getFirst();
        HistoryRecord record = HistoryRecord.decode(first.position(first.position() + Long.BYTES));
        if (!first.hasRemaining()) {
            chunks.removeFirst();
        }
        size--;
        return record;
    }

    void clear() {
        chunks.clear();
        size = 0;
    }
}
