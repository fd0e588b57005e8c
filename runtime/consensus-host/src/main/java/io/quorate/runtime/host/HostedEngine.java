package io.quorate.runtime.host;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.OperationProgress;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.support.ForwardingHints;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What an engine that runs on this host offers the other parts of its group. Internal.
 *
 * @hidden
 */
public interface HostedEngine extends ForwardingHints {

    /** The lane that applies commands now; empty if there is none. */
    Optional<ApplyLane> applyLane();

    /**
     * Applies the next decided commands without a delay, since a caller waits for their positions. It sends no message,
     * and wakes no sleeping group. Any thread may call this.
     */
    void hurry();

    Listeners listeners();

    /** Releases the log that the snapshot covers, as far as no peer is known to need it. */
    void dropTail();

    /**
     * The engine's status when it was last composed, for frequent callers. Its leader, members and health are up to
     * date; its positions and peers need not be.
     */
    EngineStatus lastStatus();

    /** As {@link EngineStatus#decided}, without composing a status. */
    long decided();

    /** Empty unless the engine is taking a snapshot. */
    Optional<OperationProgress> snapshotProgress();

    /**
     * As {@link ConsensusEngine#read}, without a future.
     *
     * @param reader gets the result on any thread. It must neither block nor throw
     */
    void read(ReadMode mode, Consumer<ReadResult> reader);

    /** The same for any engine. */
    static void read(ConsensusEngine engine, ReadMode mode, Consumer<ReadResult> reader) {
        if (engine instanceof HostedEngine hosted) {
            hosted.read(mode, reader);
        } else {
            engine.read(mode).thenAccept(reader);
        }
    }
}
