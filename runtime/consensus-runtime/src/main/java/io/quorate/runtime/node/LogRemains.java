package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReplicaLog;
import io.quorate.runtime.repair.LogGaps;
import java.util.List;

/** A log with gaps, for a salvage. A replay passes the outline of a lost record, and reading it fails. */
record LogRemains(ReplicaLog log, LogGaps gaps, String folder) implements ReplicaLog {

    @Override
    public void replay(RecordVisitor visitor) {
        for (long lsn = firstLsn(); lsn <= lastLsn(); lsn++) {
            visitor.onRecord(lsn, log.read(lsn));
        }
    }

    @Override
    public Bytes read(long lsn) {
        if (!gaps.isIntact(lsn)) {
            throw new ConsensusError.Corrupt(folder, 0, "record " + lsn + " is damaged").asException();
        }
        return log.read(lsn);
    }

    @Override
    public long firstLsn() {
        return gaps.firstLsn();
    }

    @Override
    public long lastLsn() {
        return gaps.lastLsn();
    }

    @Override
    public long durableLsn() {
        return lastLsn();
    }

    @Override
    public long append(List<Bytes> records) {
        throw readOnly();
    }

    @Override
    public void release(long lsn) {
        throw readOnly();
    }

    private static IllegalStateException readOnly() {
        return new IllegalStateException("no engine can run on a log with gaps");
    }

    @Override
    public int recordBytesMax() {
        return 0;
    }

    @Override
    public void close() {
        log.close();
    }
}
