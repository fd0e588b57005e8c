package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;

/** The events that one run of the program has written, as its replica has just stored them. */
public final class WrittenEvents {
    /** The program's table that holds the events. */
    public static final String TABLE = "events";

    private final List<KvEntry> rows;
    private final Function<Bytes, Optional<Bytes>> stored;

    /**
     * @param rows the rows that the run has put into {@link #TABLE}
     * @param stored reads any row of that table
     */
    public WrittenEvents(List<KvEntry> rows, Function<Bytes, Optional<Bytes>> stored) {
        this.rows = rows;
        this.stored = stored;
    }

    /**
     * The revision of the first event, if the events are exactly those from that revision up to the one of the run's
     * summary. They are not in a step of a long deletion or of an import.
     */
    public OptionalLong firstRevision(Summary summary) {
        if (rows.isEmpty() || summary.isImporting()) {
            return OptionalLong.empty();
        }
        long first = Place.ofRowKey(rows.get(0).key()).revision();
        Place next = Place.startOf(first);
        for (KvEntry row : rows) {
            Place place = Place.ofRowKey(row.key());
            if (!place.equals(next) && (next.number() == 0 || !place.equals(Place.after(next.revision())))) {
                return OptionalLong.empty();
            }
            next = new Place(place.revision(), place.number() + 1);
        }
        return next.revision() == summary.revision() && summary.swept() <= first
                ? OptionalLong.of(first)
                : OptionalLong.empty();
    }

    /** The changes of the watched keys; empty if they exceed {@code bytesMax}, or a previous value is gone. */
    public Optional<List<Result.Change>> changes(Predicate<Bytes> isWatched, boolean wantsPrevious, long bytesMax) {
        List<Result.Change> changes = new ArrayList<>();
        long bytes = 0;
        for (KvEntry row : rows) {
            EventRow event = EventRow.decode(row.value());
            Bytes key = event.entry().key();
            if (!isWatched.test(key)) {
                continue;
            }
            Optional<KeyRow> replaced = wantsPrevious ? event.previous() : Optional.empty();
            Optional<Entry> previous = replaced.flatMap(former -> withValue(key, former));
            Result.Change change = new Result.Change(event.entry(), previous);
            bytes += change.bytes();
            if (bytes > bytesMax || previous.isPresent() != replaced.isPresent()) {
                return Optional.empty();
            }
            changes.add(change);
        }
        return Optional.of(changes);
    }

    private Optional<Entry> withValue(Bytes key, KeyRow row) {
        return row.valueBytes() == 0
                ? Optional.of(row.withoutValue(key))
                : stored.apply(row.place().rowKey())
                        .map(event -> EventRow.decode(event).entry());
    }
}
