package io.quorate.runtime.backup;

import io.quorate.api.Progress;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.runtime.storage.SpareSpace;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Internal: a backup that is ready to be sent or saved.
 *
 * @param crc32c the checksum of the state
 * @param state writes the state: once, unless it is a {@link #copy}
 * @param resource is closed with this
 */
public record BackupSource(BackupInfo info, int crc32c, Content state, Closeable resource) implements AutoCloseable {

    private static final int CHUNK_BYTES = 1 << 16;

    /** Writes a state, and returns its position. */
    public interface Content {
        long writeTo(OutputStream out) throws IOException;

        static Content of(StateSnapshot state) {
            return out -> {
                state.writeTo(Progress.counted(out));
                return state.position();
            };
        }
    }

    /**
     * Copies a state into a temporary file, because a backup's header needs its size. Fails if the file would exceed
     * the disk space that {@code space} allows.
     */
    static BackupSource copy(BackupOrigin origin, String engine, Content state, SpareSpace space) throws IOException {
        Path path = space.folder().resolve("backup-" + UUID.randomUUID() + ".part");
        PrivateFiles.createFile(path);
        FileChannel file = FileChannel.open(
                path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        try {
            CRC32C crc = new CRC32C();
            OutputStream out =
                    new BufferedOutputStream(new CheckedOutputStream(space.limit(Channels.newOutputStream(file)), crc));
            long position = state.writeTo(out);
            out.flush();
            return new BackupSource(
                    BackupInfo.of(origin, engine, position, file.size()),
                    (int) crc.getValue(),
                    target -> {
                        read(file, Progress.counted(target));
                        return position;
                    },
                    file);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Reads at explicit offsets, so that several threads can do so at once. */
    private static void read(FileChannel file, OutputStream out) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        for (long offset = 0; file.read(chunk.clear(), offset) >= 0; offset += chunk.position()) {
            out.write(chunk.array(), 0, chunk.position());
        }
    }

    /**
     * As {@link #copy}, without disk space: the state is read once for its size, and again when it is written. The
     * result takes over closing it.
     */
    static BackupSource measure(BackupOrigin origin, String engine, StateSnapshot state) throws IOException {
        CRC32C crc = new CRC32C();
        AtomicLong size = new AtomicLong();
        OutputStream measuring = new BufferedOutputStream(new OutputStream() {
            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] chunk, int offset, int length) {
                crc.update(chunk, offset, length);
                size.addAndGet(length);
            }
        });
        try {
            state.writeTo(Progress.counted(measuring));
            measuring.flush();
        } catch (IOException | RuntimeException e) {
            state.close();
            throw e;
        }
        return new BackupSource(
                BackupInfo.of(origin, engine, state.position(), size.get()),
                (int) crc.getValue(),
                Content.of(state),
                state::close);
    }

    /** Opens a state that is in a file already. */
    public static BackupSource ofFile(BackupOrigin origin, String engine, long position, Path file) throws IOException {
        CRC32C crc = new CRC32C();
        long size = Files.copy(file, new CheckedOutputStream(OutputStream.nullOutputStream(), crc));
        InputStream bytes = Files.newInputStream(file);
        return new BackupSource(
                BackupInfo.of(origin, engine, position, size),
                (int) crc.getValue(),
                out -> {
                    bytes.transferTo(out);
                    return position;
                },
                bytes);
    }

    /** This backup with the IDs of the saved history. The result takes over closing it. */
    public BackupSource withHistory(List<String> ids) {
        return new BackupSource(info.withHistory(ids), crc32c, state, resource);
    }

    @Override
    public void close() throws IOException {
        resource.close();
    }
}
