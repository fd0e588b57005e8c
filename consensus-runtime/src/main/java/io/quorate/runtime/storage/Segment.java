package io.quorate.runtime.storage;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;

/** One file of the log. One thread writes; any thread may read. */
final class Segment implements AutoCloseable {

    /**
     * Linux caches a file in units as large as the writes that filled it, and each later write and
     * sync walks all blocks of its unit.
     */
    private static final int ZEROS = 32 << 10;

    private static final String TEMPORARY = "segment" + AtomicFile.TEMPORARY_SUFFIX;

    private final UUID incarnation;
    private final long number;
    private final long size;
    private final String path;
    private DiskFile file;

    /** Whether the file has a valid header. */
    private boolean isNamed = true;

    private Segment(UUID incarnation, long number, long size, String path, DiskFile file) {
        this.incarnation = incarnation;
        this.number = number;
        this.size = size;
        this.path = path;
        this.file = file;
    }

    /**
     * Makes a segment, durable with its name.
     *
     * <p>All its bytes are written once, so that appends change nothing but bytes of the file, and
     * need no more room on the disk.
     *
     * @throws DiskFullException if there is no room; then nothing has changed
     */
    static Segment create(Disk disk, UUID incarnation, long number, long size) throws IOException {
        AtomicFile.make(
                disk,
                TEMPORARY,
                file -> {
                    writeZeros(file, 0, size);
                    file.write(0, WalFormat.segmentHeader(incarnation, number, size));
                });
        return publish(disk, incarnation, number, size);
    }

    /**
     * Creates a segment, durable with its name, from the file of a released one. The old bytes
     * behind its header are no longer valid, since a checksum covers its place.
     *
     * @param given the name of the file, whose size is that of the segment
     * @throws DiskFullException if the disk needs room even to write over old bytes; the file is
     *     then removed, which frees some room
     */
    static Segment recycle(Disk disk, String given, UUID incarnation, long number, long size)
            throws IOException {
        disk.rename(given, TEMPORARY);
        try (DiskFile file = disk.open(TEMPORARY, false)) {
            file.write(0, WalFormat.segmentHeader(incarnation, number, size));
            file.sync();
        } catch (DiskFullException e) {
            disk.remove(TEMPORARY);
            throw e;
        }
        return publish(disk, incarnation, number, size);
    }

    private static Segment publish(Disk disk, UUID incarnation, long number, long size)
            throws IOException {
        Invariant.check(
                size % WalFormat.SECTOR == 0,
                "segment %d has %d bytes, which are not whole sectors",
                number,
                size);
        String name = WalFormat.segmentName(number);
        disk.rename(TEMPORARY, name);
        disk.sync();
        return new Segment(incarnation, number, size, path(disk, name), disk.open(name, false));
    }

    /**
     * Opens a segment, and changes nothing. Its header may be damaged: its content is also known
     * from elsewhere, and each batch proves that it belongs here.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if it is another segment, or
     *     has lost so much that its size is not known
     * @throws IOException if it is absent or cannot be read
     */
    static Segment open(Disk disk, UUID incarnation, long number) throws IOException {
        String name = WalFormat.segmentName(number);
        DiskFile file = disk.open(name, false);
        try {
            ByteBuffer sector = WalFormat.allocate(WalFormat.SECTOR);
            RereadingDisk.readUnlessDamaged(file, 0, sector);
            long size = WalFormat.segmentSize(sector.clear(), incarnation, number);
            boolean isNamed = size > 0;
            if (!isNamed) {
                size = sizeWithoutHeader(sector, file.size(), path(disk, name));
            }
            Segment segment = new Segment(incarnation, number, size, path(disk, name), file);
            segment.isNamed = isNamed;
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

    long number() {
        return number;
    }

    long size() {
        return size;
    }

    String name() {
        return WalFormat.segmentName(number);
    }

    Place place(long offset) {
        return new Place(incarnation, number, offset);
    }

    /** Writes all that remains in {@code bytes}. Durable after {@link #sync}. */
    void write(long offset, ByteBuffer bytes) throws IOException {
        checkRange(offset, offset + bytes.remaining());
        file.write(offset, bytes);
        Invariant.check(
                !bytes.hasRemaining(),
                "the disk left out %d bytes of a write at byte %d of segment %d",
                bytes.remaining(),
                offset,
                number);
    }

    /** The header is never written again, and nothing behind the end would be read. */
    private void checkRange(long from, long to) {
        Invariant.check(
                from >= WalFormat.FIRST_BATCH && to <= size,
                "bytes %d to %d of segment %d are written, which has %d",
                from,
                to,
                number,
                size);
    }

    /** Whether its header is valid. */
    boolean isNamed() {
        return isNamed;
    }

    /** Writes a damaged header again, durably. */
    void renewHeader() throws IOException {
        file.write(0, WalFormat.segmentHeader(incarnation, number, size));
        file.sync();
        isNamed = true;
    }

    void sync() throws IOException {
        file.sync();
    }

    /**
     * Fills {@code target}, with zeros for the bytes that a cut file has lost.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} for unreadable bytes, which
     *     must not pass for the end of the log
     */
    void read(long offset, ByteBuffer target) throws IOException {
        try {
            file.read(offset, target);
        } catch (UnreadableException e) {
            throw new ConsensusException(
                    new ConsensusError.Corrupt(path, offset, String.valueOf(e.getMessage())), e);
        }
        while (target.hasRemaining()) {
            target.put((byte) 0);
        }
        target.flip();
    }

    /**
     * Replaces the file by another: the same up to {@code end}, then zeros. Durable on return;
     * after a crash there is one or the other. No other thread uses the segment yet.
     */
    void replace(Disk disk, long end) throws IOException {
        checkRange(end, end);
        try (DiskFile copy = disk.open(TEMPORARY, true)) {
            copy.setSize(0);
            ByteBuffer piece = ByteBuffer.allocate((int) Math.min(ZEROS, end));
            for (long at = 0; at < end; at += piece.limit()) {
                piece.clear().limit((int) Math.min(piece.capacity(), end - at));
                read(at, piece);
                copy.write(at, piece);
            }
            writeZeros(copy, end, size);
            copy.sync();
        }
        disk.rename(TEMPORARY, name());
        disk.sync();
        file.close();
        file = disk.open(name(), false);
    }

    /** Whether the file has lost its end. */
    boolean isCut() throws IOException {
        return file.size() < size;
    }

    /** Gives the file its size back. Durable after {@link #sync}. */
    void restoreSize() throws IOException {
        long now = file.size();
        if (now < size) {
            writeZeros(file, now, size);
        }
    }

    /** Durable after {@link #sync}. */
    void writeZeros(long from, long to) throws IOException {
        checkRange(from, to);
        writeZeros(file, from, to);
    }

    private static void writeZeros(DiskFile file, long from, long to) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(ZEROS, Math.max(0, to - from)));
        for (long at = from; at < to; at += zeros.limit()) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), to - at));
            file.write(at, zeros);
        }
    }

    ConsensusException corrupt(long offset, String detail) {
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
