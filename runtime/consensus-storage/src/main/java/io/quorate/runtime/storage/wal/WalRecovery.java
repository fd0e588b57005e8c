package io.quorate.runtime.storage.wal;

import io.quorate.api.ConsensusError;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.wal.SyncedMark.Mark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a log at startup. It first reads and verifies the entire log without modifying it, and then clears a batch
 * that a crash left half written.
 */
public final class WalRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(WalRecovery.class);

    private final Disk disk;
    private final Manifest manifest;
    private final TreeMap<Integer, GroupLog> groups = new TreeMap<>();
    private final List<Segment> segments = new ArrayList<>();
    private final SyncedMark mark;
    private final LogScan.End end;

    private WalRecovery(Disk disk, Manifest manifest) throws IOException {
        this.disk = disk;
        this.manifest = manifest;
        manifest.released().forEach((group, firstLsn) -> groups.put(group, new GroupLog(group, firstLsn)));
        Set<String> names = new HashSet<>(disk.list());
        checkExists(disk, names, SyncedMark.NAME, "the mark of what is synced");
        for (long n = manifest.firstSegment(); n <= manifest.lastSegment(); n++) {
            checkExists(disk, names, WalFormat.segmentName(n), "this segment of the log");
        }
        mark = SyncedMark.open(disk, manifest.identity().incarnation());
        try {
            for (long n = manifest.firstSegment(); n <= manifest.lastSegment(); n++) {
                segments.add(Segment.open(disk, manifest.identity().incarnation(), n));
            }
            end = new LogScan(segments, mark.mark(), this::recovered).run();
            checkGroups();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Reads a log that has at least one segment.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt} if the log is damaged
     */
    public static WalRecovery read(Disk disk, Manifest manifest) throws IOException {
        return new WalRecovery(disk, manifest);
    }

    private static void checkExists(Disk disk, Collection<String> names, String name, String what) {
        if (!names.contains(name)) {
            throw new ConsensusError.Corrupt(disk.description() + "/" + name, 0, what + " is missing").asException();
        }
    }

    private void recovered(Segment segment, WalBatchReader.Item item) {
        GroupLog log = groups.computeIfAbsent(item.group(), group -> new GroupLog(group, 1));
        if (manifest.isShared()) {
            log.recoveredInAnyOrder(segment, item);
        } else {
            log.recovered(segment, item);
        }
    }

    private void checkGroups() {
        for (GroupLog log : groups.values()) {
            if (manifest.isShared() && log.gapAt() > 0) {
                throw segments.get(end.segment())
                        .corrupt(end.at(), "LSN " + log.gapAt() + " of group " + log.group() + " is missing");
            }
            long endsAt = log.endsEarlyAt();
            if (endsAt > 0) {
                throw segments.get(end.segment())
                        .corrupt(
                                end.at(),
                                "group "
                                        + log.group()
                                        + " ends at LSN "
                                        + endsAt
                                        + ", and LSN "
                                        + log.lastLsn()
                                        + " was durable");
            }
        }
    }

    public List<Segment> segments() {
        return segments;
    }

    public SyncedMark.Mark mark() {
        return mark.mark();
    }

    public LogScan.End end() {
        return end;
    }

    public Map<Integer, GroupLog> groups() {
        return groups;
    }

    /**
     * Clears a torn tail, and creates a writer that appends to the log.
     *
     * @param segmentBytes the size of new segments
     */
    public LogWriter repair(SegmentFiles files, long segmentBytes) throws IOException {
        for (GroupLog log : groups.values()) {
            log.recoveryDone();
        }
        Segment last = segments.get(end.segment());
        files.redundancy().checkEnd(last, end.at());
        mark.upperBound(files.redundancy().upperBound(last.number(), false));
        mark.renew();
        rewriteDamagedHeaders();
        makeLastBatchDurable();
        clear(end.segment(), end.at());
        for (int i = end.segment() + 1; i < segments.size(); i++) {
            clear(i, WalFormat.FIRST_BATCH);
        }
        for (int i = end.segment(); i < segments.size(); i++) {
            resizeIfEmpty(i, segmentBytes);
        }
        for (int i = 0; i < segments.size(); i++) {
            files.adopt(segments.get(i), i <= end.segment());
        }
        mark.syncBothCopies();
        disk.sync();
        checkAllSynced();
        return new LogWriter(files, mark, segments.get(end.segment()), end.at(), end.nextBatch());
    }

    private void rewriteDamagedHeaders() throws IOException {
        for (Segment segment : segments) {
            if (!segment.hasValidHeader()) {
                LOG.warn("the header of {}/{} is damaged; it is rewritten", disk.description(), segment.name());
                segment.rewriteHeader();
            }
        }
    }

    /**
     * Makes the last batch durable if it is complete but not known to be synced, by copying its segment to a new file.
     * Syncing the old file would prove nothing: after a failed sync before the restart, the page cache may hold bytes
     * that no later sync writes. Rewriting the batch in place could tear it.
     */
    private void makeLastBatchDurable() throws IOException {
        Segment in = end.lastBatchIn();
        if (in == null || mark.mark().covers(in.number(), end.lastBatchAt())) {
            return;
        }
        in.replace(disk, end.lastBatchEnd());
        mark.advance(new Mark(in.number(), end.lastBatchEnd(), end.nextBatch() - 1));
    }

    /** Checks that the last batch is synced, because from now on all recovered records count as durable. */
    private void checkAllSynced() {
        Segment in = end.lastBatchIn();
        Invariant.check(
                in == null || mark.mark().covers(in.number(), end.lastBatchAt()),
                "the last batch, at byte %d, is not known to be synced",
                end.lastBatchAt());
    }

    private void clear(int index, long from) throws IOException {
        Segment segment = segments.get(index);
        checkNotSynced(segment, from);
        long dirtyEnd = end.tails().get(index - end.segment()).dirtyEnd();
        boolean cut = segment.isTruncated();
        if (cut) {
            segment.restoreSize();
        }
        if (dirtyEnd > from) {
            segment.writeZeros(from, dirtyEnd);
        }
        if (cut || dirtyEnd > from) {
            segment.sync();
        }
    }

    /**
     * Checks that no batch is known to be synced from byte {@code from} of {@code segment} on. A synced batch may have
     * been acknowledged, so it must never be cleared.
     */
    private void checkNotSynced(Segment segment, long from) {
        Invariant.check(
                !mark.mark().covers(segment.number(), from),
                "segment %d is cleared from byte %d on, and is synced beyond it",
                segment.number(),
                from);
    }

    /** Recreates an empty segment that does not have the configured size. */
    private void resizeIfEmpty(int index, long segmentBytes) throws IOException {
        Segment segment = segments.get(index);
        boolean empty = index > end.segment() || end.at() == WalFormat.FIRST_BATCH;
        if (empty && segment.size() != segmentBytes) {
            checkNotSynced(segment, WalFormat.FIRST_BATCH);
            UUID incarnation = manifest.identity().incarnation();
            segments.set(index, Segment.create(disk, incarnation, segment.number(), segmentBytes));
            segment.close();
        }
    }

    /** Closes the files, if the log will not be used. */
    public void close() throws IOException {
        mark.close();
        for (Segment segment : segments) {
            segment.close();
        }
    }
}
