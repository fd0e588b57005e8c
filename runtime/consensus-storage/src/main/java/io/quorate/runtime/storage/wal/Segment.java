package io.quorate.runtime.storage.wal;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.file.IncrementalSync;
import io.quorate.runtime.storage.file.UnreadableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;

/** One file of the log. One thread writes; any thread may read. */
public final class Segment implements AutoCloseable {

    /**
     * The size of the writes that fill a segment with zeros. It is small because Linux's page cache holds a file in
     * units (folios) as large as the writes that filled it, and each later write or sync has to walk all blocks of the
     * folio that it touches.
     */
    private static final int ZEROS = 32 << 10;

    private static final String TEMPORARY = "segment" + AtomicFile.TEMPORARY_SUFFIX;

    private final UUID incarnation;
    private final long number;
    private final long size;
    private final String path;
    private DiskFile file;

    /** Whether the file has a valid header. */
    private boolean hasValidHeader = true;

    private Segment(UUID incarnation, long number, long size, String path, DiskFile file) {
        this.incarnation = incarnation;
        this.number = number;
        this.size = size;
        this.path = path;
        this.file = file;
    }

    /**
     * Creates a segment, and makes its content and name durable.
     *
     * <p>The entire file is filled with zeros, so that appends change no file metadata and need no more disk space.
     *
     * @throws DiskFullException if the disk is full; then nothing has changed
     */
    public static Segment create(Disk disk, UUID incarnation, long number, long size) throws IOException {
        AtomicFile.create(disk, TEMPORARY, file -> {
            writeZeros(file, 0, size);
            file.write(0, WalFormat.segmentHeader(incarnation, number, size));
        });
        return publish(disk, incarnation, number, size);
    }

    /**
     * Creates a segment durably by reusing the file of a released one. The old batches in the file become invalid,
     * because their checksums cover the old segment number.
     *
     * @param reused the name of the file to reuse, which must have the new segment's size
     * @throws DiskFullException if the file system needs free space even to overwrite bytes; the file is then removed,
     *     which frees some space
     */
    public static Segment recycle(Disk disk, String reused, UUID incarnation, long number, long size)
            throws IOException {
        disk.rename(reused, TEMPORARY);
        try (DiskFile file = disk.open(TEMPORARY, false)) {
            file.write(0, WalFormat.segmentHeader(incarnation, number, size));
            file.sync();
        } catch (DiskFullException e) {
            disk.remove(TEMPORARY);
            throw e;
        }
        return publish(disk, incarnation, number, size);
    }

    private static Segment publish(Disk disk, UUID incarnation, long number, long size) throws IOException {
        Invariant.check(
                size % WalFormat.SECTOR == 0, "segment %d has %d bytes, which are not full sectors", number, size);
        String name = WalFormat.segmentName(number);
        disk.rename(TEMPORARY, name);
        disk.sync();
        return new Segment(incarnation, number, size, path(disk, name), disk.open(name, false));
    }

