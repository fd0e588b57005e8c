package io.quorate.runtime.storage;

import io.quorate.api.ConsensusError;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.storage.SyncedMark.Mark;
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
 * Recovers a log: first reads and checks all of it and changes nothing, then clears a batch that a
 * crash has left half written.
 */
final class WalRecovery {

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
        manifest.released()
                .forEach((group, firstLsn) -> groups.put(group, new GroupLog(group, firstLsn)));
        Set<String> names = new HashSet<>(disk.list());
        checkThere(disk, names, SyncedMark.NAME, "the mark of what is synced");
        for (long n = manifest.firstSegment(); n <= manifest.lastSegment(); n++) {
            checkThere(disk, names, WalFormat.segmentName(n), "this segment of the log");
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
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt}
     */
    static WalRecovery read(Disk disk, Manifest manifest) throws IOException {
        return new WalRecovery(disk, manifest);
    }

    private static void checkThere(Disk disk, Collection<String> names, String name, String what) {
        if (!names.contains(name)) {
            throw new ConsensusError.Corrupt(
                            disk.description() + "/" + name, 0, what + " is missing")
                    .asException();
        }
    }

    private void recovered(Segment segment, WalBatchReader.Item item) {
        groups.computeIfAbsent(item.group(), group -> new GroupLog(group, 1))
                .recovered(segment, item);
    }

    private void checkGroups() {
        for (GroupLog log : groups.values()) {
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

    List<Segment> segments() {
        return segments;
    }

    SyncedMark.Mark mark() {
        return mark.mark();
    }

    LogScan.End end() {
        return end;
    }

    Map<Integer, GroupLog> groups() {
        return groups;
    }

    /**
     * Clears the remains of a crash, and creates a writer that continues at the end of the log.
     *
     * @param segmentBytes the size of segments from now on
     */
    LogWriter repair(SegmentFiles files, long segmentBytes) throws IOException {
        for (GroupLog log : groups.values()) {
            log.recoveryDone();
        }
        Segment last = segments.get(end.segment());
        files.redundancy().checkEnd(last, end.at());
        mark.reach(files.redundancy().reach(last.number(), false));
        mark.renew();
        renewHeaders();
        secureLastBatch();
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
        mark.settleBoth();
        disk.sync();
        checkAllSynced();
        return new LogWriter(files, mark, segments.get(end.segment()), end.at(), end.nextBatch());
    }

    private void renewHeaders() throws IOException {
        for (Segment segment : segments) {
            if (!segment.isNamed()) {
                LOG.warn(
                        "the header of {}/{} is damaged; all that it says is known without it",
                        disk.description(),
                        segment.name());
                segment.renewHeader();
            }
        }
    }

    /**
     * Makes the last batch durable if it is complete without a proof that it was synced. Syncing
     * its file would prove nothing: after a failed sync in an earlier life, the bytes may be
     * readable although no later sync writes them. Writing them again in the same place could tear
     * them. So they are copied to a new file.
     */
    private void secureLastBatch() throws IOException {
        Segment in = end.lastBatchIn();
        if (in == null || mark.mark().covers(in.number(), end.lastBatchAt())) {
            return;
        }
        in.replace(disk, end.lastBatchEnd());
        mark.advance(new Mark(in.number(), end.lastBatchEnd(), end.nextBatch() - 1));
    }

    /** The groups take all their records for durable from now on. */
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
        long dirtyEnd = end.rests().get(index - end.segment()).dirtyEnd();
        boolean cut = segment.isCut();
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

    /** A synced batch may have been acknowledged, so it must never be cleared. */
    private void checkNotSynced(Segment segment, long from) {
        Invariant.check(
                !mark.mark().covers(segment.number(), from),
                "segment %d is cleared from byte %d on, and is synced beyond it",
                segment.number(),
                from);
    }

    /** The setting may have changed since, and the largest record with it. */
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

    /** Closes the files again, if the log is not used. */
    void close() throws IOException {
        mark.close();
        for (Segment segment : segments) {
            segment.close();
        }
    }
}
