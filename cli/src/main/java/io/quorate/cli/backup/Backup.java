package io.quorate.cli.backup;

import com.google.common.hash.HashingOutputStream;
import com.google.common.io.ByteStreams;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.admin.v1.BackupHeader;
import io.quorate.api.Bytes;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvSnapshotFormat;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.LongConsumer;

/** A backup file whose header, checksum and state have been verified. */
public final class Backup {

    private static final int CHUNK_BYTES = 1 << 16;

    private final Path file;
    private final BackupHeader header;
    private final long stateOffset;

    private Backup(Path file, BackupHeader header, long stateOffset) {
        this.file = file;
        this.header = header;
        this.stateOffset = stateOffset;
    }

    public BackupHeader header() {
        return header;
    }

    /**
     * Reads and verifies the entire file.
     *
     * @param progress receives the number of bytes read so far
     * @throws IOException that names the file, if it is not a complete, undamaged backup
     */
    public static Backup open(Path file, LongConsumer progress) throws IOException {
        Backup backup = readHeader(file);
        backup.checkHash(progress);
        backup.checkState();
        return backup;
    }

    static Backup readHeader(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a folder, and not a backup");
        }
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            if (in.readLong() != BackupFormat.MAGIC) {
                throw new IOException(file + " is not a backup");
            }
            int version = in.readInt();
            if (version != BackupFormat.VERSION) {
                throw new IOException(
                        "%s is a backup of format %s, which this version does not know"
                                .formatted(file, version));
            }
            int length = in.readInt();
            if (length < 0 || length > BackupFormat.HEADER_BYTES_MAX) {
                throw damaged(file, "its header");
            }
            byte[] bytes = in.readNBytes(length);
            BackupHeader header = BackupHeader.parseFrom(bytes);
            long size = Files.size(file);
            if (header.getSize() < 0 || size != BackupFormat.size(length, header)) {
                throw damaged(file, "its length of " + size + " bytes");
            }
            return new Backup(file, header, BackupFormat.PROLOGUE_BYTES + length);
        } catch (EOFException e) {
            throw new IOException(file + " is not a backup: it is too short", e);
        } catch (InvalidProtocolBufferException e) {
            throw damaged(file, "its header");
        }
    }

    private static IOException damaged(Path file, String what) {
        return new IOException(file + " is damaged: " + what + " is wrong");
    }

    private void checkHash(LongConsumer progress) throws IOException {
        long hashedBytes = stateOffset + header.getSize();
        try (InputStream in = Files.newInputStream(file)) {
            HashingOutputStream hashed =
                    new HashingOutputStream(BackupFormat.HASH, OutputStream.nullOutputStream());
            if (new Reporting(ByteStreams.limit(in, hashedBytes), progress).transferTo(hashed)
                    < hashedBytes) {
                throw damaged(file, "its length");
            }
            if (!Arrays.equals(in.readAllBytes(), hashed.hash().asBytes())) {
                throw damaged(file, "its checksum");
            }
        }
    }

    /**
     * Parses the state to check its format. A valid checksum is not enough, since another version
     * of Quorate may have written the state in another format.
     */
    private void checkState() throws IOException {
        try (InputStream in = state(done -> {})) {
            KvSnapshotFormat.read(
                    header.getPosition(),
                    in,
                    new KvContents.Visitor() {
                        @Override
                        public void columnFamily(String name) {
                            // Nothing to do: KvSnapshotFormat.read checks the order of the families
                            // itself.
                        }

                        @Override
                        public void entry(Bytes key, Bytes value) {
                            // Nothing to do: KvSnapshotFormat.read checks the key order itself.
                        }
                    });
        } catch (IOException e) {
            throw new IOException(file + " cannot be restored: " + e.getMessage(), e);
        }
    }

    /**
     * Opens a stream of the state, which ends before the checksum.
     *
     * @param progress receives the number of bytes read so far
     */
    InputStream state(LongConsumer progress) throws IOException {
        InputStream in = Files.newInputStream(file);
        try {
            in.skipNBytes(stateOffset);
        } catch (IOException e) {
            in.close();
            throw e;
        }
        return new BufferedInputStream(
                new Reporting(ByteStreams.limit(in, header.getSize()), progress), CHUNK_BYTES);
    }

    /** Reports the number of bytes read so far, after each chunk. */
    private static final class Reporting extends FilterInputStream {
        private final LongConsumer progress;
        private long total;

        Reporting(InputStream in, LongConsumer progress) {
            super(in);
            this.progress = progress;
        }

        @Override
        public int read(byte[] chunk, int offset, int length) throws IOException {
            int read = super.read(chunk, offset, length);
            if (read > 0) {
                total += read;
                progress.accept(total);
            }
            return read;
        }
    }
}
