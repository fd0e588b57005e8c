package io.quorate.runtime.storage.wal;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.file.UnreadableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/**
 * The sync marker: a file beside the log that records how far the log is synced. Recovery uses it to distinguish damage
 * from a torn write. It is written after each sync of the log, before listeners are notified, but is itself synced only
 * occasionally, by {@link #sync}.
 *
 * <p>Invariant: the file has two copies of the marker. One is durable, and only the other is overwritten. So a marker
 * that was synced is never lost.
 *
 * <p>Invariant: the log is always synced at least as far as either copy states.
 */
public final class SyncedMark implements AutoCloseable {

    public static final String NAME = "synced";

    private static final long MAGIC = 0x0044_434e_5953_4f51L;

    private final UUID incarnation;
    private final DiskFile file;
    private final ByteBuffer sector = WalFormat.allocate(WalFormat.SECTOR);
    private Mark mark;
    private UpperBound upperBound;

    /** The index of the copy to overwrite; the other copy is durable. */
    private int copy;

    /** The number of writes so far. Of the two copies, the one with the higher count is newer. */
    private long writes;

    /** Whether a copy was written since the last sync. */
    private boolean isWritten;

    /**
     * States that all batches up to number {@code batch} are synced. That batch ends at offset {@code end} of
     * {@code segment}.
     */
    public record Mark(long segment, long end, long batch) {

        public static final Mark NONE = new Mark(0, 0, 0);

        /** Whether the byte at {@code offset} of segment {@code of} is synced, according to this marker. */
        boolean covers(long of, long offset) {
            return segment > of || (segment == of && end > offset);
        }
    }

    /**
     * An upper bound for the end of the log, which a repair needs. Only a storage with {@link Redundancy} writes it.
     *
     * @param segment the highest segment that may have been written to; 0 if the log was last written without
     *     {@link Redundancy}
     * @param isClosed whether the log was shut down cleanly, so that nothing follows the marker
     */
    public record UpperBound(long segment, boolean isClosed) {

        static final UpperBound UNKNOWN = new UpperBound(0, false);

        public boolean isKnown() {
            return segment > 0;
        }
    }

    /** The content of the file. */
    public record Stored(Mark mark, UpperBound upperBound) {}

    /** One of the two copies as read from the file. A damaged copy has batch number -1. */
    private record Copy(Mark mark, long writes, UpperBound upperBound) {

        static final Copy DAMAGED = new Copy(new Mark(0, 0, -1), -1, UpperBound.UNKNOWN);

        boolean isDamaged() {
            return mark.batch < 0;
        }
    }

    private SyncedMark(UUID incarnation, DiskFile file, Copy newest, int copy) {
        this.incarnation = incarnation;
        this.file = file;
        this.mark = newest.mark;
        this.writes = newest.writes;
        this.upperBound = newest.upperBound;
        this.copy = copy;
    }

