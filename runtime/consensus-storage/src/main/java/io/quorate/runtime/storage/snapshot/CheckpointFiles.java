package io.quorate.runtime.storage.snapshot;

import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.snapshot.CheckpointIndex.Copy;
import io.quorate.runtime.storage.wal.WalFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that one group's checkpoints have copied from the state machine, with reference counts. They are copies,
 * not hard links, so that damage to one file cannot hit both the snapshot and the state machine, and either can be
 * rebuilt from the other.
 *
 * <p>Invariant: a copy is removed only when no snapshot retains it, whether published or still being written.
 */
public final class CheckpointFiles {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointFiles.class);
    private static final Pattern NAME = Pattern.compile("snapshot-(\\d{1,10})-file-[0-9a-f]{16}");

    private final Disk disk;
    private final int group;

    /** The reference count of each copy, by copy number. Guarded by this. */
    private final Map<Long, Integer> uses = new HashMap<>();

    CheckpointFiles(Disk disk, int group) {
        this.disk = disk;
        this.group = group;
    }

    /** The group of the copy with this file name; empty if the name is not that of a copy. */
    static Optional<Integer> groupOf(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches() && Long.parseLong(matcher.group(1)) <= Integer.MAX_VALUE
                ? Optional.of(Integer.valueOf(matcher.group(1)))
                : Optional.empty();
    }

    String name(long number) {
        return "snapshot-" + group + "-file-" + WalFormat.hex(number);
    }

    /**
     * The paths of the stored copies of a checkpoint's files, keyed by the names that the state machine gave those
     * files.
     */
    public Map<String, Path> paths(CheckpointIndex index) throws IOException {
        Path directory =
                disk.location().orElseThrow(() -> new IOException(disk.description() + " keeps no checkpoints"));
        Map<String, Path> paths = new TreeMap<>();
        index.copies().forEach(copy -> paths.put(copy.original(), directory.resolve(name(copy.number()))));
        return paths;
    }

    synchronized void retain(long number) {
        uses.merge(number, 1, Integer::sum);
    }

    void release(long number) {
        try {
            if (releaseLast(number)) {
                disk.remove(name(number));
            }
        } catch (IOException e) {
            LOG.warn("{} stays until the next start: {}", name(number), e.getMessage());
        }
    }

    private synchronized boolean releaseLast(long number) {
        return uses.computeIfPresent(number, (same, count) -> count == 1 ? null : count - 1) == null;
    }

    /**
     * Removes the files in {@code names} that no snapshot references. They are copies of checkpoint files that a crash
     * has left behind.
     */
    synchronized void removeUnused(List<String> names) throws IOException {
        Set<String> used = uses.keySet().stream().map(this::name).collect(Collectors.toSet());
        for (String name : names) {
            if (!used.contains(name)) {
                disk.remove(name);
            }
        }
    }

    /** Reads all copies, and returns the name of the first that is damaged or missing. */
    Optional<String> firstDamaged(CheckpointIndex index) throws IOException {
        for (Copy copy : index.copies()) {
            if (!isIntact(copy)) {
                return Optional.of(name(copy.number()));
            }
        }
        return Optional.empty();
    }

    /** Reads a copy. One that is missing is not intact. */
    boolean isIntact(Copy copy) throws IOException {
        String name = name(copy.number());
        if (!disk.exists(name)) {
            return false;
        }
        try (DiskFile file = disk.open(name, false)) {
            return SnapshotFormat.isIntact(file, 0, copy.size(), copy.crc32c());
        }
    }
}
