package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/** An entry that a consumer group has delivered, and that no consumer has acknowledged. */
record PendingEntry(StreamId id, Bytes consumer, long deliveredMillis, long deliveries) {

    private static final int NUMBERS_BYTES = 2 * Long.BYTES;

    static PendingEntry decode(StreamId id, Bytes stored) {
        return new PendingEntry(
                id, stored.slice(NUMBERS_BYTES, stored.size()), stored.getLong(0), stored.getLong(Long.BYTES));
    }

    Bytes encode() {
        ByteBuffer out = ByteBuffer.allocate(NUMBERS_BYTES + consumer.size());
        consumer.copyTo(out.putLong(deliveredMillis).putLong(deliveries));
        return Bytes.wrap(out.array());
    }

    long idleMillis(long nowMillis) {
        return Math.max(0, nowMillis - deliveredMillis);
    }
}
