package io.quorate.runtime.backup;

import io.quorate.api.StateSnapshot;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Internal: a backup that is ready to be sent or saved.
 *
 * @param crc32c the checksum of the state
 * @param bytes the state
 */
public record BackupSource(BackupInfo info, int crc32c, InputStream bytes)
        implements AutoCloseable {

    /** Writes a state, and returns its position. */
    public interface Content {
        long writeTo(OutputStream out) throws IOException;

        static Content of(StateSnapshot state) {
            return out -> {
                state.writeTo(out);
                return state.position();
            };
        }
    }

    /**
     * Copies a state into a temporary file, because a backup's header needs its size. Fails if the
     * file would exceed the disk space that {@code space} allows.
     */
    static BackupSource copy(BackupOrigin origin, String engine, Content state, SpareSpace space)
            throws IOException {
        Path path = space.folder().resolve("backup-" + UUID.randomUUID() + ".part");
        StagedFile.createPrivate(path);
        FileChannel file =
                FileChannel.open(
                        path,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
        try {
            CRC32C crc = new CRC32C();
            OutputStream out =
                    new BufferedOutputStream(
                            new CheckedOutputStream(
                                    space.limit(Channels.newOutputStream(file)), crc));
            long position = state.writeTo(out);
            out.flush();
            return new BackupSource(
                    BackupInfo.of(origin, engine, position, file.size()),
                    (int) crc.getValue(),
                    Channels.newInputStream(file.position(0)));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Opens a state that is in a file already. */
    public static BackupSource ofFile(BackupOrigin origin, String engine, long position, Path file)
            throws IOException {
        CRC32C crc = new CRC32C();
        long size = Files.copy(file, new CheckedOutputStream(OutputStream.nullOutputStream(), crc));
        return new BackupSource(
                BackupInfo.of(origin, engine, position, size),
                (int) crc.getValue(),
                Files.newInputStream(file));
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
