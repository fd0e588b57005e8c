package io.quorate.runtime.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Providers;
import io.quorate.api.StorageContext;
import io.quorate.api.Transport;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.LaneSource;
import io.quorate.runtime.start.ReplicaStart;
import io.quorate.runtime.storage.DamagedStorage;
import io.quorate.runtime.storage.LogFormats;
import io.quorate.runtime.storage.RepairableStorage;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.WalStorageProvider;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a {@link GroupNode} on real files, threads and clocks, after as many repairs as it takes. */
public final class NodeStart {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);

    private final NodePlan plan;
    private final StorageContext context;
    private final NodeEnvironment environment;
    private final LogFormats formats;
    private final Consumer<SharedStorage> onOpened;

    public NodeStart(NodePlan plan) {
        this(plan, storage -> {});
    }

    /** @param onOpened receives the storage before the node uses it */
    NodeStart(NodePlan plan, Consumer<SharedStorage> onOpened) {
        this.plan = plan;
        this.onOpened = onOpened;
        this.context = new StorageContext(
                plan.cluster(), plan.self().id(), SharedStorage.OWNER, plan.folder(), plan.storageSettings());
        this.environment = new NodeEnvironment(
                LaneSource.withThreads(
                        "node-" + plan.self().id(), plan.nodeLimits().applyThreads()),
                Providers.engines().all(),
                System::currentTimeMillis,
                new SecureRandom()::nextLong);
        this.formats = SharedStorage.formats(environment::formatOf);
    }

    public GroupNode start() {
        try {
            boolean repairs = context.settings().bool(WalStorageProvider.REPAIR);
            return ReplicaStart.awaitRepaired(this::startOnce, repairs ? Optional.of(this::repair) : Optional.empty());
        } catch (RuntimeException | Error e) {
            environment.lanes().close();
            throw e;
        }
    }

    private GroupNode startOnce() {
        RepairableStorage files = RepairableStorage.open(context, formats, this::logRepaired);
        @Nullable Transport transport = null;
        try {
            SharedStorage storage = new SharedStorage(files);
            onOpened.accept(storage);
            transport = plan.transports().apply(BootTokens.of(files.storage().opening()), SharedStorage.OWNER);
            return GroupNode.start(plan, environment, storage, transport);
        } catch (RuntimeException | Error e) {
            if (transport != null) {
                transport.close();
            }
            files.storage().close();
            throw e;
        }
    }

    private void repair(ConsensusError.Corrupt damage) {
        LOG.warn("node {} has found: {}", context.node(), damage.message());
        try (DamagedStorage storage = DamagedStorage.open(context, formats)) {
            SharedRepair.confine(storage, damage, environment);
            LOG.warn(
                    "node {} has rewritten its log; a group that has lost records is repaired when it is opened",
                    context.node());
        } catch (IOException e) {
            throw new ConsensusException(
                    new ConsensusError.StorageFailed(context.directory() + " cannot be repaired: " + e), e);
        } catch (ConsensusException e) {
            // Throw the error that names the damaged file, with the reason why it cannot be
            // repaired as the cause.
            throw e.error() instanceof ConsensusError.Corrupt ? new ConsensusException(damage, e) : e;
        }
    }

    private void logRepaired(String what) {
        LOG.warn("node {} is repaired: {}", context.node(), what);
    }
}
