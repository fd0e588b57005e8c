package io.quorate.runtime.storage;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads the segments of a log in use, one in each step, and completes their outlines. It opens
 * files by name, as the next start would.
 */
final class LogScrub {

    private final Disk disk;
    private final Supplier<Manifest> manifest;
    private final RedundantFiles redundancy;
    private long last;

    LogScrub(Disk disk, Supplier<Manifest> manifest, RedundantFiles redundancy) {
        this.disk = disk;
        this.manifest = manifest;
        this.redundancy = redundancy;
    }

    /**
     * Checks the next segment, and returns the number of its bytes in use.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt}
     */
    long step() throws IOException {
        Manifest listed = manifest.get();
        checkNames(listed);
        Map.Entry<Long, Long> next = redundancy.ends().higherEntry(last);
        if (next == null || next.getValue() == WalFormat.FIRST_BATCH) {
            next = redundancy.ends().firstEntry();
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
        checkThere(names, SyncedMark.NAME);
        // Segments may have been released while the names were read.
        for (long n = manifest.get().firstSegment(); n <= listed.lastSegment(); n++) {
            checkThere(names, WalFormat.segmentName(n));
        }
    }

    private void checkThere(Set<String> names, String name) {
        if (!names.contains(name)) {
            throw new ConsensusError.Corrupt(
                            disk.description() + "/" + name, 0, "this file of the log is missing")
                    .asException();
        }
    }

    private void check(Segment segment, long end) throws IOException {
        redundancy.outlines().closeFile();
        redundancy.complete(segment, end);
        long at = WalFormat.FIRST_BATCH;
        while (at < end) {
            WalBatchReader.Found found = WalBatchReader.read(segment, at);
            if (!found.isWhole()) {
                throw segment.corrupt(found.damageOffset(), found.problem());
            }
            at = found.end();
        }
    }
}
