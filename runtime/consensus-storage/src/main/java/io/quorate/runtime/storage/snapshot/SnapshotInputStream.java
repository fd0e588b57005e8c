package io.quorate.runtime.storage.snapshot;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/**
 * Reads the state in a snapshot file. If the checksum is wrong, reading throws instead of reporting the end of the
 * stream.
 */
final class SnapshotInputStream extends InputStream {

    private static final int CHUNK_BYTES = 64 << 10;

    private final HeldSnapshot snapshot;
    private Bytes chunk = Bytes.EMPTY;
    private int taken;
    private long read;
    private boolean closed;

    /** Creates a stream that closes {@code snapshot} in {@link #close}. */
    SnapshotInputStream(HeldSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    @Override
    public int read() throws IOException {
        return fill() ? chunk.get(taken++) & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, chunk.size() - taken);
        chunk.slice(taken, taken + count).copyTo(target, offset);
        taken += count;
        return count;
    }

    private boolean fill() throws IOException {
        if (closed) {
            throw new IOException("the stream is closed");
        }
        if (taken < chunk.size()) {
            return true;
        }
        chunk = snapshot.read(read, CHUNK_BYTES);
        taken = 0;
        read += chunk.size();
        return !chunk.isEmpty();
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            snapshot.close();
        }
    }
}
