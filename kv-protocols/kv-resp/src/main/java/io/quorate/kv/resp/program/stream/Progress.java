package io.quorate.kv.resp.program.stream;

import java.util.OptionalLong;

/**
 * Computes from a stream's counters how many entries a consumer group has read, and how many remain. As in Redis, a
 * count is unknown if entries may have been deleted from the range that it covers.
 */
record Progress(Header header, long length, StreamId firstId) {

    static final long UNKNOWN = -1;

    /** The position of a consumer group after it has read the next entry. */
    ConsumerGroup.Position afterReading(ConsumerGroup.Position before, StreamId id) {
        long read = before.entriesRead();
        if (read != UNKNOWN && !hasGapFrom(id)) {
            return new ConsumerGroup.Position(id, read + 1);
        }
        return new ConsumerGroup.Position(id, header.entriesAdded() == 0 ? read : addedUpTo(id));
    }

    /** The number of entries that a consumer group has yet to read; empty if it is unknown. */
    OptionalLong lag(ConsumerGroup.Position position) {
        if (header.entriesAdded() == 0) {
            return OptionalLong.of(0);
        }
        long read = position.entriesRead() != UNKNOWN && !hasGapFrom(position.lastDeliveredId())
                ? position.entriesRead()
                : addedUpTo(position.lastDeliveredId());
        return read == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(header.entriesAdded() - read);
    }

    /** The number of entries that were ever added up to an id, or {@link #UNKNOWN}. */
    long addedUpTo(StreamId id) {
        long added = header.entriesAdded();
        if (added == 0) {
            return 0;
        }
        if (id.isAfter(header.lastId())) {
            return UNKNOWN;
        }
        if (length == 0 || id.equals(header.lastId())) {
            return added;
        }
        if (hasGap() || id.isAfter(firstId)) {
            return UNKNOWN;
        }
        return added - length + (id.equals(firstId) ? 1 : 0);
    }

    /** Whether XDEL has deleted an entry that was newer than the stream's first entry. */
    private boolean hasGap() {
        return length > 0 && !firstId.isAfter(header.maxDeletedId());
    }

    private boolean hasGapFrom(StreamId id) {
        return hasGap() && !id.isAfter(header.maxDeletedId());
    }
}
