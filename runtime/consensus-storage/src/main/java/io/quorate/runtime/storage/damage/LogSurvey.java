package io.quorate.runtime.storage.damage;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.Segment;
import io.quorate.runtime.storage.wal.SegmentTail;
import io.quorate.runtime.storage.wal.SyncedMark;
import io.quorate.runtime.storage.wal.WalBatchReader;
import io.quorate.runtime.storage.wal.WalFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads a damaged log together with its {@linkplain OutlineFiles outlines}, to determine every record that the log
 * contained. It modifies nothing.
 *
 * <p>The survey succeeds only if the batch numbers have no gaps, each batch is intact or has an outline, and no batch
 * can have been synced after the last one found.
 */
public final class LogSurvey implements AutoCloseable {

    /** Far more than the empty segments at the end of a log, which may be lost without a trace. */
    private static final int SPARE_SEGMENTS_MAX = 256;

    /**
     * A record that the log contained.
     *
     * @param intactIn the segment that holds the record; null if the record is damaged
     */
    public record Surveyed(
            WalBatchReader.Item item,
            Bytes outline,
            @Nullable Segment intactIn) {}

    private final Disk disk;
    private final Manifest manifest;
    private final RedundantFiles redundancy;
    private final TreeMap<Long, Segment> segments = new TreeMap<>();
    private final TreeMap<Integer, List<Surveyed>> logs = new TreeMap<>();

    /** The segments that are unreadable after their last known batch. The unreadable part counts as lost. */
    private final Set<Long> unreadableTails = new HashSet<>();

    /**
     * The records of a log in a {@code SharedStorage}, collected until all are read. They are found out of order, since
     * {@code Relocation} copies old records to the end of the log.
     */
    private final TreeMap<Integer, TreeMap<Long, Surveyed>> unordered = new TreeMap<>();

    private SyncedMark.Mark end = SyncedMark.Mark.NONE;
    private boolean isLastIntact = true;
    private boolean isLastOutlined;

    public LogSurvey(Disk disk, Manifest manifest, RedundantFiles redundancy) {
        this.disk = disk;
        this.manifest = manifest;
        this.redundancy = redundancy;
        manifest.released().keySet().forEach(log -> logs.put(log, new ArrayList<>()));
    }

    /**
     * Reads all segments.
     *
     * @param mark the stored sync marker; empty if it is lost
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if the log may have contained records that the
     *     survey cannot identify
     */
    public void run(Optional<SyncedMark.Stored> mark) throws IOException {
        if (manifest.lastSegment() - manifest.firstSegment() > disk.list().size() + SPARE_SEGMENTS_MAX) {
            throw unknown(manifest.lastSegment(), 0, "segments are lost together with their outlines");
        }
        for (long number = manifest.firstSegment(); number <= manifest.lastSegment(); number++) {
            open(number);
            walk(number);
        }
        unordered.values().forEach(log -> log.values().forEach(this::addInOrder));
        unordered.clear();
        if (mark.isPresent()) {
            checkEnd(mark.get());
        } else if (isLastOutlined && isBlankAfterEnd()) {
            checkTail(manifest.lastSegment());
        } else {
            throw unknown(
                    manifest.lastSegment(),
                    0,
                    "the file '" + SyncedMark.NAME + "' is lost, and no outline shows the end of the log");
        }
    }

    /**
     * Whether only zeros follow the last known batch. If the sync marker is lost, any other bytes may be the remains of
     * a synced batch that is also missing from the outline files.
     */
    private boolean isBlankAfterEnd() throws IOException {
        for (Segment segment : segments.tailMap(end.segment()).values()) {
            long from = segment.number() == end.segment() ? end.end() : WalFormat.FIRST_BATCH;
            if (SegmentTail.of(segment, from, from).dirtyEnd() > from) {
                return false;
            }
        }
        return true;
    }

    public Set<Integer> logs() {
        return logs.keySet();
    }

    /** The records of a log, from {@link #firstLsn} on. */
    public List<Surveyed> records(int log) {
        return logs.getOrDefault(log, List.of());
    }

    public long firstLsn(int log) {
        return manifest.released().getOrDefault(log, 1L);
    }

    public long lastBatch() {
        return end.batch();
    }

    private void open(long number) throws IOException {
        if (!disk.exists(WalFormat.segmentName(number))) {
            return;
        }
        try {
            segments.put(number, Segment.open(disk, manifest.identity().incarnation(), number));
        } catch (ConsensusException unusable) {
            // Treat the segment as lost.
        }
    }

    private void walk(long number) throws IOException {
        Segment segment = segments.get(number);
        NavigableMap<Long, OutlineFormat.Batch> outlines =
                redundancy.outlines().read(manifest.identity().incarnation(), number);
        long at = WalFormat.FIRST_BATCH;
        while (take(number, at, outlines.get(at))) {
            at = end.end();
        }
        boolean continues = outlines.ceilingKey(at) != null || (segment != null && hasBatchAfter(segment, at));
        if (continues) {
            throw unknown(number, at, "a batch is lost together with its outline");
        }
    }

