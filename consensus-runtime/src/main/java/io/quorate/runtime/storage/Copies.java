package io.quorate.runtime.storage;

import io.quorate.api.ConsensusError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The manifest and the notes, each in two files. No peer has them. Thread-safe.
 *
 * <p>Invariant: a copy is written first, so it is never older than its original.
 */
final class Copies {

    static final String PREFIX = "copy-of-";

    private static final Logger LOG = LoggerFactory.getLogger(Copies.class);
    private static final int BYTES_MIN = 16;
    private static final int BYTES_MAX = 2 * NoteFile.BYTES_MAX;

    private final Disk disk;
    private final Consumer<String> repaired;

    Copies(Disk disk, Consumer<String> repaired) {
        this.disk = disk;
        this.repaired = repaired;
    }

    synchronized void write(String name, ByteBuffer content) throws IOException {
        AtomicFile.write(disk, PREFIX + name, content.duplicate());
        AtomicFile.write(disk, name, content);
    }

    /** The manifest, or else its copy; empty if neither is intact. */
    Optional<Manifest> manifest() throws IOException {
        List<String> names = disk.list();
        ByteBuffer original = intact(names, Manifest.NAME);
        return Optional.ofNullable(
                        original != null ? original : intact(names, PREFIX + Manifest.NAME))
                .map(bytes -> Manifest.decode(bytes, disk.description() + "/" + Manifest.NAME));
    }

    /** Makes the files of each pair equal, if one of them is intact. */
    synchronized void restore() throws IOException {
        List<String> names = disk.list();
        Set<String> originals = new TreeSet<>();
        names.forEach(
                name ->
                        originals.add(
                                name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name));
        for (String name : originals) {
            if (name.equals(Manifest.NAME) || NoteFile.isName(name)) {
                restore(names, name);
            }
        }
    }

    /**
     * A note whose copy is there was written once, so its absence must not pass for a first start.
     */
    void checkOriginals() throws IOException {
        List<String> names = disk.list();
        for (String copy : names) {
            String name = copy.replace(PREFIX, "");
            if (NoteFile.isName(name) && !names.contains(name)) {
                throw new ConsensusError.Corrupt(
                                disk.description() + "/" + name,
                                0,
                                "it is missing, and its copy is damaged")
                        .asException();
            }
        }
    }

    private void restore(List<String> names, String name) throws IOException {
        ByteBuffer original = intact(names, name);
        ByteBuffer copy = intact(names, PREFIX + name);
        if (original == null && copy != null) {
            AtomicFile.write(disk, name, copy);
            repaired.accept(
                    disk.description()
                            + "/"
                            + name
                            + " was damaged or missing, and is restored from its copy");
        } else if (original != null && !original.equals(copy)) {
            try {
                AtomicFile.write(disk, PREFIX + name, original);
            } catch (DiskFullException e) {
                LOG.debug("there is no room for a copy of {}", name, e);
            }
        }
    }

    /** Both kinds of files end with a checksum of their other bytes. */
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
            RereadingDisk.readUnlessDamaged(file, 0, bytes);
            int end = bytes.clear().limit() - Integer.BYTES;
            CRC32C crc = new CRC32C();
            crc.update(bytes.duplicate().limit(end));
            return bytes.getInt(end) == (int) crc.getValue() ? bytes : null;
        }
    }
}
