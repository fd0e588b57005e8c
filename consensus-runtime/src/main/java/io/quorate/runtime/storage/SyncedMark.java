package io.quorate.runtime.storage;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/**
 * Says how far the log is synced, in a file beside it. It is written after each sync of the log,
 * before any listener is informed. {@link #settle} makes it durable at certain points only.
 *
 * <p>Invariant: of the two copies, one is durable, and only the other one is written. So a mark
 * that was settled is never lost.
 *
 * <p>Invariant: the log is always synced at least as far as each copy says.
 */
final class SyncedMark implements AutoCloseable {

    static final String NAME = "synced";

    private static final long MAGIC = 0x0044_434e_5953_4f51L;

    private final UUID incarnation;
    private final DiskFile file;
    private final ByteBuffer sector = WalFormat.allocate(WalFormat.SECTOR);
    private Mark mark;
    private Reach reach;

    /** The copy to write: the other one is durable. */
    private int copy;

    /** Counts the writes: of two copies, the one with the higher count is newer. */
    private long writes;

    /** Whether the copy was written and not made durable since. */
    private boolean isWritten;

    /** All batches up to {@code batch}, which ends at {@code end} of {@code segment}. */
    record Mark(long segment, long end, long batch) {

        static final Mark NONE = new Mark(0, 0, 0);

        /**
         * Whether, according to this mark, the bytes from {@code offset} of segment {@code of} are
         * synced.
         */
        boolean covers(long of, long offset) {
            return segment > of || (segment == of && end > offset);
        }
    }

    /**
     * The bound of the log from above, which a repair needs. Only a storage with {@link Redundancy}
     * writes it.
     *
     * @param segment no later segment was written to; 0 if the last writer kept no redundancy
     * @param isClosed whether nothing was written after the mark
     */
    record Reach(long segment, boolean isClosed) {

        static final Reach UNKNOWN = new Reach(0, false);

        boolean isKnown() {
            return segment > 0;
        }
    }

    /** The content of the file. */
    record Stored(Mark mark, Reach reach) {}

    /** A copy as it was read; its mark has batch -1 if it is damaged. */
    private record Copy(Mark mark, long writes, Reach reach) {

        static final Copy DAMAGED = new Copy(new Mark(0, 0, -1), -1, Reach.UNKNOWN);

        boolean isDamaged() {
            return mark.batch < 0;
        }
    }

    private SyncedMark(UUID incarnation, DiskFile file, Copy newest, int copy) {
        this.incarnation = incarnation;
        this.file = file;
        this.mark = newest.mark;
        this.writes = newest.writes;
        this.reach = newest.reach;
        this.copy = copy;
    }

    /** Creates the file of a new log. The content is durable on return, the name is not. */
    static SyncedMark create(Disk disk, UUID incarnation) throws IOException {
        DiskFile file = disk.open(NAME, true);
        try {
            SyncedMark created =
                    new SyncedMark(incarnation, file, new Copy(Mark.NONE, 0, Reach.UNKNOWN), 0);
            created.renew();
            created.settleBoth();
            return created;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Reads the file, and changes nothing.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt} if both copies
     *     are damaged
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
            // The newer copy may not be durable, though it can be read. A damaged one is not.
            return new SyncedMark(incarnation, file, newest, other.isDamaged() ? 1 - newer : newer);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** The content of the file; empty if it is missing, or both copies are damaged. */
    static Optional<Stored> stored(Disk disk, UUID incarnation) throws IOException {
        if (!disk.list().contains(NAME)) {
            return Optional.empty();
        }
        try (SyncedMark opened = open(disk, incarnation)) {
            return Optional.of(new Stored(opened.mark, opened.reach));
        } catch (ConsensusException damaged) {
            return Optional.empty();
        }
    }

    /** Replaces the file by that of a log that was closed at {@code end}. Durable on return. */
    static void replace(Disk disk, UUID incarnation, Mark end) throws IOException {
        String temporary = NAME + AtomicFile.TEMPORARY_SUFFIX;
        Copy closed = new Copy(end, 0, new Reach(end.segment, true));
        AtomicFile.make(
                disk,
                temporary,
                file -> {
                    SyncedMark created = new SyncedMark(incarnation, file, closed, 0);
                    created.renew();
                    created.settleBoth();
                });
        disk.rename(temporary, NAME);
        disk.sync();
    }

    private static Copy read(DiskFile file, int copy, ByteBuffer sector, UUID incarnation)
            throws IOException {
        sector.clear();
        int read = RereadingDisk.readUnlessDamaged(file, (long) copy * WalFormat.SECTOR, sector);
        boolean valid =
                read == WalFormat.SECTOR
                        && WalFormat.isSealed(sector)
                        && sector.getLong(0) == MAGIC
                        && sector.getLong(8) == incarnation.getMostSignificantBits()
                        && sector.getLong(16) == incarnation.getLeastSignificantBits();
        return valid
                ? new Copy(
                        new Mark(sector.getLong(24), sector.getLong(32), sector.getLong(40)),
                        sector.getLong(48),
                        new Reach(sector.getLong(56), sector.getLong(64) != 0))
                : Copy.DAMAGED;
    }

    Mark mark() {
        return mark;
    }

    /** Sets the reach that is written from now on. */
    void reach(Reach newReach) {
        reach = newReach;
    }

    /** Makes a reach durable in both copies, so that the loss of one brings back no older reach. */
    void settle(Reach newReach) throws IOException {
        if (!reach.equals(newReach)) {
            reach = newReach;
            advance(mark);
            settleBoth();
        }
    }

    /** Says that the log is synced up to there. Not durable. */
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
        sector.putLong(56, reach.segment).putLong(64, reach.isClosed ? 1 : 0);
        WalFormat.seal(sector);
        file.write((long) copy * WalFormat.SECTOR, sector);
    }

    /**
     * Writes the mark again as it was when it was opened, durably. To sync the file alone would
     * prove nothing: the kernel may show bytes that a failed sync of an earlier life did not write,
     * and no later sync writes them.
     */
    void renew() throws IOException {
        advance(mark);
        settle();
    }

    /** Makes the present mark durable. */
    void settle() throws IOException {
        if (isWritten) {
            file.sync();
            isWritten = false;
            copy = 1 - copy;
        }
    }

    /** Makes the present mark durable in both copies. */
    void settleBoth() throws IOException {
        settle();
        advance(mark);
        settle();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
