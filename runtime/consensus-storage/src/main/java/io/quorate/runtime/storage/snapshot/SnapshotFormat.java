package io.quorate.runtime.storage.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.file.UnreadableException;
import io.quorate.runtime.storage.wal.WalFormat;
import io.quorate.runtime.support.Checksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The format of a snapshot file, little-endian: a header padded to full sectors, one sector for the progress of an
 * incoming transfer, and the state. In version 1 the state is a stream, in version 2 a {@link CheckpointIndex}.
 *
 * <pre>
 * header                               progress
 *   0  magic            long             0  magic                   long
 *   8  version          int              8  bytes received          long
 *  12  group            int             16  their checksum          int
 *  16  position         long           508  checksum of this sector int
 *  24  size             long
 *  32  state's checksum int
 *  36  length           int
 *  40  engine's header, zeros
 *  -4  checksum of all of this int
 * </pre>
 */
public final class SnapshotFormat {

    private static final long MAGIC = 0x0050_414e_534f_5551L;
    private static final long PROGRESS_MAGIC = 0x0047_4f52_504f_5551L;
    private static final int CHECKPOINT_VERSION = 2;
    private static final int VERSION_AT = 8;
    private static final int FIXED = 40;
    private static final int HEADER_MAX = 16 << 20;
    private static final int CHUNK_BYTES = 1 << 20;
    private static final Pattern NAME = Pattern.compile("snapshot-(\\d{1,10})-([0-9a-f]{16})");

    private SnapshotFormat() {}

    /** The size and checksum of the durable prefix of an incoming snapshot. */
    public record Progress(long bytes, int crc32c) {}

    /** The name of a snapshot file. Within a group, the file with the highest number is current. */
    public record FileName(int group, long number) {

        public static Optional<FileName> parse(String name) {
            Matcher matcher = NAME.matcher(name);
            if (!matcher.matches() || Long.parseLong(matcher.group(1)) > Integer.MAX_VALUE) {
                return Optional.empty();
            }
            return Optional.of(
                    new FileName(Integer.parseInt(matcher.group(1)), Long.parseUnsignedLong(matcher.group(2), 16)));
        }

        @Override
        public String toString() {
            return "snapshot-" + group + "-" + WalFormat.hex(number);
        }
    }

    public static String receptionName(int group) {
        return "reception-" + group;
    }

    static boolean isName(String name) {
        return name.startsWith("snapshot-") || isReceptionName(name);
    }

    public static boolean isReceptionName(String name) {
        return name.startsWith("reception-");
    }

    private static int headerSize(int length) {
        return (int) WalFormat.toSector(FIXED + length + Integer.BYTES);
    }

    /** The offset of the state in a file whose engine header has this length. */
    public static long stateOffset(int headerLength) {
        long end = headerSize(headerLength);
        return end + WalFormat.SECTOR;
    }

    public static ByteBuffer header(int group, SnapshotInfo info) throws IOException {
        return header(WalFormat.VERSION, group, info);
    }

    public static ByteBuffer checkpointHeader(int group, SnapshotInfo info) throws IOException {
        return header(CHECKPOINT_VERSION, group, info);
    }

    private static ByteBuffer header(int version, int group, SnapshotInfo info) throws IOException {
        int length = info.header().size();
        if (length > HEADER_MAX) {
            throw new IOException("a snapshot's header of " + length + " bytes is too large");
        }
        ByteBuffer out = WalFormat.allocate(headerSize(length));
        out.putLong(MAGIC).putInt(version).putInt(group);
        out.putLong(info.position()).putLong(info.size()).putInt(info.crc32c()).putInt(length);
        info.header().copyTo(out);
        int end = out.capacity() - Integer.BYTES;
        out.putInt(end, Checksums.ofPrefix(out, end));
        return out.clear();
    }

    /** Reads the header of a group's snapshot; empty if it is damaged or belongs to another group. */
    public static Optional<SnapshotInfo> readHeader(DiskFile file, int group) throws IOException {
        ByteBuffer fixed = WalFormat.allocate(FIXED);
        if (UnreadableException.readUnlessDamaged(file, 0, fixed) < FIXED) {
            return Optional.empty();
        }
        int length = fixed.getInt(36);
        if (length < 0 || length > HEADER_MAX || stateOffset(length) > file.size()) {
            return Optional.empty();
        }
        ByteBuffer all = WalFormat.allocate(headerSize(length));
        UnreadableException.readUnlessDamaged(file, 0, all);
        int end = all.capacity() - Integer.BYTES;
        if (all.getInt(end) != Checksums.ofPrefix(all, end)
                || all.getLong(0) != MAGIC
                || (all.getInt(VERSION_AT) != WalFormat.VERSION && all.getInt(VERSION_AT) != CHECKPOINT_VERSION)
                || all.getInt(12) != group
                || all.getLong(16) < 1
                || all.getLong(24) < 0) {
            return Optional.empty();
        }
        Bytes header = Bytes.copyOf(all.duplicate().position(FIXED).limit(FIXED + length));
        return Optional.of(new SnapshotInfo(all.getLong(16), header, all.getLong(24), all.getInt(32)));
    }

    /** Reads the checkpoint index of an intact snapshot; empty if the snapshot is a stream. */
    static Optional<CheckpointIndex> readIndex(DiskFile file, SnapshotInfo info) throws IOException {
        ByteBuffer fixed = WalFormat.allocate(FIXED);
        file.read(0, fixed);
        if (fixed.getInt(VERSION_AT) != CHECKPOINT_VERSION) {
            return Optional.empty();
        }
        byte[] index = new byte[Math.toIntExact(info.size())];
        file.read(stateOffset(info.header().size()), ByteBuffer.wrap(index));
        return Optional.of(CheckpointIndex.decode(index));
    }

    public static ByteBuffer progress(Progress progress) {
        ByteBuffer sector = WalFormat.allocate(WalFormat.SECTOR);
        sector.putLong(0, PROGRESS_MAGIC);
        sector.putLong(8, progress.bytes).putInt(16, progress.crc32c);
        WalFormat.seal(sector);
        return sector;
    }

    static Optional<Progress> readProgress(DiskFile file, int headerLength) throws IOException {
        ByteBuffer sector = WalFormat.allocate(WalFormat.SECTOR);
        boolean valid =
                UnreadableException.readUnlessDamaged(file, headerSize(headerLength), sector) == WalFormat.SECTOR
                        && WalFormat.isSealed(sector)
                        && sector.getLong(0) == PROGRESS_MAGIC;
        return valid ? Optional.of(new Progress(sector.getLong(8), sector.getInt(16))) : Optional.empty();
    }

    static long progressOffset(int headerLength) {
        return headerSize(headerLength);
    }

    /** Whether the file has exactly {@code size} bytes after {@code offset}, with the given checksum. */
    static boolean isIntact(DiskFile file, long offset, long size, int crc32c) throws IOException {
        return file.size() == offset + size
                && (int) checksum(file, offset, size).getValue() == crc32c;
    }

    /** The checksum of {@code size} bytes from {@code offset} on, or of fewer if the file ends earlier. */
    static CRC32C checksum(DiskFile file, long offset, long size) throws IOException {
        CRC32C crc = new CRC32C();
        ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, Math.max(size, 1)));
        long at = 0;
        while (at < size) {
            chunk.clear().limit((int) Math.min(chunk.capacity(), size - at));
            int read = UnreadableException.readUnlessDamaged(file, offset + at, chunk);
            if (read == 0) {
                break;
            }
            crc.update(chunk.flip());
            at += read;
        }
        return crc;
    }
}
