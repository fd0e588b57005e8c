package io.quorate.server.repair;

import io.quorate.api.ConsensusException;
import io.quorate.kv.KvStore;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Standalone;
import io.quorate.server.lifecycle.StopSignal;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the store of a standalone node at its start and in the background. That store has no peers
 * to repair it from. So damage stops the node at once, while the operator may still have a recent
 * copy of its folder.
 */
@Singleton
@Standalone
final class StandaloneScrub implements NodeService {

    private static final Logger LOG = LoggerFactory.getLogger(StandaloneScrub.class);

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
        if (pace.isOn()) {
            store.verify();
            stepAfter(ScrubPace.PAUSE_MILLIS_MIN);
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
