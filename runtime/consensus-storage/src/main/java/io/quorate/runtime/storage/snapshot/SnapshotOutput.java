package io.quorate.runtime.storage.snapshot;

import io.quorate.api.Progress;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.file.IncrementalSync;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/** Writes the state of a snapshot to its file, and computes its checksum. */
final class SnapshotOutput extends OutputStream {

    private static final int BUFFER_MIN = 1 << 12;
    private static final int BUFFER_MAX = 1 << 16;

    /** Hears of the bytes that reach the file, and may sync it. */
    interface WriteListener {
        void written(long bytes) throws IOException;
    }

    private final FileSnapshotStore store;
    private final DiskFile file;
    private final long stateOffset;
    private final CRC32C crc;
    private ByteBuffer buffer = ByteBuffer.allocate(BUFFER_MIN);
    private long written;
    private WriteListener sync = bytes -> {};
    private boolean ended;

    /**
     * Creates a stream that appends after {@code size} bytes of state.
     *
     * @param store checks the free space before each write
     * @param crc the checksum of the existing bytes
     */
    SnapshotOutput(FileSnapshotStore store, DiskFile file, long stateOffset, long size, CRC32C crc) {
        this.store = store;
        this.file = file;
        this.stateOffset = stateOffset;
        this.written = size;
        this.crc = crc;
    }

    /**
     * Creates a stream that starts at {@code stateOffset}, and syncs the file periodically. The caller performs the
     * final sync.
     */
    static SnapshotOutput synced(FileSnapshotStore store, DiskFile file, long stateOffset) {
        return synced(store, file, stateOffset, new IncrementalSync(file)::written);
    }

    /** The same, with another way to sync. */
    static SnapshotOutput synced(FileSnapshotStore store, DiskFile file, long stateOffset, WriteListener sync) {
        SnapshotOutput out = new SnapshotOutput(store, file, stateOffset, 0, new CRC32C());
        out.sync = sync;
        return out;
    }

    /** The number of bytes written to this stream, including buffered ones. */
    long size() {
        return written + buffer.position();
    }

    /** The checksum of the flushed bytes. */
    int checksum() {
        return (int) crc.getValue();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, source.length);
        int from = offset;
        int end = offset + length;
        if (length > buffer.remaining()) {
            growBuffer(length);
        }
        while (from < end) {
            if (!buffer.hasRemaining()) {
                flush();
            }
            int count = Math.min(end - from, buffer.remaining());
            buffer.put(source, from, count);
            from += count;
        }
    }

    /**
     * Copies {@code in} until it ends or this stream holds {@code sizeMax} bytes, and then flushes.
     *
     * @param isCancelled polled before each read; true makes this method throw
     */
    void copyFrom(InputStream in, long sizeMax, BooleanSupplier isCancelled) throws IOException {
        byte[] chunk = new byte[BUFFER_MAX];
        while (size() < sizeMax) {
            if (isCancelled.getAsBoolean()) {
                throw new IOException("the snapshot was cancelled");
            }
            int read = in.read(chunk, 0, (int) Math.min(chunk.length, sizeMax - size()));
            if (read < 0) {
                break;
            }
            write(chunk, 0, read);
            Progress.add(read);
        }
        flush();
    }

    /** Grows the buffer on demand, so that small states use little memory and large ones get large writes. */
    private void growBuffer(int length) {
        long wanted = Math.max(2L * buffer.capacity(), (long) buffer.position() + length);
        if (buffer.capacity() < BUFFER_MAX) {
            ByteBuffer larger = ByteBuffer.allocate((int) Math.min(wanted, BUFFER_MAX));
            buffer = larger.put(buffer.flip());
        }
    }

    /** Writes the buffer to the file. After a failure, every later flush fails, too. */
    @Override
    public void flush() throws IOException {
        if (ended) {
            throw new IOException("the snapshot was published, aborted or could not be written");
        }
        if (buffer.position() == 0) {
            return;
        }
        ended = true;
        buffer.flip();
        crc.update(buffer.duplicate());
        int length = buffer.remaining();
        store.room().require(length);
        file.write(stateOffset + written, buffer);
        Invariant.check(!buffer.hasRemaining(), "the disk left out %d bytes of a snapshot's state", buffer.remaining());
        written += length;
        sync.written(length);
        buffer.clear();
        ended = false;
    }

    /** Makes every later flush fail. */
    void end() {
        ended = true;
    }

    boolean isEnded() {
        return ended;
    }

    /** Flushes the stream. The file stays open, because the creator of this stream owns it. */
    @Override
    public void close() throws IOException {
        if (!ended) {
            flush();
        }
    }
}
