package io.quorate.runtime.backup;

import io.quorate.api.Bytes;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.function.LongConsumer;

/** Internal: a backup file whose header and checksum have been verified. */
public final class BackupFile {

    static final int CHUNK_BYTES = 1 << 16;

    private record Header(BackupInfo info, long stateOffset) {}

    private final Path file;
    private final Header header;
    private final Bytes hash;

    private BackupFile(Path file, Header header, Bytes hash) {
        this.file = file;
        this.header = header;
        this.hash = hash;
    }

    /**
     * Reads and verifies the entire file.
     *
     * @param progress receives the number of bytes read so far
     * @throws IOException that names the file, if it is not a complete, undamaged backup
     */
    public static BackupFile open(Path file, LongConsumer progress) throws IOException {
        Header header = readHeader(file);
        try (InputStream in = Files.newInputStream(file)) {
            DigestOutputStream hashed = new DigestOutputStream(OutputStream.nullOutputStream(), BackupFormat.newHash());
            new Prefix(in, header.stateOffset + header.info.size(), progress).transferTo(hashed);
            Bytes hash = Bytes.wrap(hashed.getMessageDigest().digest());
            if (!hash.equals(Bytes.wrap(in.readAllBytes()))) {
                throw damaged(file, "its checksum");
            }
            return new BackupFile(file, header, hash);
        }
    }

    /** Reads only the header, without verifying it. */
    public static BackupInfo infoOf(Path file) throws IOException {
        return readHeader(file).info;
    }

    private static Header readHeader(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a folder, and not a backup");
        }
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            if (in.readLong() != BackupFormat.MAGIC) {
                throw new IOException(file + " is not a backup");
            }
            int version = in.readInt();
            if (version == BackupFormat.BUNDLE_VERSION) {
                throw ofServer(file.toString());
            }
            if (version != BackupFormat.VERSION) {
                throw new IOException(
                        "%s is a backup of format %s, which this version does not know".formatted(file, version));
            }
            int length = in.readInt();
            if (length < 0 || length > BackupFormat.HEADER_BYTES_MAX) {
                throw damaged(file, "its header");
            }
            BackupInfo info = decode(in.readNBytes(length), file);
            long size = Files.size(file);
            if (info.size() < 0 || size != BackupFormat.size(length, info)) {
                throw damaged(file, "its length of " + size + " bytes");
            }
            return new Header(info, BackupFormat.PROLOGUE_BYTES + length);
        } catch (EOFException e) {
            throw new IOException(file + " is not a backup: it is too short", e);
        }
    }

    private static BackupInfo decode(byte[] header, Path file) throws IOException {
        try {
            return BackupInfo.decode(header);
        } catch (IOException e) {
            throw damaged(file, "its header");
        }
    }

    private static IOException damaged(Path file, String what) {
        return new IOException(file + " is damaged: " + what + " is wrong");
    }

    public Path path() {
        return file;
    }

    public BackupInfo info() {
        return header.info;
    }

    /** The checksum of the whole file, which identifies the backup. */
    public Bytes hash() {
        return hash;
    }

    /**
     * Refuses the wrong kind of backup.
     *
     * @throws IOException that says how the other kind is restored
     */
    public BackupFile requireKind(boolean isApplication) throws IOException {
        if (info().isApplication() != isApplication) {
            throw isApplication
                    ? ofServer(file.toString())
                    : new IOException(file
                            + " is a backup of an application, not of the key-value server;"
                            + " restore it with --data and the application's folders");
        }
        return this;
    }

    /** The refusal of the server's backup for an application. */
    public static IOException ofServer(String file) {
        return new IOException(file
                + " is a backup of the key-value server, not of an application;"
                + " restore it with --config and the config of a new cluster");
    }

    /**
     * Opens a stream of the state, which ends before the checksum.
     *
     * @param progress receives the number of bytes read so far
     */
    public InputStream state(LongConsumer progress) throws IOException {
        InputStream in = Files.newInputStream(file);
        try {
            in.skipNBytes(header.stateOffset);
        } catch (IOException e) {
            in.close();
            throw e;
        }
        return new BufferedInputStream(new Prefix(in, info().size(), progress), CHUNK_BYTES);
    }

    /** The first bytes of a stream. It reports how many were read, after each chunk. */
    static final class Prefix extends InputStream {
        private final InputStream in;
        private final long size;
        private final LongConsumer progress;
        private long total;

        Prefix(InputStream in, long size, LongConsumer progress) {
            this.in = in;
            this.size = size;
            this.progress = progress;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] chunk, int offset, int length) throws IOException {
            if (total == size) {
                return -1;
            }
            int read = in.read(chunk, offset, (int) Math.min(length, size - total));
            if (read < 0) {
                throw new EOFException("the backup has become shorter while it was read");
            }
            total += read;
            progress.accept(total);
            return read;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
