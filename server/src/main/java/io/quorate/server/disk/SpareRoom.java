package io.quorate.server.disk;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** The room in a folder for a file that the node can do without: what log and store do not need. */
public final class SpareRoom {

    /** Others write too, so the disk is asked again after so many bytes. */
    private static final long STEP_BYTES = 1L << 20;

    private final Path folder;
    private final LongSupplier bytes;

    /**
     * @param bytes tells how many bytes can be spared now
     */
    public SpareRoom(Path folder, LongSupplier bytes) {
        this.folder = folder;
        this.bytes = bytes;
    }

    /** The room that the folder's file system reports; unlimited if it reports no size. */
    public static SpareRoom in(Path folder) {
        long size = folder.toFile().getTotalSpace();
        long kept = 2 * Reserve.wantedBytes(size);
        return new SpareRoom(
                folder, () -> size == 0 ? Long.MAX_VALUE : FileVolume.usable(folder) - kept);
    }

    public Path folder() {
        return folder;
    }

    /** A stream to a file in the folder that fails before it takes more than can be spared. */
    public OutputStream limit(OutputStream file) {
        return new FilterOutputStream(file) {
            private long allowed;

            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] piece, int offset, int length) throws IOException {
                if (length > allowed) {
                    allowed = Math.min(bytes.getAsLong(), length + STEP_BYTES);
                }
                if (length > allowed) {
                    throw new IOException(
                            folder + " has no room to spare: free some, or ask another node");
                }
                allowed -= length;
                out.write(piece, offset, length);
            }
        };
    }
}
