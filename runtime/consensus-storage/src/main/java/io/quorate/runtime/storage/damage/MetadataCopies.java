package io.quorate.runtime.storage.damage;

import io.quorate.api.ConsensusError;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.file.UnreadableException;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.NoteFile;
import io.quorate.runtime.storage.wal.WalFormat;
import io.quorate.runtime.support.Checksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a second local copy of the manifest and of each metadata record, because no peer could supply them in a repair.
 * Thread-safe.
 *
 * <p>Invariant: the copy is written first, so it is never older than its original.
 */
public final class MetadataCopies {

    static final String PREFIX = "copy-of-";

    private static final Logger LOG = LoggerFactory.getLogger(MetadataCopies.class);
    private static final int BYTES_MIN = 16;
    private static final int BYTES_MAX = 2 * NoteFile.BYTES_MAX;

    private final Disk disk;
    private final Consumer<String> repaired;

    MetadataCopies(Disk disk, Consumer<String> repaired) {
        this.disk = disk;
        this.repaired = repaired;
    }

    synchronized void write(String name, ByteBuffer content) throws IOException {
        AtomicFile.write(disk, PREFIX + name, content.duplicate());
        AtomicFile.write(disk, name, content);
    }

    /** Reads the manifest, or its copy if the manifest is damaged; empty if neither is intact. */
    Optional<Manifest> manifest() throws IOException {
        List<String> names = disk.list();
        ByteBuffer original = intact(names, Manifest.NAME);
        return Optional.ofNullable(original != null ? original : intact(names, PREFIX + Manifest.NAME))
                .map(bytes -> Manifest.decode(bytes, disk.description() + "/" + Manifest.NAME));
    }

    /** Restores each damaged original from its copy, and each damaged or differing copy from its original. */
    public synchronized void restore() throws IOException {
        List<String> names = disk.list();
        Set<String> originals = new TreeSet<>();
        names.forEach(name -> originals.add(name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name));
        for (String name : originals) {
            if (name.equals(Manifest.NAME) || NoteFile.isName(name)) {
                restore(names, name);
            }
        }
    }

    /**
     * Throws if a metadata record is missing although its (damaged) copy exists. The copy proves that the record was
     * written, so its absence must not be mistaken for a first start.
     */
    void checkOriginals() throws IOException {
        List<String> names = disk.list();
        for (String copy : names) {
            String name = copy.replace(PREFIX, "");
            if (NoteFile.isName(name) && !disk.exists(name)) {
                throw new ConsensusError.Corrupt(
                                disk.description() + "/" + name, 0, "it is missing, and its copy is damaged")
                        .asException();
            }
        }
    }

    private void restore(List<String> names, String name) throws IOException {
        ByteBuffer original = intact(names, name);
        ByteBuffer copy = intact(names, PREFIX + name);
        if (original == null && copy != null) {
            AtomicFile.write(disk, name, copy);
            repaired.accept(disk.description() + "/" + name + " was damaged or missing, and is restored from its copy");
        } else if (original != null && !original.equals(copy)) {
            try {
                AtomicFile.write(disk, PREFIX + name, original);
            } catch (DiskFullException e) {
                LOG.debug("the disk is too full for a copy of {}", name, e);
            }
        }
    }

    /**
     * Reads a file; null if it is missing or damaged. Manifests and metadata records both end with a checksum of the
     * preceding bytes.
     */
    private @Nullable ByteBuffer intact(List<String> names, String name) throws IOException {
        if (!names.contains(name)) {
            return null;
        }
        try (DiskFile file = disk.open(name, false)) {
            long size = file.size();
            if (size < BYTES_MIN || size > BYTES_MAX) {
                return null;
            }
            ByteBuffer bytes = WalFormat.allocate((int) size);
            UnreadableException.readUnlessDamaged(file, 0, bytes);
            int end = bytes.clear().limit() - Integer.BYTES;
            return bytes.getInt(end) == Checksums.ofPrefix(bytes, end) ? bytes : null;
        }
    }
}
