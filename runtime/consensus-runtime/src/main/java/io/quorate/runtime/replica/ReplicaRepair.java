package io.quorate.runtime.replica;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineFactory;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import io.quorate.runtime.housekeeping.Housekeeping;
import io.quorate.runtime.repair.RepairableGroup;
import io.quorate.runtime.repair.Scrubber;
import io.quorate.runtime.session.ReplicaSessions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repairs and scrubs the storage of a {@code Replica}, and logs what it finds. */
final class ReplicaRepair {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);

    private final RepairableGroup files;
    private final StorageProvider provider;
    private final NodeId self;

    private ReplicaRepair(RepairableGroup files, StorageProvider provider, NodeId self) {
        this.files = files;
        this.provider = provider;
        this.self = self;
    }

    /** Empty if the engine, the storage or the factory supports no repair, or that is turned off. */
    static Optional<ReplicaRepair> of(ReplicaPlan plan, Housekeeping housekeeping) {
        StorageContext context = plan.storageContext();
        if (!RepairableGroup.isOn(plan.storage(), context.settings())
                || plan.engine().logFormat().isEmpty()) {
            return Optional.empty();
        }
        return enginesOf(plan.engineFactory())
                .map(engines -> new ReplicaRepair(
                        new RepairableGroup(context, 0, engines, housekeeping), plan.storage(), context.node()));
    }

    /**
     * The engines that may have written to the storage, whose log formats a repair needs. Empty for a third-party
     * factory, which may keep further logs in the storage that a repair would drop.
     */
    private static Optional<Engines> enginesOf(Optional<EngineFactory> factory) {
        if (factory.isEmpty()) {
            return Optional.of(Engines.onClassPath(name -> Map.of()));
        }
        return factory.get() instanceof SwitchableEngineFactory switchable
                ? Optional.of(switchable.engines())
                : Optional.empty();
    }

    /** A provider that opens the storage with the redundant files that a repair needs. */
    StorageProvider storage() {
        return new RepairableProvider();
    }

    /**
     * Repairs the closed storage. Blocks until peers have supplied the missing data.
     *
     * @param applied the last applied position of the state machine
     * @param transports creates a transport from the value for {@link Handshake#incarnation} and the name of the engine
     *     that the group began with
     */
    void repair(
            ConsensusError.Corrupt damage,
            long applied,
            List<Member> members,
            BiFunction<UUID, String, Transport> transports) {
        logProgress("has found: " + damage.message());
        try {
            files.repair(damage, OptionalLong.of(applied), members, transports::apply, this::logProgress)
                    .ifPresent(source ->
                            logRepaired(damage.file() + " was damaged or missing, and the repair took " + source));
        } catch (ConsensusException e) {
            if (e.error() instanceof ConsensusError.Corrupt) {
                // Throw the error that names the damaged file, with the reason why it cannot be
                // repaired as the cause.
                throw new ConsensusException(damage, e);
            }
            throw e;
        }
    }

    /**
     * Scans the open storage for damage, and supplies repair data to peers whose storage is damaged, until the result
     * is closed.
     */
    AutoCloseable scrub(ConsensusEngine engine, Transport transport, ReplicaSessions sessions) {
        return files.startScrubber(engine, transport, new ScrubbedReplica(engine, transport, sessions));
    }

    private void logProgress(String progress) {
        LOG.warn("node {} {}", self, progress);
    }

    private void logRepaired(String what) {
        LOG.warn("node {} is repaired: {}", self, what);
    }

    private final class ScrubbedReplica implements Scrubber.Owner {
        private final ConsensusEngine engine;
        private final Transport transport;
        private final ReplicaSessions sessions;

        ScrubbedReplica(ConsensusEngine engine, Transport transport, ReplicaSessions sessions) {
            this.engine = engine;
            this.transport = transport;
            this.sessions = sessions;
        }

        @Override
        public long scrubState() {
            return 0;
        }

        @Override
        public void proposeBlank() {
            sessions.proposeBlank();
        }

        @Override
        public void withdraw(ConsensusError why) {
            sessions.fail(why);
            transport.close();
        }

        @Override
        public void repaired(String what) {
            logRepaired(what);
        }

        @Override
        public void stop(ConsensusError why) {
            String remedy = why instanceof ConsensusError.Corrupt ? ", and a restart repairs what it can" : "";
            LOG.error("node {} stops{}: {}", self, remedy, why.message());
            sessions.fail(why);
            engine.close();
        }
    }

    /**
     * The provider of the storage {@code wal}, except that the storage it opens also keeps the redundant files that a
     * repair needs.
     */
    private final class RepairableProvider implements StorageProvider {
        @Override
        public String name() {
            return provider.name();
        }

        @Override
        public String description() {
            return provider.description();
        }

        @Override
        public boolean survivesProcess() {
            return provider.survivesProcess();
        }

        @Override
        public Storage open(StorageContext context) {
            return files.openStorage(context, ReplicaRepair.this::logRepaired);
        }

        @Override
        public void destroy(StorageContext context) {
            provider.destroy(context);
        }
    }
}
