package io.quorate.runtime.storage.file;

import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Bytes of a file cannot be read, as on a bad sector. */
public final class UnreadableException extends IOException {

    private static final long serialVersionUID = 1;

    public UnreadableException(IOException cause) {
        super("it cannot be read: " + cause.getMessage(), cause);
    }

    /** Like {@link DiskFile#read}, but returns 0 instead of throwing this exception. */
    public static int readUnlessDamaged(DiskFile file, long offset, ByteBuffer target) throws IOException {
        try {
            return file.read(offset, target);
        } catch (UnreadableException e) {
            return 0;
        }
    }
}
