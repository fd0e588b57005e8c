package io.quorate.runtime.storage.damage;

import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.snapshot.SnapshotFormat;
import io.quorate.runtime.storage.wal.WalFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of each current snapshot's header, so that a repair knows which snapshot was lost.
 *
 * <p>Invariant: a copy is removed before another snapshot becomes current, so it is never outdated.
 */
public final class SnapshotHeaders {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotHeaders.class);
    private static final String PREFIX = MetadataCopies.PREFIX + "header-";

    private static final Pattern COPY = Pattern.compile(PREFIX + "[0-9]{1,10}");

    private final Disk disk;
    private volatile @Nullable IOException failure;

    SnapshotHeaders(Disk disk) {
        this.disk = disk;
    }

    void remove(int group) throws IOException {
        disk.remove(PREFIX + group);
        disk.sync();
    }

    /**
     * Writes a copy of the snapshot's header, unless an intact one exists. Never throws, because the snapshot is valid
     * without that copy.
     */
    void keep(int group, SnapshotInfo snapshot) {
        try {
            if (failure == null && !read(PREFIX + group, group).equals(Optional.of(snapshot))) {
                write(PREFIX + group, group, snapshot);
            }
        } catch (DiskFullException | FileSystemException e) {
            LOG.debug("the header of the snapshot at {} has no copy yet", snapshot.position(), e);
        } catch (IOException e) {
            failure = e;
        }
    }

    /**
     * Throws if writing or syncing the copy of a header has failed, unless the cause was a full disk or a
     * {@link FileSystemException}. Once this throws, it always does, and {@link #keep} writes no more copies.
     */
    public void throwIfFailed() throws IOException {
        IOException known = failure;
        if (known != null) {
            throw known;
        }
    }

    /**
     * Uses the stored copies of headers to replace each snapshot that is missing, or whose header is damaged, with a
     * file that holds only the header. That file then counts as a damaged snapshot.
     */
    void restore() throws IOException {
        List<String> names = disk.list();
        Map<Integer, Long> newest = new HashMap<>();
        names.stream()
                .flatMap(name -> SnapshotFormat.FileName.parse(name).stream())
                .forEach(file -> newest.merge(file.group(), file.number(), Math::max));
        for (String name : names) {
            if (COPY.matcher(name).matches()) {
                int group = (int) Long.parseLong(name.substring(PREFIX.length()));
                restore(name, group, newest.getOrDefault(group, 0L));
            }
        }
    }

    private void restore(String name, int group, long newest) throws IOException {
        Optional<SnapshotInfo> copy = read(name, group);
        long found = read(new SnapshotFormat.FileName(group, newest).toString(), group)
                .map(SnapshotInfo::position)
                .orElse(0L);
        if (copy.isPresent() && copy.get().position() > found) {
            write(new SnapshotFormat.FileName(group, newest + 1).toString(), group, copy.get());
        }
    }

    private Optional<SnapshotInfo> read(String name, int group) throws IOException {
        if (!disk.exists(name)) {
            return Optional.empty();
        }
        try (DiskFile file = disk.open(name, false)) {
            return SnapshotFormat.readHeader(file, group);
        }
    }

    private void write(String name, int group, SnapshotInfo snapshot) throws IOException {
        ByteBuffer bytes = WalFormat.allocate(
                (int) SnapshotFormat.stateOffset(snapshot.header().size()));
        AtomicFile.write(
                disk, name, bytes.put(SnapshotFormat.header(group, snapshot)).clear());
    }
}
