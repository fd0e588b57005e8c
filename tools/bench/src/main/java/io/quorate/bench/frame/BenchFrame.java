package io.quorate.bench.frame;

import java.io.Flushable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * The wire format between a {@link FrameClient} and a {@link FrameServer}. A frame consists of the length of its
 * content, a request number that the response repeats, a kind, and the content.
 */
final class BenchFrame {

    static final int HEADER_BYTES = Integer.BYTES + Long.BYTES + 1;
    static final int BUFFER_BYTES = 64 << 10;
    static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private static final int CONTENT_BYTES_MAX = 2 << 20;

    private BenchFrame() {}

    /** Receives frames. The content is valid only during the call. */
    interface Receiver {
        void receive(long request, byte kind, ByteBuffer content);
    }

    /**
     * Reads frames until the stream ends.
     *
     * @param beforeRead flushed before each read, which may block
     * @throws IOException also if a frame's length is invalid
     */
    static void readAll(InputStream stream, Receiver receiver, Flushable beforeRead) throws IOException {
        ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES);
        int count = 0;
        while (count >= 0) {
            in.position(in.position() + count).flip();
            while (in.remaining() >= nextFrameBytes(in)) {
                int length = in.getInt();
                long request = in.getLong();
                byte kind = in.get();
                receiver.receive(request, kind, in.slice(in.position(), length));
                in.position(in.position() + length);
            }
            int needed = nextFrameBytes(in);
            in = needed <= in.capacity()
                    ? in.compact()
                    : ByteBuffer.allocate(needed).put(in);
            beforeRead.flush();
            count = stream.read(in.array(), in.position(), in.remaining());
        }
    }

    /** The size of the next frame, or that of a header if the header is still incomplete. */
    private static int nextFrameBytes(ByteBuffer in) throws IOException {
        int length = in.remaining() < HEADER_BYTES ? 0 : in.getInt(in.position());
        if (length < 0 || length > CONTENT_BYTES_MAX) {
            throw new IOException("a frame of " + length + " bytes");
        }
        return HEADER_BYTES + length;
    }
}
