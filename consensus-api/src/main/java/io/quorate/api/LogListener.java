package io.quorate.api;

/** Receives the progress of a log, on a thread of the storage. Must not block. */
public interface LogListener {

    /** All records up to {@code lsn} are durable. Called with increasing values. */
    void durable(long lsn);

    /**
     * A write or a sync failed. The log has stopped permanently and retries nothing. Records after the last
     * {@link #durable} may or may not be durable. Called at most once.
     */
    void failed(ConsensusError error);
}
