package io.quorate.bench.frame;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Buffers {@link BenchFrame}s, so that several are sent in one write. Thread-safe. */
final class FrameWriter {

    private final OutputStream stream;
    private ByteBuffer buffer = ByteBuffer.allocate(BenchFrame.BUFFER_BYTES);

    FrameWriter(OutputStream stream) {
        this.stream = stream;
    }

    /** Adds a frame, which is sent by the next {@link #flush} at the latest. */
    synchronized void write(long request, byte kind, ByteBuffer content) throws IOException {
        int needed = BenchFrame.HEADER_BYTES + content.remaining();
        if (buffer.remaining() < needed) {
            flush();
        }
        if (buffer.remaining() < needed) {
            buffer = ByteBuffer.allocate(needed);
        }
        buffer.putInt(content.remaining()).putLong(request).put(kind).put(content);
    }

    synchronized void flush() throws IOException {
        if (buffer.position() > 0) {
            stream.write(buffer.array(), 0, buffer.position());
            buffer.clear();
        }
    }
}