    /**
     * Opens a segment without modifying it. A damaged header is tolerated: its fields are also known from elsewhere,
     * and each batch's checksum proves that the batch belongs to this segment.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if the file is another segment, or is so damaged
     *     that its size is unknown
     * @throws IOException if the file is absent or cannot be read
     */
    public static Segment open(Disk disk, UUID incarnation, long number) throws IOException {
        String name = WalFormat.segmentName(number);
        DiskFile file = disk.open(name, false);
        try {
            ByteBuffer sector = WalFormat.allocate(WalFormat.SECTOR);
            UnreadableException.readUnlessDamaged(file, 0, sector);
            long size = WalFormat.segmentSize(sector.clear(), incarnation, number);
            boolean hasValidHeader = size > 0;
            if (!hasValidHeader) {
                size = sizeWithoutHeader(sector, file.size(), path(disk, name));
            }
            Segment segment = new Segment(incarnation, number, size, path(disk, name), file);
            segment.hasValidHeader = hasValidHeader;
            return segment;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static long sizeWithoutHeader(ByteBuffer sector, long fileSize, String path) {
        if (WalFormat.isSealed(sector)) {
            throw corrupt(path, 0, "this is the header of another segment");
        }
        if (fileSize <= WalFormat.FIRST_BATCH || fileSize % WalFormat.SECTOR != 0) {
            throw corrupt(path, 0, "the header of this segment is damaged, and its end is missing");
        }
        return fileSize;
    }

    private static String path(Disk disk, String name) {
        return disk.description() + "/" + name;
    }

    public long number() {
        return number;
    }

    public long size() {
        return size;
    }

    public String name() {
        return WalFormat.segmentName(number);
    }

    public LogLocation location(long offset) {
        return new LogLocation(incarnation, number, offset);
    }

    /** Writes the remaining bytes of {@code bytes}. Durable after {@link #sync}. */
    public void write(long offset, ByteBuffer bytes) throws IOException {
        checkRange(offset, offset + bytes.remaining());
        file.write(offset, bytes);
        Invariant.check(
                !bytes.hasRemaining(),
                "the disk left out %d bytes of a write at byte %d of segment %d",
                bytes.remaining(),
                offset,
                number);
    }

    /** Checks that a write neither overwrites the header nor passes the segment's end, where it would never be read. */
    private void checkRange(long from, long to) {
        Invariant.check(
                from >= WalFormat.FIRST_BATCH && to <= size,
                "bytes %d to %d of segment %d are written, which has %d",
                from,
                to,
                number,
                size);
    }

    public boolean hasValidHeader() {
        return hasValidHeader;
    }

    /** Rewrites a damaged header, durably. */
    void rewriteHeader() throws IOException {
        file.write(0, WalFormat.segmentHeader(incarnation, number, size));
        file.sync();
        hasValidHeader = true;
    }

    public void sync() throws IOException {
        file.sync();
    }

    /**
     * Fills {@code target}, with zeros for any bytes beyond the end of a truncated file.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if the bytes are unreadable, so that they are not
     *     mistaken for the end of the log
     */
    void read(long offset, ByteBuffer target) throws IOException {
        try {
            file.read(offset, target);
        } catch (UnreadableException e) {
            throw new ConsensusException(new ConsensusError.Corrupt(path, offset, String.valueOf(e.getMessage())), e);
        }
        while (target.hasRemaining()) {
            target.put((byte) 0);
        }
        target.flip();
    }

    /**
     * Atomically and durably replaces the file with a copy of its bytes up to {@code end}, followed by zeros. Only for
     * recovery, before other threads use the segment.
     */
    void replace(Disk disk, long end) throws IOException {
        checkRange(end, end);
        try (DiskFile copy = disk.open(TEMPORARY, true)) {
            copy.setSize(0);
            ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(ZEROS, end));
            for (long at = 0; at < end; at += chunk.limit()) {
                chunk.clear().limit((int) Math.min(chunk.capacity(), end - at));
                read(at, chunk);
                copy.write(at, chunk);
            }
            writeZeros(copy, end, size);
            copy.sync();
        }
        disk.rename(TEMPORARY, name());
        disk.sync();
        file.close();
        file = disk.open(name(), false);
    }

    /** Whether the file is shorter than the segment's size. */
    public boolean isTruncated() throws IOException {
        return file.size() < size;
    }

    /** Extends a truncated file with zeros to the segment's size. Durable after {@link #sync}. */
    void restoreSize() throws IOException {
        long now = file.size();
        if (now < size) {
            writeZeros(file, now, size);
        }
    }

    /** Overwrites a range with zeros. Durable after {@link #sync}. */
    void writeZeros(long from, long to) throws IOException {
        checkRange(from, to);
        writeZeros(file, from, to);
    }

    private static void writeZeros(DiskFile file, long from, long to) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(ZEROS, Math.max(0, to - from)));
        IncrementalSync sync = new IncrementalSync(file);
        for (long at = from; at < to; at += zeros.limit()) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), to - at));
            file.write(at, zeros);
            sync.written(zeros.limit());
        }
    }

    public ConsensusException corrupt(long offset, String detail) {
        return corrupt(path, offset, detail);
    }

    private static ConsensusException corrupt(String path, long offset, String detail) {
        return new ConsensusError.Corrupt(path, offset, detail).asException();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
