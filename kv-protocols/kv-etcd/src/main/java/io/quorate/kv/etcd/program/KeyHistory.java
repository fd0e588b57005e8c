package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Invariant;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Scan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The multi-version key store. It can read the keys at any {@link Place} whose history the {@link Sweeper} has not
 * deleted yet. It uses three tables.
 *
 * <ul>
 *   <li>{@code events} has each change by its place, together with the row that the change replaced. Values are stored
 *       only here.
 *   <li>{@code keys} has the last change of each key. A deletion stays here until it is swept.
 *   <li>{@code past} has some older rows of each key, by the place of the event that replaced them: the last row before
 *       each deletion, and one row in every few versions. A read of an old revision seeks the nearest such row, and
 *       follows the events backward from there.
 * </ul>
 */
final class KeyHistory {

    /** Receives each row of the table {@code keys}, and returns whether to continue. */
    interface Visitor {
        /**
         * Visits one key. {@code row} is empty if the key did not exist at the point in the history that is being read.
         */
        boolean visit(Bytes key, Optional<KeyRow> row);
    }

    private static final int VERSIONS_PER_PAST_ROW = 8;

    private final Head head;
    private final Allowance allowance;
    private final PlainTable keys;
    private final PlainTable events;
    private final PlainTable past;

    KeyHistory(ProgramContext context, Head head, Allowance allowance) {
        this.head = head;
        this.allowance = allowance;
        this.keys = context.plainTable("keys");
        this.events = context.plainTable(WrittenEvents.TABLE);
        this.past = context.plainTable("past");
    }

    /** The newest row of a key, including the changes of the revision that is being written. */
    Optional<KeyRow> latest(Bytes key) {
        return keys.get(key).map(KeyRow::decode).filter(row -> !row.isDeletion());
    }

    void visit(KeySpan span, Place place, Visitor visitor) {
        if (span.isSingle()) {
            keys.get(span.key()).ifPresent(row -> visitor.visit(span.key(), at(place, span.key(), row)));
        } else {
            keys.scan(span.scan(), (key, row) -> visitor.visit(key, at(place, key, row)));
        }
    }

    private Optional<KeyRow> at(Place place, Bytes key, Bytes encoded) {
        KeyRow row = KeyRow.decode(encoded);
        if (row.place().isBefore(place)) {
            return row.isDeletion() ? Optional.empty() : Optional.of(row);
        }
        Optional<KeyRow> former = row.isDeletion() || row.version() == 1 ? Optional.empty() : predecessorOf(row);
        if (former.isEmpty() || !former.get().place().isBefore(place)) {
            Optional<KeyRow> nearest = firstInPast(key, place, row.place());
            former = nearest.isPresent() ? nearest : former;
        }
        while (former.isPresent() && !former.get().place().isBefore(place)) {
            former = predecessorOf(former.get());
        }
        return former;
    }

    private Optional<KeyRow> predecessorOf(KeyRow row) {
        return row.version() == 1 ? Optional.empty() : eventOf(row).previous();
    }

    private EventRow eventOf(KeyRow row) {
        Place place = row.place();
        EventRow event = EventRow.decode(events.get(place.rowKey())
                .orElseThrow(() -> Invariant.violation("the event at " + place + " is gone")));
        Entry entry = event.entry();
        Invariant.check(
                entry.version() == row.version() && entry.value().size() == row.valueBytes(),
                "a key's row describes its event",
                place.revision(),
                place.number());
        return event;
    }

    /** The key's first row in {@link #past} that was replaced between the two places, inclusive. */
    private Optional<KeyRow> firstInPast(Bytes key, Place first, Place last) {
        List<KeyRow> found = new ArrayList<>(1);
        Place end = new Place(last.revision(), last.number() + 1);
        past.scan(
                Scan.between(pastKey(key, first), pastKey(key, end)),
                (same, former) -> !found.add(KeyRow.decode(former)));
        return found.stream().findFirst();
    }

    /**
     * Whether the row that {@code replacement} replaces is kept in the table {@code past}. That is always true for a
     * deletion, whose etcd version (the key's write count) is 0.
     */
    private static boolean isInPast(Entry replacement) {
        return replacement.version() % VERSIONS_PER_PAST_ROW == 0;
    }

