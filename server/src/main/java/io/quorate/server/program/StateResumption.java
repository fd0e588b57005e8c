package io.quorate.server.program;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.kv.KvLimits;
import io.quorate.kv.state.RestoredState;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import io.quorate.support.session.ClockReadings;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the first leader of a restored cluster resume the {@link RestoredState}. */
public final class StateResumption implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(StateResumption.class);

    private static final long RETRY_MILLIS = 10;

    private final KvLimits limits;
    private final ConsensusEngine engine;
    private final VersionedStore store;
    private final ReplicatedDatabase database;
    private final ResumptionTime time;
    private final RecurringTask task;

    public StateResumption(
            NodeConfig config,
            ConsensusEngine engine,
            VersionedStore store,
            ReplicatedDatabase database,
            PeerDirectory peers,
            Scheduler scheduler) {
        this.limits = config.kvLimits();
        this.engine = engine;
        this.store = store;
        this.database = database;
        ClockReadings readings = new ClockReadings(scheduler::wallMillis, scheduler::nanoTime);
        peers.onClock(readings::record);
        this.time = new ResumptionTime(readings, scheduler::nanoTime);
        this.task = new RecurringTask(scheduler, RETRY_MILLIS, this::resume);
    }

    @Override
    public void start() {
        store.addListener(this::checkSoon);
        checkSoon();
    }

    /** Why this leader still refuses writes, with the way out; empty if it does not. */
    public Optional<String> obstacle() {
        if (!store.isSuspended()) {
            return Optional.empty();
        }
        EngineStatus status = engine.status();
        if (!status.leading()) {
            return Optional.empty();
        }
        return Optional.of(
                time.awaitsThirdClock(status.membership().members().size())
                        ? "the restored cluster chooses its versions by the time, but the only two"
                                + " known clocks disagree: set the wrong one right, or start a"
                                + " third node"
                        : "the restored cluster has not chosen its versions yet");
    }

    private void checkSoon() {
        if (store.isSuspended()) {
            task.runWithin(0);
        }
    }

    private CompletionStage<Long> resume() {
        if (!store.isSuspended()) {
            return RecurringTask.againAfter(RecurringTask.IDLE);
        }
        EngineStatus status = engine.status();
        OptionalLong nowMillis =
                status.leading() ? time.millis(status.membership().members().size()) : OptionalLong.empty();
        if (nowMillis.isEmpty()) {
            return RecurringTask.againAfter(RETRY_MILLIS);
        }
        return database.execute(RestoredState.resume(nowMillis.getAsLong(), limits), Optional.empty())
                .thenApply(version -> {
                    LOG.info("the restored cluster continues at version {}", version);
                    return RecurringTask.IDLE;
                });
    }
}
