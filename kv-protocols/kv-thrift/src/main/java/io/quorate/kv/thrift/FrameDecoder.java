package io.quorate.kv.thrift;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.quorate.support.Burst;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Splits a connection's bytes into frames, each prefixed by its length as a big-endian 32-bit integer. An invalid
 * length is refused before anything else is read, and memory is allocated only for bytes that have arrived.
 *
 * <p>If a frame exceeds the limit or the free memory but can be skipped, only its beginning is passed on, as a
 * {@link LargeFrame}.
 */
final class FrameDecoder extends ByteToMessageDecoder {

    private static final int HEADER_BYTES = 4;

    /** The beginning of a frame that is skipped, because it is too large or there is no memory for it. */
    static final class LargeFrame {

        /** The first bytes, which are enough to identify the call. */
        final byte[] head;

        final int length;
        final int lengthMax;

        private LargeFrame(byte[] head, int length, int lengthMax) {
            this.head = head;
            this.length = length;
            this.lengthMax = lengthMax;
        }
    }

    /** Counts the bytes of incomplete frames. */
    interface Memory {
        /**
         * Counts bytes, or releases them if the number is negative. Returns false, and counts nothing, if they do not
         * fit.
         */
        boolean tryAdd(long bytes);
    }

    private static final int HEAD_BYTES = 128;

    /**
     * How long the first bytes of an oversized frame may take to arrive. If they take longer, the input was probably
     * not Thrift.
     */
    private static final long HEAD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final int bytesMax;
    private final int skippedBytesMax;

    private final long frameTimeoutNanos;

    private final Memory memory;
    private long ownPartialBytes;
    private @Nullable Future<?> deadline;

    /** The bytes of an oversized frame that remain to be skipped. */
    private int skipped;

    /** Creates a decoder that treats every oversized frame as an error. */
    FrameDecoder(int bytesMax, Memory memory, long frameTimeoutNanos) {
        this(bytesMax, 0, memory, frameTimeoutNanos);
    }

    /**
     * Creates a decoder.
     *
     * @param bytesMax the largest frame
     * @param skippedBytesMax the largest oversized frame that is skipped; a larger one closes the connection
     * @param memory accounts for the buffered bytes of an incomplete frame, and may refuse more
     * @param frameTimeoutNanos how long a frame may take to arrive
     */
    FrameDecoder(int bytesMax, int skippedBytesMax, Memory memory, long frameTimeoutNanos) {
        this.bytesMax = bytesMax;
        this.skippedBytesMax = skippedBytesMax;
        this.memory = memory;
        this.frameTimeoutNanos = frameTimeoutNanos;
    }

    /** Handles the frames of one read as a {@link Burst}, so that their writes are proposed together. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        Burst.run(() -> read(context, bytes));
    }

    private void read(ChannelHandlerContext context, Object bytes) {
        try {
            super.channelRead(context, bytes);
        } catch (Exception e) {
            context.fireExceptionCaught(e);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (skipped > 0) {
            skip(in);
            return;
        }
        if (in.readableBytes() >= HEADER_BYTES) {
            int length = in.getInt(in.readerIndex());
            if (length > bytesMax && length <= skippedBytesMax) {
                takeHead(context, in, length, out);
                return;
            }
            if (length < 1 || length > bytesMax) {
                throw new DecoderException("a frame of "
                        + Integer.toUnsignedString(length)
                        + " bytes, where 1 to "
                        + bytesMax
                        + " are taken");
            }
            if (in.readableBytes() - HEADER_BYTES >= length) {
                byte[] frame = new byte[length];
                in.skipBytes(HEADER_BYTES);
                in.readBytes(frame);
                out.add(frame);
                releasePartial();
                return;
            }
        }
        countPartial(context, in, out);
    }

    private void takeHead(ChannelHandlerContext context, ByteBuf in, int length, List<Object> out) {
        int size = Math.min(HEAD_BYTES, length);
        if (in.readableBytes() - HEADER_BYTES < size) {
            closeAfter(context, HEAD_NANOS);
            return;
        }
        byte[] head = new byte[size];
        in.skipBytes(HEADER_BYTES);
        in.readBytes(head);
        out.add(new LargeFrame(head, length, bytesMax));
        releasePartial();
        skipped = length - size;
        closeAfter(context, frameTimeoutNanos);
        skip(in);
    }

    private void skip(ByteBuf in) {
        int here = Math.min(skipped, in.readableBytes());
        in.skipBytes(here);
        skipped -= here;
        if (skipped == 0) {
            releasePartial();
        }
    }

    private void closeAfter(ChannelHandlerContext context, long nanos) {
        if (deadline == null) {
            deadline = context.executor().schedule(() -> context.close(), nanos, TimeUnit.NANOSECONDS);
        }
    }

    private void countPartial(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        int bytes = in.readableBytes();
        if (!memory.tryAdd(bytes - ownPartialBytes)) {
            if (bytes < HEADER_BYTES + HEAD_BYTES) {
                // Too few bytes have arrived to identify the call in an error reply. They take
                // hardly any memory, so wait for more.
                closeAfter(context, frameTimeoutNanos);
                return;
            }
            takeHead(context, in, in.getInt(in.readerIndex()), out);
            return;
        }
        ownPartialBytes = bytes;
        if (bytes > 0) {
            closeAfter(context, frameTimeoutNanos);
        }
    }

    private void releasePartial() {
        memory.tryAdd(-ownPartialBytes);
        ownPartialBytes = 0;
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        releasePartial();
    }
}