    private boolean hasBatchAfter(Segment segment, long at) throws IOException {
        try {
            return SegmentTail.of(segment, at, at + WalFormat.SECTOR).header() >= 0;
        } catch (ConsensusException unreadable) {
            unreadableTails.add(segment.number());
            return false;
        }
    }

    /**
     * Adds the batch at offset {@code at} of segment {@code number} to the survey, and returns whether there is such a
     * batch.
     */
    private boolean take(long number, long at, OutlineFormat.@Nullable Batch outlined) throws IOException {
        Segment segment = segments.get(number);
        if (outlined != null) {
            follow(number, at, outlined.number(), outlined.end());
            for (OutlineFormat.Outlined record : outlined.records()) {
                boolean isIntact = segment != null
                        && outlined.end() <= segment.size()
                        && WalBatchReader.intactPayload(segment, record.item()).isPresent();
                add(new Surveyed(record.item(), record.outline(), isIntact ? segment : null));
            }
            isLastOutlined = true;
            return true;
        }
        return segment != null && at < segment.size() && takeWithoutOutline(segment, at);
    }

    private boolean takeWithoutOutline(Segment segment, long at) throws IOException {
        WalBatchReader.Found found;
        try {
            found = WalBatchReader.read(segment, at);
        } catch (ConsensusException unreadable) {
            unreadableTails.add(segment.number());
            return false;
        }
        if (found.isHeader()) {
            // A batch is written only after the previous one is synced, so even a torn batch proves
            // that the one before it was synced.
            checkNext(segment.number(), at, found.number());
            isLastOutlined = false;
        }
        if (!found.isComplete()) {
            return false;
        }
        follow(segment.number(), at, found.number(), found.end());
        for (WalBatchReader.Item item : found.items()) {
            Bytes outline = redundancy.outline(item.group(), WalBatchReader.payload(segment, item));
            add(new Surveyed(item, Bytes.wrap(outline.toByteArray()), segment));
        }
        return true;
    }

    private void follow(long segment, long at, long batch, long batchEnd) {
        checkNext(segment, at, batch);
        end = new SyncedMark.Mark(segment, batchEnd, batch);
    }

    private void checkNext(long segment, long at, long batch) {
        boolean isNext = end.batch() == 0 ? segment == manifest.firstSegment() : batch == end.batch() + 1;
        if (!isNext) {
            throw unknown(segment, at, "the batch before this one is lost together with its outline");
        }
    }

    private void add(Surveyed record) {
        isLastIntact = record.intactIn() != null;
        if (manifest.isShared()) {
            unordered
                    .computeIfAbsent(record.item().group(), group -> new TreeMap<>())
                    .merge(record.item().lsn(), record, (earlier, copy) -> copy.intactIn() == null ? earlier : copy);
        } else {
            addInOrder(record);
        }
    }

    private void addInOrder(Surveyed record) {
        WalBatchReader.Item item = record.item();
        if (item.lsn() < firstLsn(item.group())) {
            return;
        }
        List<Surveyed> log = logs.computeIfAbsent(item.group(), group -> new ArrayList<>());
        if (item.lsn() != firstLsn(item.group()) + log.size()) {
            throw unknown(end.segment(), item.offset(), "the records before LSN " + item.lsn() + " are lost");
        }
        log.add(record);
    }

    private void checkEnd(SyncedMark.Stored stored) throws IOException {
        if (stored.mark().batch() > end.batch()) {
            throw unknown(
                    stored.mark().segment(), stored.mark().end(), "the last batch is lost together with its outline");
        }
        if (!stored.upperBound().isClosed() || !stored.mark().equals(end)) {
            // If a crash interrupted the end of a repair, the sync marker still refers to the
            // segments that the repair replaced. Its upper bound for the end of the log does not
            // apply then.
            long upperBound = stored.upperBound().segment();
            checkTail(
                    stored.mark().segment() < manifest.firstSegment()
                            ? manifest.lastSegment()
                            : Math.min(upperBound, manifest.lastSegment()));
        }
    }

    /**
     * Throws unless the end of the log is undamaged. A crash may have lost the newest writes to the sync marker and the
     * outline files, so only the segments themselves can show where the log ends.
     */
    private void checkTail(long upperBound) throws IOException {
        long from = Math.max(end.segment(), manifest.firstSegment());
        for (long number = from; number <= Math.max(from, upperBound); number++) {
            Segment segment = segments.get(number);
            if (segment == null
                    || unreadableTails.contains(number)
                    || segment.isTruncated()
                    || !segment.hasValidHeader()
                    || !isLastIntact) {
                throw unknown(
                        number,
                        number == from ? end.end() : 0,
                        "the end of the log is damaged after a crash, so later records may be lost");
            }
        }
    }

    private ConsensusException unknown(long segment, long at, String why) {
        return new ConsensusError.Corrupt(disk.description() + "/" + WalFormat.segmentName(segment), at, why)
                .asException();
    }

    @Override
    public void close() throws IOException {
        for (Segment segment : segments.values()) {
            segment.close();
        }
    }
}
