package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.runtime.storage.DamagedStorage;
import java.util.BitSet;
import java.util.Optional;

/**
 * Marks a log of a shared storage on which no engine may run until its {@link GapRepair} ends. Only the records from
 * {@code firstLsn} to {@code lastLsn} count; others are left from an interrupted repair.
 *
 * @param lost a bit for each record that is only an outline, as in {@link BitSet#toByteArray}
 */
public record LogGaps(long firstLsn, long lastLsn, Bytes lost) {

    /** The gaps of a damaged log, together with those that it had before; empty if it needs no repair. */
    public static Optional<LogGaps> find(DamagedStorage storage, int log, Optional<LogGaps> earlier) {
        LogGaps known = earlier.orElse(new LogGaps(storage.firstLsn(log), storage.lastLsn(log), Bytes.EMPTY));
        BitSet lost = new BitSet();
        for (long lsn = known.firstLsn; lsn <= known.lastLsn; lsn++) {
            lost.set((int) (lsn - known.firstLsn), !known.isIntact(lsn) || !storage.isIntact(log, lsn));
        }
        return lost.isEmpty()
                ? earlier
                : Optional.of(new LogGaps(known.firstLsn, known.lastLsn, Bytes.wrap(lost.toByteArray())));
    }

    /** Whether a record counts, and has its commands. */
    public boolean isIntact(long lsn) {
        if (lsn < firstLsn || lsn > lastLsn) {
            return false;
        }
        int bit = (int) (lsn - firstLsn);
        return bit / Byte.SIZE >= lost.size() || (lost.get(bit / Byte.SIZE) & (1 << (bit % Byte.SIZE))) == 0;
    }
}
