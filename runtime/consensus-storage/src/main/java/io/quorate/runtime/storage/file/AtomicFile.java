package io.quorate.runtime.storage.file;

import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Replaces small files atomically: after a crash, a file has either its old or its new content. */
public final class AtomicFile {

    public static final String TEMPORARY_SUFFIX = ".tmp";

    private AtomicFile() {}

    /**
     * Creates or replaces a file. Durable on return.
     *
     * @throws DiskFullException if the disk is full; the file is then unchanged
     */
    public static void write(Disk disk, String name, ByteBuffer content) throws IOException {
        String temporary = name + TEMPORARY_SUFFIX;
        create(disk, temporary, file -> {
            file.write(0, content);
            Invariant.check(!content.hasRemaining(), "the disk left out %d bytes of a small file", content.remaining());
        });
        disk.rename(temporary, name);
        disk.sync();
    }

    /** Writes the content of a file. */
    public interface Content {
        void writeTo(DiskFile file) throws IOException;
    }

    /**
     * Creates a temporary file. On return its content is durable, but its directory entry is not.
     *
     * @throws DiskFullException if the disk is full; the file is then removed, since a later sync would not make the
     *     lost bytes durable
     */
    public static void create(Disk disk, String temporary, Content content) throws IOException {
        try (DiskFile file = disk.open(temporary, true)) {
            file.setSize(0);
            content.writeTo(file);
            file.sync();
        } catch (DiskFullException e) {
            disk.remove(temporary);
            throw e;
        }
    }
}
