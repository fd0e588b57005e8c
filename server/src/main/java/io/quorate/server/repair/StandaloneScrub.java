package io.quorate.server.repair;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.kv.KvStore;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Standalone;
import io.quorate.server.lifecycle.StopSignal;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the store of a standalone node at its start and in the background. That store has no peers to repair it from.
 * So damage stops the node at once, while the operator may still have a recent copy of its folder.
 */
@Singleton
@Standalone
final class StandaloneScrub implements NodeService {

    private static final Logger LOG = LoggerFactory.getLogger(StandaloneScrub.class);

    private static final long FOLDER_CHECK_MILLIS = 500;

    private final NodeConfig config;
    private final KvStore store;
    private final Scheduler scheduler;
    private final StopSignal stop;
    private final ScrubPace pace;

    StandaloneScrub(NodeConfig config, KvStore store, Scheduler scheduler, StopSignal stop) {
        this.config = config;
        this.store = store;
        this.scheduler = scheduler;
        this.stop = stop;
        this.pace = ScrubPace.of(config);
    }

    @Override
    public void start() {
        new StoreFolder(config.dataDirectory()).mark();
        Path folder = config.dataDirectory().resolve(NodeConfig.STORE_FOLDER);
        if (Files.exists(folder)) {
            scheduler.everyBlocking(FOLDER_CHECK_MILLIS, () -> checkExists(folder));
        }
        if (pace.isOn()) {
            store.verify();
            stepAfter(ScrubPace.PAUSE_MILLIS_MIN);
        }
    }

    /** The store would go on writing to its open files. */
    private void checkExists(Path folder) {
        if (Files.notExists(folder)) {
            stop.raise(new ConsensusError.StorageFailed("the folder "
                    + folder
                    + " was deleted or moved while it was in use; put it back and restart, or else restore a backup"));
        }
    }

    private void stepAfter(long millis) {
        scheduler.after(millis, () -> scheduler.blocking(this::step));
    }

    private void step() {
        long begun = scheduler.nanoTime();
        try {
            store.scrub();
        } catch (ConsensusException e) {
            stop.raise(e.error());
            return;
        } catch (UncheckedIOException e) {
            LOG.warn("the scrub skips a file of the store: {}", e.getMessage());
        }
        stepAfter(pace.pauseMillis(scheduler.nanoTime() - begun));
    }
}
