package io.quorate.server.program;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.ProgramUse;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the {@link VersionedStore#UPGRADE upgrade of the state} once every member supports it. The upgrade rules out
 * a downgrade, since older builds cannot read the new state. So a cluster that is hardly used, with fewer than
 * {@link #POSITION_MIN} applied positions, is left as it is, unless it has keys that expire.
 */
public final class StateUpgrade implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(StateUpgrade.class);

    static final long POSITION_MIN = 1_000;

    /** The delay between checks while commands are being applied but the upgrade is not possible yet. */
    private static final long PAUSE_MILLIS = 100;

    private final KvLimits limits;
    private final ConsensusEngine engine;
    private final VersionedStore store;
    private final ReplicatedDatabase database;
    private final PeerDirectory peers;
    private final RecurringTask task;

    public StateUpgrade(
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
        this.peers = peers;
        this.task = new RecurringTask(scheduler, PAUSE_MILLIS, this::proposeIfPossible);
    }

    @Override
    public void start() {
        store.addListener(() -> {
            if (!store.isUpgraded() && isDue()) {
                task.runWithin(PAUSE_MILLIS);
            }
        });
    }

    private boolean isDue() {
        ProgramUse expiry = store.programs().used().get(TimeToLive.ID.name());
        return store.appliedPosition() >= POSITION_MIN
                || (expiry != null && expiry.members().size() > 1);
    }

    private CompletionStage<Long> proposeIfPossible() {
        EngineStatus status = engine.status();
        List<NodeId> members = MemberPrograms.idsOf(status);
        // The upgrade would delete, in a single command, all old versions that are still stored
        // although they have left the history. So wait until ordinary commands have deleted them.
        if (store.isUpgraded()
                || store.outdated() > 0
                || !status.leading()
                || !peers.allSupport(VersionedStore.UPGRADE, members)) {
            return RecurringTask.againAfter(RecurringTask.IDLE);
        }
        return database.execute(new KvCommand.Run(VersionedStore.UPGRADE, List.of(), limits, members), Optional.empty())
                .thenApply(version -> {
                    LOG.info(
                            "the state has format {} from version {} on; older builds cannot read it",
                            VersionedStore.UPGRADE.version(),
                            version);
                    return RecurringTask.IDLE;
                });
    }
}
