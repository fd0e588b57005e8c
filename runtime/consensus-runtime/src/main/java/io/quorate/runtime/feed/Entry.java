package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.Position;
import java.nio.ByteBuffer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** A place in the feed without the name of the history, and the event before that place, if any. */
final class Entry {
    /** The step of the last event at an index. */
    private static final int LAST = Integer.MAX_VALUE;

    /** The heap for an entry, the header of its array, and its cells in the ring. */
    private static final int OVERHEAD_BYTES = 96;

    private static final int STORED_HEADER_BYTES = Long.BYTES + 3 * Integer.BYTES;

    private static final byte[] NO_BYTES = {};

    // The values of commandBytes for what is no command.
    private static final int TIMER = -1;
    private static final int NO_EVENT = -2;

    private final long index;

    /** Orders the events of one index, from 1 up. */
    private final int step;

    /** A command and its result, or a timer's name. A copy, since a slice pins a whole message. */
    private final byte[] content;

    private final int commandBytes;

    private Entry(long index, int step, byte[] content, int commandBytes) {
        this.index = index;
        this.step = step;
        this.content = content;
        this.commandBytes = commandBytes;
    }

    static Entry command(long index, Bytes command, Bytes result) {
        byte[] content = new byte[command.size() + result.size()];
        command.copyTo(content, 0);
        result.copyTo(content, command.size());
        return new Entry(index, LAST, content, command.size());
    }

    /** The last timer at an index so far. */
    static Entry timer(long index, Bytes name) {
        return new Entry(index, LAST, name.toByteArray(), TIMER);
    }

    /** The place after all events of an index. */
    static Entry after(long index) {
        return new Entry(index, LAST, NO_BYTES, NO_EVENT);
    }

    static Entry at(FeedPlace place) {
        int step = place.timers() == 0 ? LAST : place.timers();
        return new Entry(place.position().index(), step, NO_BYTES, NO_EVENT);
    }

    /** This timer, now that another one follows at its index. */
    Entry asStep(int number) {
        return new Entry(index, number, content, commandBytes);
    }

    /** The place alone, which keeps no content in memory. */
    Entry withoutEvent() {
        return new Entry(index, step, NO_BYTES, NO_EVENT);
    }

    long index() {
        return index;
    }

    /** The first index that may have an event after this place. */
    long nextIndex() {
        return step == LAST ? index + 1 : index;
    }

    long storedBytes() {
        return STORED_HEADER_BYTES + (long) content.length;
    }

    void writeTo(ByteBuffer out) {
        out.putLong(index)
                .putInt(step)
                .putInt(commandBytes)
                .putInt(content.length)
                .put(content);
    }

    /** Reads what {@link #writeTo} has written; null if the bytes are no event. */
    static @Nullable Entry read(ByteBuffer in) {
        if (in.remaining() < STORED_HEADER_BYTES) {
            return null;
        }
        long index = in.getLong();
        int step = in.getInt();
        int commandBytes = in.getInt();
        int size = in.getInt();
        if (step < 1 || size < 0 || size > in.remaining() || commandBytes < TIMER || commandBytes > size) {
            return null;
        }
        byte[] content = new byte[size];
        in.get(content);
        return new Entry(index, step, content, commandBytes);
    }

    long heapBytes() {
        return OVERHEAD_BYTES + (long) content.length;
    }

    boolean isAfter(Entry other) {
        return index == other.index ? step > other.step : index > other.index;
    }

    FeedPlace place(LongFunction<Position> positions) {
        return new FeedPlace(positions.apply(index), step == LAST ? 0 : step);
    }

    FeedEvent<Bytes, Bytes> toEvent(LongFunction<Position> positions) {
        FeedPlace place = place(positions);
        return switch (commandBytes) {
            case NO_EVENT -> new FeedEvent.Advance<>(place);
            case TIMER -> new FeedEvent.Timer<>(place, Bytes.wrap(content).toUtf8());
            default ->
                new FeedEvent.Command<>(
                        place,
                        Bytes.wrap(content, 0, commandBytes),
                        Bytes.wrap(content, commandBytes, content.length - commandBytes));
        };
    }
}
