package io.quorate.runtime.storage;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * Internal: the disk space that a temporary file may take in a folder: what is left after the needs of the log and the
 * state.
 *
 * @hidden
 */
public final class SpareSpace {

    /** How many bytes may be written before the free space is checked again, since other writers share the disk. */
    private static final long STEP_BYTES = 1L << 20;

    /**
     * A write would take more than the spare space. Internal.
     *
     * @hidden
     * @serial exclude
     */
    public static final class ExhaustedException extends IOException {
        private static final long serialVersionUID = 1L;

        ExhaustedException(Path folder) {
            super(folder + " has no space to spare: free some, or use another node");
        }
    }

    private final Path folder;
    private final LongSupplier bytes;

    /** @param bytes returns the number of bytes that can be spared now */
    public SpareSpace(Path folder, LongSupplier bytes) {
        this.folder = folder;
        this.bytes = bytes;
    }

    /** The spare space on the folder's file system. */
    public static SpareSpace in(Path folder) {
        return new SpareSpace(folder, () -> FreeSpace.spareBytes(folder));
    }

    public Path folder() {
        return folder;
    }

    /**
     * Wraps the output stream of a file in the folder, so that a write fails if it would take more than the spare
     * space.
     */
    public OutputStream limit(OutputStream file) {
        return new FilterOutputStream(file) {
            private long allowed;

            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] chunk, int offset, int length) throws IOException {
                if (length > allowed) {
                    allowed = Math.min(bytes.getAsLong(), length + STEP_BYTES);
                }
                if (length > allowed) {
                    throw new ExhaustedException(folder);
                }
                allowed -= length;
                out.write(chunk, offset, length);
            }
        };
    }
}
