package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory index of the recent writes to client column families. It serves conflict checks, reads and watches.
 *
 * <p>The list of segments is immutable, and only the last segment grows. So any thread may read a window, and may find
 * writes that the store does not have yet.
 *
 * <p>Invariant: the window contains every write above {@link #droppedThrough}, up to its newest one.
 */
final class Window {

    static final Window EMPTY = above(0);

    /** The segments, the oldest first. */
    private final List<WindowSegment> segments;

    private final long droppedThrough;
    private final IntFunction<Region> memory;

    private Window(List<WindowSegment> segments, long droppedThrough, IntFunction<Region> memory) {
        this.memory = memory;
        this.segments = segments;
        this.droppedThrough = droppedThrough;
    }

    /** An empty window, for the writes above a version. */
    static Window above(long version) {
        return above(version, HeapRegion::new);
    }

    static Window above(long version, IntFunction<Region> memory) {
        return new Window(List.of(), version, memory);
    }

    /** Builds the index of recent writes from the history that is stored in {@code view}. */
    static Window load(KvView view) {
        PackedMeta meta = StateRecords.packedMeta(view);
        Window window = above(meta.common().oldest());
        if (StateRecords.exist(view)) {
            HistoryCursor stored = new HistoryCursor(view, meta.common().oldest());
            while (stored.next()) {
                window = window.add(stored.version(), stored.record(), stored.kind(meta), stored.images());
            }
        }
        return window;
    }

    /**
     * Appends the writes of the newest version. The caller must continue with the returned window.
     *
     * @param images for each written key, its new value if the writes are deferred, or else its old value; ignored for
     *     {@link Write.Kind#UNPACKED}
     */
    Window add(long version, VersionRecord record, Write.Kind kind, List<Bytes> images) {
        StateInvariant.check(
                version > lastVersion(), "version %d is added to a window that ends at %d", version, lastVersion());
        StateInvariant.check(
                kind == Write.Kind.UNPACKED || images.size() == record.keys().size(),
                "%d keys come with %d images",
                record.keys().size(),
                images.size());
        Window window = this;
        for (int i = 0; i < record.keys().size(); i++) {
            window = window.add(
                    version, record.keys().get(i), kind, kind == Write.Kind.UNPACKED ? Bytes.EMPTY : images.get(i));
        }
        return window;
    }

    private long lastVersion() {
        return segments.isEmpty()
                ? droppedThrough
                : segments.get(segments.size() - 1).lastVersion();
    }

    private Window add(long version, VersionRecord.WrittenKey written, Write.Kind kind, Bytes image) {
        int bytes = written.key().size() + image.size();
        WindowSegment last = segments.isEmpty() ? null : segments.get(segments.size() - 1);
        WindowSegment target = last == null
                ? WindowSegment.first(bytes, memory)
                : last.hasCapacityFor(bytes) ? last : last.next(bytes);
        target.add(version, written.incarnation(), written.key(), kind, image);
        if (target == last) {
            return this;
        }
        List<WindowSegment> longer = new ArrayList<>(segments);
        longer.add(target);
        return new Window(longer, droppedThrough, memory);
    }

    /**
     * Returns a window without the segments that end at or below {@code version}. The newest such segment is kept,
     * because a reader that has just opened a view of the store may still need its writes.
     */
    Window dropThrough(long version) {
        StateInvariant.check(
                version >= droppedThrough,
                "the window cannot move back to version %d from %d",
                version,
                droppedThrough);
        int dropped = 0;
        while (dropped + 1 < segments.size() && segments.get(dropped + 1).lastVersion() <= version) {
            dropped++;
        }
        return dropped == 0
                ? this
                : new Window(
                        new ArrayList<>(segments.subList(dropped, segments.size())),
                        segments.get(dropped - 1).lastVersion(),
                        memory);
    }

    /** Releases the segments that the window which takes this one's place does not have. */
    void releaseFor(Window next) {
        segments.stream().takeWhile(each -> !next.segments.contains(each)).forEach(WindowSegment::release);
    }

    /** Whether the writes above a version can be read without a disk. */
    boolean isResidentAbove(long version) {
        return segmentsAbove(version).stream().allMatch(WindowSegment::isResident);
    }

    long droppedThrough() {
        return droppedThrough;
    }

    /** The segments with a write above a version, the oldest first. */
    List<WindowSegment> segmentsAbove(long version) {
        int first = segments.size();
        while (first > 0 && segments.get(first - 1).lastVersion() > version) {
            first--;
        }
        return segments.subList(first, segments.size());
    }

    /** The newest write of a key; null if there is none. */
    @Nullable
    Write newest(long incarnation, Bytes key) {
        return newestThrough(Long.MAX_VALUE, incarnation, key);
    }

    /** The newest write of a key up to a version; null if there is none. */
    @Nullable
    Write newestThrough(long version, long incarnation, Bytes key) {
        int hash = KeyHash.of(incarnation, key);
        for (int i = segments.size() - 1; i >= 0; i--) {
            WindowSegment segment = segments.get(i);
            int index = segment.version(0) > version ? WindowSegment.NONE : segment.newest(hash, incarnation, key);
            while (index != WindowSegment.NONE && segment.version(index) > version) {
                index = segment.previous(index);
            }
            if (index != WindowSegment.NONE) {
                return new Write(segment, index);
            }
        }
        return null;
    }

    /**
     * The value of a key at a version, in a state that defers writes. If the key's newest write up to that version is
     * deferred, this is the value of that write. Otherwise it is the stored value.
     */
    Optional<Bytes> valueAt(long version, long incarnation, Bytes key, Supplier<Optional<Bytes>> stored) {
        Write newest = newestThrough(version, incarnation, key);
        return newest != null && newest.isDeferred() ? newest.value() : stored.get();
    }

    /**
     * The first write of a key above version {@code above}, up to and including {@code through}, whose before-image is
     * stored in a {@link HistoryPack}; null if there is none.
     */
    @Nullable
    Write firstPacked(long above, long through, long incarnation, Bytes key) {
        int hash = KeyHash.of(incarnation, key);
        for (WindowSegment segment : through > above ? segmentsAbove(above) : List.<WindowSegment>of()) {
            int first = WindowSegment.NONE;
            int index = segment.newest(hash, incarnation, key);
            for (; index != WindowSegment.NONE && segment.version(index) > above; index = segment.previous(index)) {
                if (segment.version(index) <= through
                        && segment.kind(index) == Write.Kind.PACKED
                        && !segment.image(index).isEmpty()) {
                    first = index;
                }
            }
            if (first != WindowSegment.NONE) {
                return new Write(segment, first);
            }
        }
        return null;
    }

    /** All writes of a key, the oldest first. */
    List<Write> writes(long incarnation, Bytes key) {
        int hash = KeyHash.of(incarnation, key);
        List<Write> writes = new ArrayList<>();
        for (int i = segments.size() - 1; i >= 0; i--) {
            WindowSegment segment = segments.get(i);
            for (int index = segment.newest(hash, incarnation, key);
                    index != WindowSegment.NONE;
                    index = segment.previous(index)) {
                writes.add(new Write(segment, index));
            }
        }
        Collections.reverse(writes);
        return writes;
    }

    /** Visits the writes above a version in their order, while the visitor returns true. */
    void forEachAbove(long version, Predicate<Write> visitor) {
        for (WindowSegment segment : segmentsAbove(version)) {
            int size = segment.size();
            for (int index = segment.firstAbove(version); index < size; index++) {
                if (!visitor.test(new Write(segment, index))) {
                    return;
                }
            }
        }
    }

    /** The keys in a range that were written above a version, and possibly some older ones. */
    WindowKeys keys(long above, long incarnation, KeyRange range, boolean reverse) {
        return new WindowKeys(segmentsAbove(above), incarnation, range, reverse);
    }
}
