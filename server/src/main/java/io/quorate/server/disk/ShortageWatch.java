package io.quorate.server.disk;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.Shortage;
import io.quorate.kv.KvStore;
import io.quorate.kv.WritePause;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.StopSignal;
import io.quorate.server.thread.Scheduler;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * Asks the log and the store once a second whether they can write. That reveals what the free space does not: an
 * exhausted quota, or a lack of inodes. Stops the node with {@link ConsensusError.DiskFull} when the store needs a
 * restart to write again.
 */
public final class ShortageWatch implements NodeService {

    private static final long PERIOD_MILLIS = 1_000;

    private final KvStore store;
    private final Optional<StoredGroup> log;
    private final DiskMonitor disk;
    private final Scheduler scheduler;
    private final StopSignal stop;

    public ShortageWatch(
            KvStore store, Optional<StoredGroup> log, DiskMonitor disk, Scheduler scheduler, StopSignal stop) {
        this.store = store;
        this.log = log;
        this.disk = disk;
        this.scheduler = scheduler;
        this.stop = stop;
    }

    /**
     * Starts in the first phase of the node's startup, so that writes are refused from the beginning if the store could
     * only be opened read-only.
     */
    @Override
    public Phase phase() {
        return Phase.ENGINE;
    }

    @Override
    public void start() {
        disk.setRefusedWrite(this, store.resumeWrites().map(WritePause::reason));
        scheduler.everyBlocking(PERIOD_MILLIS, this::check);
    }

    @Override
    public void stop() {
        disk.setRefusedWrite(this, Optional.empty());
    }

    private void check() {
        try {
            Optional<WritePause> pause = store.resumeWrites();
            disk.setRefusedWrite(this, pause.map(WritePause::reason).or(this::logShortage));
            if (pause.isPresent() && pause.get().needsReopening()) {
                stop.raise(
                        new ConsensusError.DiskFull("the shortage is over, but the store writes only after a restart: "
                                + pause.get().reason()));
            }
        } catch (ConsensusException e) {
            stop.raise(e.error());
        } catch (UncheckedIOException e) {
            String detail = "the store failed: " + e.getMessage();
            stop.raise(
                    Shortage.of(e).isPresent()
                            ? new ConsensusError.DiskFull(detail)
                            : new ConsensusError.StorageFailed(detail));
        }
    }

    private Optional<String> logShortage() {
        return log.filter(stored -> stored.storage().lacksSpace())
                .map(stored -> "its log has no space for its next segment; a quota may be used up");
    }
}
