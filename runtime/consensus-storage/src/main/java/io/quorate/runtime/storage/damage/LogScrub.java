package io.quorate.runtime.storage.damage;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.Segment;
import io.quorate.runtime.storage.wal.SyncedMark;
import io.quorate.runtime.storage.wal.WalBatchReader;
import io.quorate.runtime.storage.wal.WalFormat;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks the segments of a running log for damage, one segment per step, and writes any missing
 * {@linkplain OutlineFiles outlines}. It reopens files by name, as the next start would, so it also detects deleted
 * files.
 */
public final class LogScrub {

    private final Disk disk;
    private final Supplier<Manifest> manifest;
    private final RedundantFiles redundancy;
    private long last;

    public LogScrub(Disk disk, Supplier<Manifest> manifest, RedundantFiles redundancy) {
        this.disk = disk;
        this.manifest = manifest;
        this.redundancy = redundancy;
    }

    /**
     * Checks the next segment, and returns the number of bytes checked.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if the log is damaged
     */
    public long step() throws IOException {
        Manifest listed = manifest.get();
        checkNames(listed);
        NavigableMap<Long, Long> ends = redundancy.ends().tailMap(listed.firstSegment(), true);
        Map.Entry<Long, Long> next = ends.higherEntry(last);
        if (next == null || next.getValue() == WalFormat.FIRST_BATCH) {
            next = ends.firstEntry();
        }
        if (next == null) {
            return 0;
        }
        last = next.getKey();
        try (Segment segment = Segment.open(disk, listed.identity().incarnation(), last)) {
            check(segment, next.getValue());
        } catch (IOException | ConsensusException e) {
            if (manifest.get().contains(last)) {
                throw e;
            }
        }
        if (!manifest.get().contains(last)) {
            redundancy.released(last);
        }
        return next.getValue();
    }

    private void checkNames(Manifest listed) throws IOException {
        Set<String> names = new HashSet<>(disk.list());
        checkExists(names, SyncedMark.NAME);
        // Read the manifest again: the oldest segments may have been deleted on purpose while the
        // directory was listed, and must not be reported as missing.
        for (long n = manifest.get().firstSegment(); n <= listed.lastSegment(); n++) {
            checkExists(names, WalFormat.segmentName(n));
        }
    }

    private void checkExists(Set<String> names, String name) {
        if (!names.contains(name)) {
            throw new ConsensusError.Corrupt(disk.description() + "/" + name, 0, "this file of the log is missing")
                    .asException();
        }
    }

    private void check(Segment segment, long end) throws IOException {
        redundancy.outlines().closeFile();
        redundancy.complete(segment, end);
        long at = WalFormat.FIRST_BATCH;
        while (at < end) {
            WalBatchReader.Found found = WalBatchReader.read(segment, at);
            if (!found.isComplete()) {
                throw segment.corrupt(found.damageOffset(), found.problem());
            }
            at = found.end();
        }
    }
}
