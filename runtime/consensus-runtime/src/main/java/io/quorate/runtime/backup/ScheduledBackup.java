package io.quorate.runtime.backup;

import io.quorate.api.Bytes;
import io.quorate.api.StateMachine;
import java.util.OptionalLong;
import java.util.function.Function;

/** Internal: one replica's part in the scheduled backups of its group. Thread-safe. */
public interface ScheduledBackup extends BackupReporter, AutoCloseable {

    /**
     * Wraps the replica's state machine, so that what it applies is recorded. Call it once. Any thread may prepare a
     * snapshot of the result, between two batches.
     *
     * @param times gives the time that a command carries, in milliseconds since 1970
     */
    StateMachine record(StateMachine state, Function<Bytes, OptionalLong> times);

    /** Begins to upload. */
    void start(BackupSubject subject);

    /** Tries for a moment to upload the last commands. Call it after the engine has stopped. */
    @Override
    void close();
}
