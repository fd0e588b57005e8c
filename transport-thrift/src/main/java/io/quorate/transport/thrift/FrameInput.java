package io.quorate.transport.thrift;

import io.quorate.transport.net.NetSettings;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.DataFormatException;

/** Reads length-prefixed frames from a stream. Not thread-safe. */
final class FrameInput {

    private final DataInputStream in;

    FrameInput(InputStream in) {
        this.in = new DataInputStream(new BufferedInputStream(in));
    }

    /** Waits for the next four bytes, and leaves them unread. */
    int peek() throws IOException {
        in.mark(Integer.BYTES);
        int bytes = in.readInt();
        in.reset();
        return bytes;
    }

    /**
     * Waits for the next frame.
     *
     * @param bytesMax the size limit for the frame
     * @throws DataFormatException if the frame announces a size outside 1 to {@code bytesMax}
     * @throws EOFException if the connection ended
     */
    byte[] next(int bytesMax) throws IOException, DataFormatException {
        int size = in.readInt();
        if (size < 1 || size > bytesMax) {
            throw new DataFormatException(
                    "a frame of " + Integer.toUnsignedString(size) + " bytes, where 1 to " + bytesMax + " are allowed");
        }
        if (size > NetSettings.BATCH_BYTES_MAX) {
            return asItArrives(size);
        }
        byte[] frame = new byte[size];
        in.readFully(frame);
        return frame;
    }

    /** Reads a large frame, without taking memory for bytes that were only announced. */
    private byte[] asItArrives(int size) throws IOException {
        byte[] frame = in.readNBytes(size);
        if (frame.length < size) {
            throw new EOFException();
        }
        return frame;
    }
}
