package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.BufferLimit;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The items of one field of a message, in the {@link ReplySpool}, as protobuf encodes them. They are written first, and
 * then read. Thread-safe; no read succeeds after {@link #close}, when the blocks may belong to another client.
 */
public final class SpooledList {
    static final int READ_BYTES = 16 << 10;

    private final ReplySpool spool;
    private final BufferLimit.Share share;
    private final int field;
    private int[] blocks = new int[1];
    private int blockCount;
    private volatile long size;
    private volatile boolean isClosed;

    SpooledList(ReplySpool spool, BufferLimit.Share share, int field) {
        this.spool = spool;
        this.share = share;
        this.field = field;
    }

    /** The number of the field whose items these are. */
    public int field() {
        return field;
    }

    /** The size of the encoded items. */
    long size() {
        return size;
    }

    /** An item, which is a message or a {@link ByteString}, with its tag and its length. */
    static int encodedSize(int field, Object item) {
        return item instanceof MessageLite message
                ? CodedOutputStream.computeMessageSize(field, message)
                : CodedOutputStream.computeBytesSize(field, (ByteString) item);
    }

    /** Appends items, or throws an {@link EtcdException}. */
    void add(List<?> items) {
        CodedOutputStream out = CodedOutputStream.newInstance(new Appender(), ReplySpool.BLOCK_BYTES);
        try {
            for (Object item : items) {
                if (item instanceof MessageLite message) {
                    out.writeMessage(field, message);
                } else {
                    out.writeBytes(field, (ByteString) item);
                }
            }
            out.flush();
        } catch (IOException e) {
            throw Errors.cannotSpool(e);
        }
    }

    /** Appends a piece of what {@link #bytes} has read from another list. */
    public void addEncoded(Bytes piece) throws IOException {
        piece.writeTo(new Appender());
    }

    private final class Appender extends OutputStream {
        @Override
        public void write(int single) throws IOException {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; ) {
                done += append(bytes, offset + done, length - done);
            }
        }
    }

    private synchronized int append(byte[] bytes, int offset, int length) throws IOException {
        requireOpen();
        if (size == (long) blockCount * ReplySpool.BLOCK_BYTES) {
            if (!share.tryAdd(ReplySpool.BLOCK_BYTES)) {
                throw new IOException("they would exceed etcd.spool_bytes_max");
            }
            int block = spool.allocate();
            blocks = blockCount < blocks.length ? blocks : Arrays.copyOf(blocks, 2 * blockCount);
            blocks[blockCount++] = block;
        }
        long end = size;
        int count = spool.file().write(within(end, bytes, offset, length), positionOf(end));
        size = end + count;
        return count;
    }

    private synchronized int read(long from, byte[] bytes, int offset, int length) throws IOException {
        requireOpen();
        if (from == size) {
            return -1;
        }
        int wanted = (int) Math.min(length, size - from);
        return spool.file().read(within(from, bytes, offset, wanted), positionOf(from));
    }

    private void requireOpen() throws IOException {
        if (isClosed) {
            throw new IOException("its client has left or stalled");
        }
        share.markProgress();
    }

    /** As much of an array as fits into the block that has the byte {@code index} of this list. */
    private static ByteBuffer within(long index, byte[] bytes, int offset, int length) {
        int room = ReplySpool.BLOCK_BYTES - (int) (index % ReplySpool.BLOCK_BYTES);
        return ByteBuffer.wrap(bytes, offset, Math.min(length, room));
    }

    private long positionOf(long index) {
        long block = blocks[(int) (index / ReplySpool.BLOCK_BYTES)];
        return block * ReplySpool.BLOCK_BYTES + index % ReplySpool.BLOCK_BYTES;
    }

    /** Reads the encoded items. */
    public InputStream bytes() {
        return new InputStream() {
            private long position;

            @Override
            public int read() throws IOException {
                byte[] single = new byte[1];
                return read(single, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(single[0]);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = SpooledList.this.read(position, bytes, offset, length);
                position += Math.max(0, count);
                return count;
            }
        };
    }

    /** Reads the items one by one. */
    public Reader items() {
        return new Reader(CodedInputStream.newInstance(bytes(), READ_BYTES));
    }

    /** A position in a list. */
    public static final class Reader {
        private final CodedInputStream in;

        private Reader(CodedInputStream in) {
            this.in = in;
        }

        /** The next item without its tag and its length; empty at the end. */
        public Optional<ByteString> next() throws IOException {
            in.resetSizeCounter();
            return in.readTag() == 0 ? Optional.empty() : Optional.of(in.readBytes());
        }
    }

    /** Does not wait for a read or write that is under way. */
    void close() {
        isClosed = true;
        spool.thread().execute(this::freeBlocks);
    }

    private synchronized void freeBlocks() {
        share.add(-(long) blockCount * ReplySpool.BLOCK_BYTES);
        while (blockCount > 0) {
            spool.free(blocks[--blockCount]);
        }
    }
}
