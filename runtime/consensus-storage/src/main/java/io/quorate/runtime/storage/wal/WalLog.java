package io.quorate.runtime.storage.wal;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.runtime.Invariant;
import java.util.List;

/** The open {@link ReplicaLog} of one group in a {@code WalStorage}. */
public final class WalLog implements ReplicaLog {

    private final GroupLog records;
    private final CommitLane lane;
    private final LogListener listener;

    private final Runnable onRelease;
    private final Runnable onClose;
    private volatile boolean closed;

    /** Held during calls of the listener. Guards the two fields below. */
    private final Object listenerLock = new Object();

    private long reportedLsn;
    private boolean hasReportedFailure;

    public WalLog(GroupLog records, CommitLane lane, LogListener listener, Runnable onRelease, Runnable onClose) {
        this.records = records;
        this.lane = lane;
        this.listener = listener;

        this.onRelease = onRelease;
        this.onClose = onClose;
        this.reportedLsn = records.durableLsn();
    }

    @Override
    public void replay(RecordVisitor visitor) {
        long last = records.lastLsn();
        for (long lsn = records.firstLsn(); lsn <= last; lsn++) {
            visitor.onRecord(lsn, records.read(lsn));
        }
    }

    @Override
    public long append(List<Bytes> batch) {
        for (Bytes record : batch) {
            if (record.isEmpty() || record.size() > recordBytesMax()) {
                throw new ConsensusError.TooLarge("record", record.size(), recordBytesMax()).asException();
            }
        }
        if (closed) {
            throw new ConsensusError.StorageFailed("the log is closed").asException();
        }
        long last = lane.append(records, batch);
        Invariant.check(
                last == records.lastLsn(), "record %d is not the last one: two threads append to one log", last);
        return last;
    }

    /** Notifies the listener of newly durable records, or of a failure. Called on the commit executor. */
    public void notifyListener() {
        synchronized (listenerLock) {
            if (closed || hasReportedFailure) {
                return;
            }
            long durable = records.durableLsn();
            Invariant.check(durable >= reportedLsn, "record %d was durable, and now only %d is", reportedLsn, durable);
            if (durable > reportedLsn) {
                reportedLsn = durable;
                listener.durable(durable);
            }
            ConsensusError failure = lane.failure();
            if (failure != null && !closed) {
                hasReportedFailure = true;
                listener.failed(failure);
            }
        }
    }

    @Override
    public Bytes read(long lsn) {
        return records.read(lsn);
    }

    @Override
    public long firstLsn() {
        return records.firstLsn();
    }

    @Override
    public long lastLsn() {
        return records.lastLsn();
    }

    @Override
    public long durableLsn() {
        return records.durableLsn();
    }

    @Override
    public void release(long lsn) {
        if (records.release(lsn)) {
            onRelease.run();
        }
    }

    @Override
    public int recordBytesMax() {
        return WalFormat.RECORD_BYTES_MAX;
    }

    @Override
    public void close() {
        synchronized (listenerLock) {
            if (closed) {
                return;
            }
            closed = true;
        }
        onClose.run();
    }
}
