package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.Progress;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Hashes the bytes of one state. Used by one thread, except for {@link #cancel}. */
public final class StateHash {
    private static final int BUFFER_BYTES = 1 << 13;

    /** Writes a state. */
    public interface Source {
        void writeTo(OutputStream out) throws IOException;
    }

    private final boolean isCanonical;
    private final MessageDigest exact = sha256();

    /** How often each byte value occurs. */
    private final long[] counts = new long[1 << Byte.SIZE];

    private long size;
    private volatile boolean isCancelled;

    /** @param isCanonical whether equal states write equal bytes */
    public StateHash(boolean isCanonical) {
        this.isCanonical = isCanonical;
    }

    public Fingerprint of(Source state) throws IOException {
        OutputStream out = new BufferedOutputStream(new Sink(), BUFFER_BYTES);
        state.writeTo(Progress.counted(out));
        out.flush();
        Bytes ofBytes = Bytes.wrap(exact.digest());
        return new Fingerprint(isCanonical, isCanonical ? ofBytes : ofCounts(), ofBytes);
    }

    private Bytes ofCounts() {
        ByteBuffer encoded = ByteBuffer.allocate(counts.length * Long.BYTES);
        encoded.asLongBuffer().put(counts);
        return Bytes.wrap(sha256().digest(encoded.array()));
    }

    /** The number of bytes hashed so far. */
    long size() {
        return size;
    }

    /** Makes the state's next write fail. */
    void cancel() {
        isCancelled = true;
    }

    boolean isCancelled() {
        return isCancelled;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    private final class Sink extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (isCancelled) {
                throw new IOException("the digest is cancelled");
            }
            exact.update(bytes, offset, length);
            size += length;
            if (!isCanonical) {
                for (int i = offset; i < offset + length; i++) {
                    counts[Byte.toUnsignedInt(bytes[i])]++;
                }
            }
        }
    }
}