    private static Bytes pastKey(Bytes key, Place replacement) {
        return replacement.appendTo(new Encoder(key.size()).bytes(key));
    }

    Entry withValue(Bytes key, KeyRow row) {
        return row.valueBytes() == 0 ? row.withoutValue(key) : eventOf(row).entry();
    }

    /** Visits the events from {@code from} (inclusive) to {@code to} (exclusive), while the visitor returns true. */
    void visitEvents(Place from, Place to, BiPredicate<Place, EventRow> visitor) {
        events.scan(
                Scan.between(from.rowKey(), to.rowKey()),
                (key, row) -> visitor.test(Place.ofRowKey(key), EventRow.decode(row)));
    }

    /** Adds a put to the revision that is being written. */
    void put(Bytes key, Bytes value, long lease, Optional<KeyRow> previous) {
        long revision = head.next().revision();
        long created = previous.map(KeyRow::createRevision).orElse(revision);
        long version = previous.map(KeyRow::version).orElse(0L) + 1;
        add(new Entry(key, created, revision, version, lease, value), previous);
    }

    /** Adds a deletion to the revision that is being written. */
    void delete(Bytes key, KeyRow previous) {
        add(new Entry(key, 0, head.next().revision(), 0, 0, Bytes.EMPTY), Optional.of(previous));
    }

    /** Stores {@code entry}, the new state of a key, as the next event of the revision {@code entry.modRevision()}. */
    void add(Entry entry, Optional<KeyRow> previous) {
        Bytes key = entry.key();
        int valueBytes = entry.value().size();
        Place place = new Place(entry.modRevision(), head.openEvents++);
        checkOrder(place, previous);
        events.put(place.rowKey(), new EventRow(entry, previous).encode());
        keys.put(key, new KeyRow(place, entry.createRevision(), entry.version(), entry.lease(), valueBytes).encode());
        allowance.chargeChange(key, valueBytes);
        allowance.chargeChange(key, 0);
        if (previous.isPresent() && isInPast(entry)) {
            past.put(pastKey(key, place), previous.get().encode());
            allowance.chargeChange(key, 0);
        }
        head.keys += (entry.isDeletion() ? 0 : 1) - (previous.isPresent() ? 1 : 0);
        head.bytes += key.size() + (long) valueBytes;
    }

    /** An event at an earlier place would overwrite history that clients have seen. */
    private void checkOrder(Place place, Optional<KeyRow> previous) {
        Invariant.check(
                head.importToken != 0 || place.revision() == head.revision + 1,
                "an event has the next revision",
                place.revision(),
                head.revision);
        if (previous.isPresent()) {
            Place replaced = previous.get().place();
            Invariant.check(
                    replaced.isBefore(place) && !previous.get().isDeletion(),
                    "an event replaces an earlier, living row",
                    replaced.revision(),
                    place.revision());
        }
    }

    /**
     * Deletes the rows that {@code event} has made obsolete. Only reads of the states before that event would need
     * them.
     */
    void sweep(Place place, EventRow event) {
        Bytes key = event.entry().key();
        Invariant.check(
                place.revision() < head.compacted, "only compacted events are swept", place.revision(), head.compacted);
        if (event.previous().isPresent()) {
            KeyRow previous = event.previous().get();
            Invariant.check(
                    previous.place().isBefore(place),
                    "a sweep deletes only what was replaced",
                    previous.place().revision(),
                    place.revision());
            if (isInPast(event.entry())) {
                past.delete(pastKey(key, place));
            }
            deleteEvent(previous.place(), key, previous.valueBytes());
        }
        if (event.entry().isDeletion()) {
            deleteEvent(place, key, 0);
            if (keys.get(key)
                    .filter(row -> KeyRow.decode(row).place().equals(place))
                    .isPresent()) {
                keys.delete(key);
            }
        }
    }

    private void deleteEvent(Place place, Bytes key, int valueBytes) {
        events.delete(place.rowKey());
        head.bytes -= key.size() + (long) valueBytes;
        allowance.chargeChange(key, 0);
    }

    void clear() {
        keys.clear();
        events.clear();
        past.clear();
        head.keys = 0;
        head.bytes = 0;
    }
}
