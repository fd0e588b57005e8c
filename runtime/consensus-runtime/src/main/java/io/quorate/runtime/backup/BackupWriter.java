package io.quorate.runtime.backup;

import io.quorate.runtime.storage.SpareSpace;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Internal: writes a file in the {@link BackupFormat}. */
public final class BackupWriter {

    /** Where a backup is written: a {@link StagedFile}, or a pipe. */
    public interface Target {
        /** The content, unbuffered. The caller must not close it. */
        OutputStream out();

        /** Called when the content is complete. */
        void publish() throws IOException;
    }

    private final Target file;
    private final BackupInfo info;
    private final DigestOutputStream hashed;
    private final CRC32C crc = new CRC32C();
    private long written;

    /** Writes the header. */
    public BackupWriter(Target file, BackupInfo info) throws IOException {
        this.file = file;
        this.info = info;
        this.hashed = new DigestOutputStream(file.out(), BackupFormat.newHash());
        byte[] header = info.encode();
        ByteBuffer prologue = ByteBuffer.allocate(BackupFormat.PROLOGUE_BYTES + header.length);
        prologue.putLong(BackupFormat.MAGIC).putInt(BackupFormat.VERSION).putInt(header.length);
        hashed.write(prologue.put(header).array());
    }

    /** Writes and publishes the backup of a state. Meanwhile, its folder holds a second copy. */
    public static BackupInfo save(BackupOrigin origin, String engine, BackupSource.Content state, StagedFile file)
            throws IOException {
        try (BackupSource source = BackupSource.copy(origin, engine, state, SpareSpace.in(file.folder()))) {
            return save(source, file);
        }
    }

    /** Writes and publishes a whole backup. */
    public static BackupInfo save(BackupSource source, Target file) throws IOException {
        BackupWriter writer = new BackupWriter(file, source.info());
        source.state().writeTo(new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                writer.write(new byte[] {(byte) one});
            }

            @Override
            public void write(byte[] chunk, int offset, int length) throws IOException {
                writer.write(Arrays.copyOfRange(chunk, offset, offset + length));
            }
        });
        return writer.finish(source.crc32c());
    }

    /** Writes the next bytes of the state, and returns how many it has so far. */
    public long write(byte[] chunk) throws IOException {
        crc.update(chunk);
        hashed.write(chunk);
        written += chunk.length;
        return written;
    }

    public BackupInfo info() {
        return info;
    }

    /**
     * Publishes the file.
     *
     * @param crc32c the checksum of the state at its source
     * @throws IOException if the state is incomplete or damaged, or cannot be stored
     */
    public BackupInfo finish(int crc32c) throws IOException {
        if (written != info.size() || (int) crc.getValue() != crc32c) {
            throw new IOException("the state was damaged in transit");
        }
        file.out().write(hashed.getMessageDigest().digest());
        file.publish();
        return info;
    }
}
