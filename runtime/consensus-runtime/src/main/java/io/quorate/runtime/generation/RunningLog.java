package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.LogFormat;
import io.quorate.api.ReplicaLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads the log of a generation while its engine writes it. Unlike {@link SurvivingCommands}, it keeps only a number
 * for each position, since it runs beside the application's state.
 */
final class RunningLog {

    private static final int BATCH_DECISIONS_MAX = 1_024;
    private static final long BATCH_BYTES_MAX = 4 << 20;

    private final Generation generation;
    private final ReplicaLog log;

    /** The last record from before this start of the replica. */
    private final long inheritedLsn;

    /** Negative until it is needed. */
    private volatile long inheritedPosition = -1;

    RunningLog(Generation generation, ReplicaLog log) {
        this.generation = generation;
        this.log = log;
        this.inheritedLsn = log.lastLsn();
    }

    Generation generation() {
        return generation;
    }

    /** The highest position that the log had when it was opened, unless a snapshot covers it. */
    long inheritedPosition(LogFormat format) {
        if (inheritedPosition < 0) {
            long highest = 0;
            for (long lsn = inheritedLsn; lsn >= log.firstLsn(); lsn--) {
                highest = positionsAt(lsn, format).stream().reduce(highest, Math::max);
            }
            inheritedPosition = highest;
        }
        return inheritedPosition;
    }

    /** Empty also if the record has just been released. */
    private Set<Long> positionsAt(long lsn, LogFormat format) {
        Bytes record;
        try {
            record = log.read(lsn);
        } catch (IllegalArgumentException released) {
            return Set.of();
        }
        return format.entries(List.of(format.outline(record)), Optional.empty())
                .epochs()
                .keySet();
    }

    /** Passes on the commands after one position and up to another, which must be decided. */
    void forEachBatch(long after, long upTo, LogFormat format, Consumer<List<Decision>> batches) throws IOException {
        long[] lsns = locate(after, upTo, format);
        Map<Long, Decision> inRecord = new HashMap<>();
        List<Decision> batch = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < lsns.length; i++) {
            if (i == 0 || lsns[i] != lsns[i - 1]) {
                inRecord.clear();
                format.substitute(log.read(lsns[i]), (position, epoch, command) -> {
                    inRecord.put(position, new Decision(position, epoch, command));
                    return Bytes.EMPTY;
                });
            }
            Decision decision = inRecord.get(after + 1 + i);
            if (decision != null) {
                batch.add(decision);
                bytes += decision.command().size();
            }
            boolean isFull = batch.size() == BATCH_DECISIONS_MAX || bytes >= BATCH_BYTES_MAX;
            if (isFull || (i == lsns.length - 1 && !batch.isEmpty())) {
                batches.accept(batch);
                batch = new ArrayList<>();
                bytes = 0;
            }
        }
    }

    /** The newest record of each position, since that one has the decided entry. */
    private long[] locate(long after, long upTo, LogFormat format) throws IOException {
        long[] lsns = new long[Math.toIntExact(Math.max(0, upTo - after))];
        int missing = lsns.length;
        for (long lsn = log.lastLsn(); missing > 0 && lsn >= log.firstLsn(); lsn--) {
            for (long position : positionsAt(lsn, format)) {
                if (position > after && position <= upTo && lsns[(int) (position - after - 1)] == 0) {
                    lsns[(int) (position - after - 1)] = lsn;
                    missing--;
                }
            }
        }
        if (missing > 0) {
            throw new IOException("the log lacks positions between " + after + " and " + upTo);
        }
        return lsns;
    }
}
