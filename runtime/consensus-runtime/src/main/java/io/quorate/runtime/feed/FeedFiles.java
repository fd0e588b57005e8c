package io.quorate.runtime.feed;

import io.quorate.api.internal.Shortage;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.position.HistoryNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one feed, within its limits. Storage lane only, except where a method says otherwise. It keeps no
 * file open, since a node may have thousands of feeds.
 *
 * <p>Invariants: segments do not overlap, and may have gaps between them. A block is never changed. The header of a
 * file that this replica fills names its size only once that file is synced. A segment leaves {@link #segments} before
 * its file is touched, so a disk that fails can lose events, but cannot keep wrong ones in use.
 */
final class FeedFiles {
    private static final long SEGMENT_BYTES_MAX = 8 << 20;

    /** Where space is short, segments still get this size, since each file has a cost of its own. */
    private static final long SEGMENT_BYTES_SHORT = 16 << 10;

    /** A segment has at most this share of the feed's size, age and spare space, so dropping one loses little. */
    private static final int SEGMENTS_MIN = 16;

    /** The feeds of a node together write at most this much without a look at the free space. */
    private static final long SPACE_CHECK_BYTES = 1 << 20;

    /** What a sync covers. */
    record Unsynced(List<Segment> segments, long lastNumber, boolean hasNewNames) {}

    private final FeedFolder folder;
    private final long bytesMax;
    private final long ageMillisMax;
    private final Consumer<String> onDamage;

    /** By their {@code from}. */
    private final NavigableMap<Long, Segment> segments = new ConcurrentSkipListMap<>();

    /** The synced size of each file whose header does not name its size yet, by its number. */
    private final Map<Long, Long> unsealed = new TreeMap<>();

    private volatile @Nullable Disk disk;
    private volatile long bytes;
    private long owner;
    private long lastNumber;
    private long lastSyncedName;

    /** The number of the segment that takes new blocks; 0 if there is none. */
    private long active;

    /** The events up to this index were dropped for the limits, so they are no gap. */
    private long floor;

    /** The time of the first events that were cut off, which their replay inherits. */
    private long replayedMillis = Long.MAX_VALUE;

    private long uncheckedBytes;

    /** The spare space of the disk at the last look. */
    private long spare = Long.MAX_VALUE;

    FeedFiles(FeedFolder folder, long bytesMax, long ageMillisMax, Consumer<String> onDamage) {
        this.folder = folder;
        this.bytesMax = bytesMax;
        this.ageMillisMax = ageMillisMax;
        this.onDamage = onDamage;
    }

    boolean isOpen() {
        return disk != null;
    }

    /** Any thread, once it is open. */
    Disk disk() {
        return Objects.requireNonNull(disk);
    }

    /** Finds the segments, and deletes the files that are of no use. */
    void open(List<String> ownerIds) throws IOException {
        List<Long> owners = ownerIds.stream().map(HistoryNames::hash).toList();
        Disk opened = folder.disk().open();
        List<Segment> found = new ArrayList<>();
        for (String name : opened.list()) {
            long number = Segment.numberOf(name);
            Segment segment = number == 0 ? null : load(opened, number, owners);
            if (segment != null && segment.to() > segment.from()) {
                found.add(segment);
            } else if (number > 0) {
                unsealed.remove(number);
                opened.remove(name);
            }
            lastNumber = Math.max(lastNumber, number);
        }
        owner = owners.getFirst();
        disk = opened;
        found.sort(Comparator.comparingLong(Segment::from).thenComparingLong(Segment::number));
        for (Segment segment : found) {
            // Only a cut that has failed leaves an overlap.
            cutAfter(segment.from());
            put(segment);
        }
    }

    private @Nullable Segment load(Disk from, long number, List<Long> owners) throws IOException {
        SegmentReader.Source file = SegmentReader.fileOf(from, number);
        Segment header = Segment.ofHeader(number, file.read(0, Segment.HEADER_BYTES));
        if (header == null || !owners.contains(header.owner())) {
            return null;
        }
        if (header.bytes() > 0) {
            return header;
        }
        unsealed.put(number, 0L);
        Segment unbounded = header.endingAt(Long.MAX_VALUE, Long.MAX_VALUE, header.firstMillis());
        return new SegmentReader(file, unbounded, SegmentReader.Cursor.atStartOf(header)).intactPart();
    }

    /** Adds a block behind all others. Returns whether that has ended a segment, which should then be synced. */
    boolean append(Block block) throws IOException {
        Segment last = segments.isEmpty() ? null : segments.lastEntry().getValue();
        boolean hadActive = active != 0;
        boolean isNew = last == null || !takes(last, block);
        Segment target = last == null || isNew ? begin(block) : last;
        ByteBuffer encoded = block.encode();
        int size = encoded.remaining();
        active = 0;
        try {
            makeRoom(size, isNew);
            try (DiskFile file = disk().open(target.name(), isNew)) {
                if (isNew) {
                    file.write(
                            0, target.endingAt(target.from(), 0, block.millis()).header());
                }
                file.write(target.bytes(), encoded);
            }
        } catch (IOException e) {
            if (isNew) {
                remove(target);
            }
            throw e;
        }
        active = target.number();
        unsealed.putIfAbsent(active, 0L);
        put(target.endingAt(block.to(), target.bytes() + size, block.millis()));
        return isNew && hadActive;
    }

    private boolean takes(Segment last, Block block) {
        return last.number() == active
                && last.to() == block.from()
                && last.bytes() < segmentBytes()
                && block.millis() - last.firstMillis() < ageMillisMax / SEGMENTS_MIN;
    }

    /** The last segments never give way, so those of a thousand feeds together must be small beside the spare space. */
    long segmentBytes() {
        long fitting = Math.clamp(folder.space().shareOf(spare) / SEGMENTS_MIN, SEGMENT_BYTES_SHORT, SEGMENT_BYTES_MAX);
        return Math.min(fitting, bytesMax / SEGMENTS_MIN);
    }

    private Segment begin(Block first) {
        long millis = Math.min(replayedMillis, first.millis());
        replayedMillis = Long.MAX_VALUE;
        return new Segment(++lastNumber, owner, first.from(), first.from(), Segment.HEADER_BYTES, millis, millis);
    }

    /** Drops old segments while the disk is short of space. It spares the last one, which may be written next. */
    private void makeRoom(long needed, boolean mustCheck) throws IOException {
        uncheckedBytes += needed;
        if (!mustCheck && uncheckedBytes < folder.space().shareOf(SPACE_CHECK_BYTES)) {
            return;
        }
        uncheckedBytes = 0;
        spare = disk().spareBytes();
        while (segments.size() > 1 && (spare < needed || folder.space().mustShrink(bytes, spare))) {
            dropOldest();
            spare = disk().spareBytes();
        }
        if (spare < needed) {
            throw new IOException(disk().description() + " has no space to spare beside the log");
        }
    }

    /** Stores what a peer has sent, if that is still a gap. If a crash tears it, a reader finds it damaged. */
    void adopt(Segment offered, ByteBuffer blocks) throws IOException {
        Map.Entry<Long, Segment> before = segments.lowerEntry(offered.to());
        if (before != null && before.getValue().to() > offered.from()) {
            return;
        }
        makeRoom(blocks.remaining(), true);
        if (offered.to() <= floor) {
            // Newer events have just given way, and these would lie behind a gap.
            return;
        }
        Segment own = new Segment(
                ++lastNumber,
                owner,
                offered.from(),
                offered.to(),
                Segment.HEADER_BYTES + (long) blocks.remaining(),
                offered.firstMillis(),
                offered.lastMillis());
        try (DiskFile file = disk().open(own.name(), true)) {
            file.write(0, own.header());
            file.write(Segment.HEADER_BYTES, blocks);
        } catch (IOException e) {
            remove(own);
            throw e;
        }
        unsealed.put(own.number(), 0L);
        put(own);
    }

    /** Forgets the events after an index, durably. */
    void cutAfter(long index) throws IOException {
        List<Segment> later = new ArrayList<>();
        while (!segments.isEmpty() && segments.lastEntry().getValue().to() > index) {
            later.addFirst(segments.lastEntry().getValue());
            forget(later.getFirst());
        }
        floor = Math.min(floor, index);
        for (Segment segment : later) {
            if (segment.from() < index) {
                shorten(segment.endingAt(index, segment.bytes(), segment.lastMillis()));
            } else {
                replayedMillis = segment.from() == index ? segment.firstMillis() : replayedMillis;
                disk().remove(segment.name());
            }
        }
        if (!later.isEmpty()) {
            disk().sync();
        }
    }

    private void shorten(Segment shorter) throws IOException {
        try (DiskFile file = disk().open(shorter.name(), false)) {
            file.sync();
            file.write(0, shorter.header());
            file.sync();
        } catch (IOException e) {
            onDamage.accept(shorter.name() + " cannot be shortened: " + e);
            remove(shorter);
            return;
        }
        put(shorter);
    }

    /** Gives up a segment from the place at which a reader has found it damaged. */
    void onDamaged(Segment read, SegmentReader.Cursor at) throws IOException {
        Segment present = present(read);
        if (present == null || present.to() <= at.index()) {
            return;
        }
        onDamage.accept(read.name() + " is damaged at byte " + at.offset());
        if (at.index() > present.from()) {
            forget(present);
            shorten(present.endingAt(at.index(), at.offset(), present.lastMillis()));
        } else {
            remove(present);
        }
    }

    Unsynced unsynced() {
        List<Segment> dirty = new ArrayList<>();
        for (Segment segment : segments.descendingMap().values()) {
            Long synced = unsealed.get(segment.number());
            if (synced != null && (synced < segment.bytes() || segment.number() != active)) {
                dirty.add(segment);
            }
        }
        return new Unsynced(dirty, lastNumber, lastNumber > lastSyncedName);
    }

    /** Any thread. Returns the failures by the segments' numbers, and that of the folder under 0. */
    Map<Long, IOException> sync(Unsynced plan) {
        Map<Long, IOException> failures = new TreeMap<>();
        for (Segment segment : plan.segments) {
            try (DiskFile file = disk().open(segment.name(), false)) {
                file.sync();
            } catch (IOException e) {
                failures.put(segment.number(), e);
            }
        }
        try {
            if (plan.hasNewNames) {
                disk().sync();
            }
        } catch (IOException e) {
            failures.put(0L, e);
        }
        return failures;
    }

    /** Seals the synced segments that no longer grow. A failed sync is not tried again: its segment is given up. */
    void onSynced(Unsynced plan, Map<Long, IOException> failures) throws IOException {
        for (Segment synced : plan.segments) {
            Segment present = present(synced);
            IOException failure = failures.get(synced.number());
            if (present == null || !unsealed.containsKey(present.number())) {
                continue;
            }
            if (failure == null) {
                unsealed.put(present.number(), synced.bytes());
                sealIfEnded(present, synced.bytes());
            } else if (!Shortage.FILES.caused(failure)) {
                onDamage.accept(synced.name() + " cannot be synced: " + failure);
                remove(present);
            }
        }
        IOException ofFolder = failures.get(0L);
        if (ofFolder != null) {
            throw ofFolder;
        }
        lastSyncedName = Math.max(lastSyncedName, plan.lastNumber);
    }

    private void sealIfEnded(Segment segment, long syncedBytes) throws IOException {
        if (segment.number() != active && segment.bytes() == syncedBytes) {
            try (DiskFile file = disk().open(segment.name(), false)) {
                file.write(0, segment.header());
            }
            unsealed.remove(segment.number());
        }
    }

    /** Drops what is beyond the limits. Returns the milliseconds until more will be; -1 if nothing is left. */
    long trim() throws IOException {
        long now = folder.wallMillis().getAsLong();
        while (!segments.isEmpty()) {
            long age = Math.max(0, now - segments.firstEntry().getValue().lastMillis());
            if (bytes <= bytesMax && age < ageMillisMax) {
                return ageMillisMax - age;
            }
            dropOldest();
        }
        return -1;
    }

    /** As a write does, for a feed that gets none while the disk fills. */
    void yieldSpace() throws IOException {
        makeRoom(0, true);
    }

    private void dropOldest() throws IOException {
        Segment oldest = segments.firstEntry().getValue();
        floor = Math.max(floor, oldest.to());
        remove(oldest);
    }

    /** Deletes all files, also before it is open. */
    void clear() throws IOException {
        List.copyOf(segments.values()).forEach(this::forget);
        Disk opened = isOpen() ? disk() : folder.disk().open();
        for (String name : opened.list()) {
            opened.remove(name);
        }
        opened.sync();
    }

    private @Nullable Segment present(Segment earlier) {
        Segment present = segments.get(earlier.from());
        return present != null && present.number() == earlier.number() ? present : null;
    }

    private void put(Segment segment) {
        Segment replaced = segments.put(segment.from(), segment);
        addBytes(segment.bytes() - (replaced == null ? 0 : replaced.bytes()));
    }

    private void remove(Segment segment) throws IOException {
        forget(segment);
        disk().remove(segment.name());
    }

    private void forget(Segment segment) {
        Segment present = present(segment);
        if (present != null) {
            segments.remove(present.from());
            addBytes(-present.bytes());
        }
        unsealed.remove(segment.number());
        active = active == segment.number() ? 0 : active;
    }

    // Only the storage lane writes it.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void addBytes(long more) {
        bytes += more;
        folder.space().addStored(more);
    }

    /** Any thread. */
    long bytes() {
        return bytes;
    }

    /** The last segment with an index of a range; null if none has one. */
    @Nullable
    Segment lastIn(Gap range) {
        Map.Entry<Long, Segment> entry = segments.lowerEntry(range.to());
        return entry != null && entry.getValue().to() > range.from() ? entry.getValue() : null;
    }

    /** The first of the segments that lead without a gap to an index; null if none has that index. Any thread. */
    @Nullable
    Segment firstLeadingTo(long index) {
        Segment first = null;
        for (Segment each : segments.headMap(index, false).descendingMap().values()) {
            if (each.to() < (first == null ? index : first.from())) {
                break;
            }
            first = each;
        }
        return first;
    }

    /** What is missing up to an index, the newest first. */
    List<Gap> gapsUpTo(long index) {
        List<Gap> gaps = new ArrayList<>();
        long upper = index;
        for (Segment each : segments.headMap(index, false).descendingMap().values()) {
            if (each.to() < upper) {
                gaps.add(new Gap(each.to(), upper));
            }
            upper = each.from();
        }
        if (floor < upper) {
            gaps.add(new Gap(floor, upper));
        }
        return gaps;
    }
}