    /** Creates the marker file of a new log. On return its content is durable, but its directory entry is not. */
    public static SyncedMark create(Disk disk, UUID incarnation) throws IOException {
        DiskFile file = disk.open(NAME, true);
        try {
            SyncedMark created = new SyncedMark(incarnation, file, new Copy(Mark.NONE, 0, UpperBound.UNKNOWN), 0);
            created.renew();
            created.syncBothCopies();
            return created;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Opens the file without modifying it.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt} if both copies are damaged
     */
    static SyncedMark open(Disk disk, UUID incarnation) throws IOException {
        DiskFile file = disk.open(NAME, false);
        try {
            ByteBuffer sector = WalFormat.allocate(WalFormat.SECTOR);
            Copy first = read(file, 0, sector, incarnation);
            Copy second = read(file, 1, sector, incarnation);
            int newer = first.writes >= second.writes ? 0 : 1;
            Copy newest = newer == 0 ? first : second;
            Copy other = newer == 0 ? second : first;
            if (newest.isDamaged()) {
                throw new ConsensusError.Corrupt(
                                disk.description() + "/" + NAME,
                                0,
                                "neither of its two copies is valid, and one always was")
                        .asException();
            }
            // Choose the copy to overwrite next: a damaged copy, or else the newer copy. The newer
            // one may not be durable yet, so the older one must stay intact.
            return new SyncedMark(incarnation, file, newest, other.isDamaged() ? 1 - newer : newer);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** The content of the file; empty if it is missing, or both copies are damaged. */
    public static Optional<Stored> stored(Disk disk, UUID incarnation) throws IOException {
        if (!disk.list().contains(NAME)) {
            return Optional.empty();
        }
        try (SyncedMark opened = open(disk, incarnation)) {
            return Optional.of(new Stored(opened.mark, opened.upperBound));
        } catch (ConsensusException damaged) {
            return Optional.empty();
        }
    }

    /** Durably replaces the file with a marker for a log that was shut down cleanly at {@code end}. */
    public static void replace(Disk disk, UUID incarnation, Mark end) throws IOException {
        String temporary = NAME + AtomicFile.TEMPORARY_SUFFIX;
        Copy closed = new Copy(end, 0, new UpperBound(end.segment, true));
        AtomicFile.create(disk, temporary, file -> {
            SyncedMark created = new SyncedMark(incarnation, file, closed, 0);
            created.renew();
            created.syncBothCopies();
        });
        disk.rename(temporary, NAME);
        disk.sync();
    }

    private static Copy read(DiskFile file, int copy, ByteBuffer sector, UUID incarnation) throws IOException {
        sector.clear();
        int read = UnreadableException.readUnlessDamaged(file, (long) copy * WalFormat.SECTOR, sector);
        boolean valid = read == WalFormat.SECTOR
                && WalFormat.isSealed(sector)
                && sector.getLong(0) == MAGIC
                && sector.getLong(8) == incarnation.getMostSignificantBits()
                && sector.getLong(16) == incarnation.getLeastSignificantBits();
        return valid
                ? new Copy(
                        new Mark(sector.getLong(24), sector.getLong(32), sector.getLong(40)),
                        sector.getLong(48),
                        new UpperBound(sector.getLong(56), sector.getLong(64) != 0))
                : Copy.DAMAGED;
    }

    Mark mark() {
        return mark;
    }

    /** Sets the upper bound on the log's end that later writes of the marker include. Writes nothing itself. */
    void upperBound(UpperBound newBound) {
        upperBound = newBound;
    }

    /**
     * Makes an upper bound on the log's end durable in both copies of the marker, so that losing one copy cannot bring
     * back an older bound.
     */
    public void sync(UpperBound newBound) throws IOException {
        if (!upperBound.equals(newBound)) {
            upperBound = newBound;
            advance(mark);
            syncBothCopies();
        }
    }

    /** Writes a new marker, without syncing it. */
    void advance(Mark to) throws IOException {
        Invariant.check(
                to.batch >= mark.batch && !mark.covers(to.segment, to.end),
                "the mark goes back from batch %d to byte %d of segment %d",
                mark.batch,
                to.end,
                to.segment);
        mark = to;
        writes++;
        isWritten = true;
        sector.clear();
        sector.putLong(0, MAGIC);
        sector.putLong(8, incarnation.getMostSignificantBits());
        sector.putLong(16, incarnation.getLeastSignificantBits());
        sector.putLong(24, to.segment).putLong(32, to.end).putLong(40, to.batch);
        sector.putLong(48, writes);
        sector.putLong(56, upperBound.segment).putLong(64, upperBound.isClosed ? 1 : 0);
        WalFormat.seal(sector);
        file.write((long) copy * WalFormat.SECTOR, sector);
    }

    /**
     * Rewrites and syncs the marker that was read at opening. Syncing alone would not make it durable: if a sync failed
     * before the restart, the marker may be only in the page cache, in a page that counts as clean, and that no later
     * sync writes.
     */
    void renew() throws IOException {
        advance(mark);
        sync();
    }

    /** Makes the current marker durable. */
    void sync() throws IOException {
        if (isWritten) {
            file.sync();
            isWritten = false;
            copy = 1 - copy;
        }
    }

    /** Makes the current marker durable in both copies. */
    void syncBothCopies() throws IOException {
        sync();
        advance(mark);
        sync();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
