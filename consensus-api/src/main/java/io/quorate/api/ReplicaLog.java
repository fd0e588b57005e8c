package io.quorate.api;

import java.util.List;

/**
 * The append-only log of one group: opaque records at log sequence numbers (LSNs).
 *
 * <p>LSNs of a group are consecutive and start at 1. Records are never modified or truncated. To replace a record, the
 * writer appends a new record, and decides during replay which of the two counts.
 *
 * <p>One thread uses a log at a time, except that any thread may call {@link #read}.
 */
public interface ReplicaLog extends AutoCloseable {

    /**
     * Reads all remaining records, in order. Called once, before the first {@link #append}.
     *
     * <p>The replay includes every record that was reported durable and not released. It may continue with records that
     * were appended but never reported durable, without gaps.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if a record that was durable is damaged or
     *     missing; the log is then not truncated
     */
    void replay(RecordVisitor visitor);

    /**
     * Appends records in order. Does not wait for the disk: {@link LogListener#durable} reports when they are durable,
     * in one call for all records of a sync.
     *
     * @param records each 1 to {@link #recordBytesMax} bytes
     * @return the LSN of the last one
     * @throws ConsensusException with {@link ConsensusError.StorageFailed} if the log has failed or is closed,
     *     {@link ConsensusError.TooLarge}; nothing was appended then
     */
    long append(List<Bytes> records);

    /**
     * Reads a record that was appended and not released, whether or not it is durable yet.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} or {@link ConsensusError.StorageFailed}
     * @throws IllegalArgumentException if there is no such record
     */
    Bytes read(long lsn);

    /** The LSN of the oldest remaining record; one more than {@link #lastLsn} if there is none. */
    long firstLsn();

    /** The LSN of the newest record, 0 if there was never one. */
    long lastLsn();

    /** The largest LSN that is durable together with all earlier ones. */
    long durableLsn();

    /**
     * Releases all records below {@code lsn}. {@link #read} no longer finds them, and their space is freed some time
     * later. They may reappear after a crash.
     *
     * @param lsn at most {@link #durableLsn} + 1; a lower value than before has no effect
     */
    void release(long lsn);

    /** The size of the largest record that can be appended. */
    int recordBytesMax();

    /** Makes all appended records durable, and stops calling the listener. */
    @Override
    void close();

    /** Receives the records of a log, one by one. */
    @FunctionalInterface
    interface RecordVisitor {
        void onRecord(long lsn, Bytes record);
    }
}
