package io.quorate.kv.thrift;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import org.apache.thrift.transport.TMemoryBuffer;
import org.jspecify.annotations.Nullable;

/** Writes length-prefixed frames. Small frames share a buffer, and all frames share one flush. */
final class FrameBatch {

    /** The largest frame that is copied into the shared buffer. */
    static final int SMALL_BYTES = 8 << 10;

    private static final int BUFFER_BYTES_MAX = 32 << 10;
    private static final int LENGTH_BYTES = 4;

    private final Channel channel;
    private @Nullable ByteBuf gathered;
    private @Nullable ChannelFuture lastWrite;

    FrameBatch(Channel channel) {
        this.channel = channel;
    }

    void add(TMemoryBuffer frame) {
        if (frame.length() > SMALL_BYTES) {
            writeGathered();
            channel.write(Unpooled.buffer(LENGTH_BYTES).writeInt(frame.length()));
            lastWrite = channel.write(Unpooled.wrappedBuffer(frame.getArray(), 0, frame.length()));
            return;
        }
        int bytes = LENGTH_BYTES + frame.length();
        if (gathered != null && gathered.maxWritableBytes() < bytes) {
            writeGathered();
        }
        if (gathered == null) {
            // Start with a small buffer and let it grow: the channel's backpressure counts only
            // written bytes, so it would not limit unused buffer capacity.
            gathered = channel.alloc().ioBuffer(bytes, BUFFER_BYTES_MAX);
        }
        gathered.writeInt(frame.length()).writeBytes(frame.getArray(), 0, frame.length());
    }

    private void writeGathered() {
        if (gathered != null) {
            lastWrite = channel.write(gathered);
            gathered = null;
        }
    }

    void flush() {
        writeGathered();
        channel.flush();
    }

    /** Runs an action once all frames have left the process, or failed. Call it after the flush. */
    void whenWritten(Runnable action) {
        if (lastWrite == null) {
            action.run();
        } else {
            lastWrite.addListener(written -> action.run());
        }
    }
}
