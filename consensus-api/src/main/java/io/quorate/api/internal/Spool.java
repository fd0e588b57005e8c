package io.quorate.api.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Bytes of any length, which are first written and then read. Full blocks go to a file in the {@link SpoolFolder}.
 * Those that the disk refuses stay in the heap, and may take half of what is free there. Used by one thread at a time.
 * Internal.
 *
 * @hidden
 */
public final class Spool extends OutputStream {

    /** Less than what garbage collectors treat as a huge object. */
    static final int BLOCK_BYTES = 1 << 18;

    /** @param bytes null if they are in the file */
    private record Block(@Nullable ByteBuffer bytes, long checksum) {}

    private final SpoolFolder folder = SpoolFolder.current();
    private final LongSupplier freeHeapBytes;
    private final List<Block> blocks = new ArrayList<>();
    private byte[] tail = new byte[0];
    private int tailBytes;
    private long heapBytes;
    private @Nullable FileChannel file;

    /** Creates an empty spool in this thread's folder. */
    public Spool() {
        this(Spool::freeHeapBytes);
    }

    Spool(LongSupplier freeHeapBytes) {
        this.freeHeapBytes = freeHeapBytes;
    }

    private static long freeHeapBytes() {
        Runtime jvm = Runtime.getRuntime();
        return jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory();
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (tailBytes == BLOCK_BYTES) {
                blocks.add(storeTail());
                tailBytes = 0;
            }
            int count = Math.min(length - done, BLOCK_BYTES - tailBytes);
            if (tailBytes + count > tail.length) {
                tail = Arrays.copyOf(tail, Math.min(BLOCK_BYTES, 2 * (tailBytes + count)));
            }
            System.arraycopy(bytes, offset + done, tail, tailBytes, count);
            tailBytes += count;
            done += count;
        }
    }

    private Block storeTail() throws IOException {
        try {
            if (folder.exists()) {
                writeTail();
                return new Block(null, checksumOf(tail));
            }
        } catch (IOException refused) {
            if (heapBytes >= freeHeapBytes.getAsLong()) {
                throw refused;
            }
        }
        heapBytes += BLOCK_BYTES;
        return new Block(ByteBuffer.wrap(tail.clone()), 0);
    }

    private void writeTail() throws IOException {
        folder.requireSpare(BLOCK_BYTES);
        if (file == null) {
            file = folder.newFile();
        }
        Channels.newOutputStream(file.position(offsetOf(blocks.size()))).write(tail);
    }

    private static long offsetOf(int block) {
        return (long) block * BLOCK_BYTES;
    }

    private static long checksumOf(byte[] block) {
        CRC32C crc = new CRC32C();
        crc.update(block);
        return crc.getValue();
    }

    /** Reads the bytes from their start. The stream is valid until the spool is closed. */
    public InputStream open() {
        return open(size());
    }

    /** As {@link #open()}, for the first {@code length} bytes. */
    public InputStream open(long length) {
        return new Content(length);
    }

    /** The number of bytes written. */
    public long size() {
        return offsetOf(blocks.size()) + tailBytes;
    }

    /** Deletes the file. */
    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            // Nobody needs its content any more.
        }
    }

    /**
     * Applications may rely on what a stream over an array does: reads are never short, {@link #available} is exact up
     * to 2 GiB, a mark has no limit, and closing has no effect.
     */
    private final class Content extends InputStream {
        private final long size;
        private final byte[] buffer = new byte[blocks.isEmpty() ? 0 : BLOCK_BYTES];
        private int buffered = -1;
        private long position;
        private long mark;

        Content(long size) {
            this.size = size;
        }

        @Override
        public int read() throws IOException {
            return position == size ? -1 : block()[(int) (position++ % BLOCK_BYTES)] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, target.length);
            if (position == size) {
                return -1;
            }
            int total = Math.min(length, available());
            for (int done = 0; done < total; ) {
                int from = (int) (position % BLOCK_BYTES);
                int count = Math.min(total - done, BLOCK_BYTES - from);
                System.arraycopy(block(), from, target, offset + done, count);
                position += count;
                done += count;
            }
            return total;
        }

        private byte[] block() throws IOException {
            int index = (int) (position / BLOCK_BYTES);
            if (index == blocks.size()) {
                return tail;
            }
            if (index != buffered) {
                buffered = -1;
                fill(index);
                buffered = index;
            }
            return buffer;
        }

        private void fill(int index) throws IOException {
            Block block = blocks.get(index);
            if (block.bytes != null) {
                block.bytes.get(0, buffer);
                return;
            }
            Channels.newInputStream(Objects.requireNonNull(file).position(offsetOf(index)))
                    .readNBytes(buffer, 0, BLOCK_BYTES);
            if (checksumOf(buffer) != block.checksum) {
                throw new IOException("the temporary copy of the state is damaged");
            }
        }

        @Override
        public long skip(long count) {
            long skipped = Math.clamp(count, 0, size - position);
            position += skipped;
            return skipped;
        }

        @Override
        public int available() {
            return (int) Math.min(Integer.MAX_VALUE, size - position);
        }

        @Override
        public boolean markSupported() {
            return true;
        }

        @Override
        public void mark(int limit) {
            mark = position;
        }

        @Override
        public void reset() {
            position = mark;
        }
    }
}
