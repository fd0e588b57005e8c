package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;

/**
 * A position in the history. It identifies an event, and also the state just before that event.
 *
 * @param number the index of the event within its revision, from 0
 */
public record Place(long revision, int number) implements Comparable<Place> {

    /** The place of the first event of a revision. */
    public static Place startOf(long revision) {
        return new Place(revision, 0);
    }

    /** The state that includes all events of a revision. */
    public static Place after(long revision) {
        return startOf(revision + 1);
    }

    /** The revision of the last event before this place. */
    public long lastRevision() {
        return number == 0 ? revision - 1 : revision;
    }

    boolean isBefore(Place other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(Place other) {
        return revision == other.revision
                ? Integer.compare(number, other.number)
                : Long.compare(revision, other.revision);
    }

    /** The key of the event's row. Row keys sort in the same order as places. */
    Bytes rowKey() {
        return appendTo(new Encoder());
    }

    Bytes appendTo(Encoder rowKey) {
        return rowKey.sortable(revision, Long.BYTES)
                .sortable(number, Integer.BYTES)
                .finish();
    }

    static Place ofRowKey(Bytes key) {
        return new Place(key.getLong(0), (int) key.getLong(Integer.BYTES));
    }

    void write(Encoder out) {
        out.number(revision).number(number);
    }

    static Place read(Decoder in) {
        return new Place(in.number(), in.upTo(Integer.MAX_VALUE));
    }
}
