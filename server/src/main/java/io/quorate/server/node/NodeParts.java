package io.quorate.server.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Handshake;
import io.quorate.api.Membership;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportLimits;
import io.quorate.api.TransportProvider;
import io.quorate.api.internal.DurableFiles;
import io.quorate.config.reader.Part;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.history.FirstEngine;
import io.quorate.runtime.housekeeping.Housekeeping;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.digest.RebuiltStateMachine;
import io.quorate.server.kv.CommandCheck;
import io.quorate.server.repair.NodeRepair;
import io.quorate.server.trial.EngineTrial;
import io.quorate.server.trial.TrialState;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the store, the storage and the transport, both for a starting node and for its repair. */
public record NodeParts(NodeConfig config, Housekeeping housekeeping) implements NodeRepair.Parts {

    private static final Logger LOG = LoggerFactory.getLogger(NodeParts.class);

    public NodeParts(NodeConfig config) {
        this(config, new Housekeeping(config.self()));
    }

    @Override
    public KvStore openStore() {
        return openStore(KvStoreProvider::open);
    }

    /** Opens the store of a further namespace, which shares the memory of the node's first. */
    public KvStore openStoreBeside(KvStore first) {
        return openStore((provider, context) -> provider.openBeside(first, context));
    }

    private KvStore openStore(BiFunction<KvStoreProvider, KvStoreContext, KvStore> opening) {
        KvStoreProvider provider = KvStoreProvider.all().named(config.store());
        if (provider.survivesProcess()) {
            createFolder();
        }
        KvStore store = opening.apply(
                provider,
                new KvStoreContext(
                        config.dataDirectory().resolve(NodeConfig.STORE_FOLDER),
                        config.kvLimits(),
                        config.mode() == DeploymentMode.STANDALONE,
                        Settings.of(provider, config.settingsOf(NodeConfig.STORE))));
        try {
            if (NodeRepair.isOn(config)) {
                store.verify();
            }
            return store;
        } catch (RuntimeException e) {
            try (store) {
                throw e;
            }
        }
    }

    /** A store of a plugin would create the node's folder with the rights of the umask. */
    private void createFolder() {
        try {
            DurableFiles.createDirectories(config.dataDirectory());
        } catch (IOException e) {
            throw new ConsensusException(
                    new ConsensusError.StorageFailed("cannot create " + config.dataDirectory() + ": " + e), e);
        }
    }

    @Override
    public boolean isInStore(ConsensusError.Corrupt damage) {
        return RecoveryAdvice.isInStore(config.dataDirectory(), damage);
    }

    @Override
    public StorageContext storageContext() {
        boolean isNew = (config.keepsLog() || isLearner()) && !new NodeFolder(config.dataDirectory()).hasLog();
        return config.storageContext(isNew ? askFirstEngine() : config.engine());
    }

    private boolean isLearner() {
        return config.members().stream().anyMatch(member -> member.id().equals(config.self()) && !member.isVoter());
    }

    /** The engine that the cluster began with. The config may name a later one. */
    String askFirstEngine() {
        Optional<String> first = new FirstEngine(
                        config.cluster(), config.self(), Membership.initial(config.members()), this::connect)
                .ask(config.engine(), Providers.engines().names());
        if (first.isEmpty() && isLearner()) {
            LOG.warn(
                    "node {} could not get the cluster's first engine from any member, so it takes {}; if the others refuse it for its engine, empty its folder and start it again while they are up",
                    config.self(),
                    config.engine());
        }
        return first.orElse(config.engine());
    }

    /**
     * What the log of the stopped node says, whatever its store holds; empty if it has no log.
     *
     * @throws io.quorate.api.ConsensusException if the log is damaged or in use
     */
    Optional<EngineTrial.Found> readLog() {
        StorageProvider storages = Providers.storages().named(config.storage());
        StorageContext context = config.storageContext(config.engine());
        if (!storages.survivesProcess()) {
            // Such a storage has no files for a trial.
            try (StoredGroup stored = StoredGroup.open(storages::open, context, Node.GROUP)) {
                return Optional.of(EngineTrial.Found.in(stored, config.members()));
            }
        }
        if (!new NodeFolder(config.dataDirectory()).hasLog()) {
            return Optional.empty();
        }
        return Optional.of(EngineTrial.run(
                storages,
                context,
                config.members(),
                config::engineSettings,
                new RebuiltStateMachine(new TrialState(Long.MAX_VALUE))));
    }

    @Override
    public Transport connect(UUID incarnation, String firstEngine) {
        int usual = TransportLimits.DEFAULT.payloadBytesMax();
        int needed = config.engineLimits().commandBytesMax() + CommandCheck.MESSAGE_OVERHEAD_BYTES;
        // Older releases refuse a peer that announces another payload limit, so it is raised only
        // for a transport that carries no more than its limit.
        Transport transport = connect(incarnation, firstEngine, usual);
        if (transport.carriedBytesMax() >= needed) {
            return transport;
        }
        transport.close();
        return connect(incarnation, firstEngine, needed);
    }

    private Transport connect(UUID incarnation, String firstEngine, int payloadBytesMax) {
        Engines engines = Engines.onClassPath(config::engineSettings);
        TransportProvider provider = config.transportProvider();
        TransportLimits usual = TransportLimits.DEFAULT;
        long queueBytes = ProcessLimits.current().scaled(usual.queueBytesMax());
        TransportLimits limits =
                new TransportLimits(payloadBytesMax, usual.queueEnvelopesMax(), Math.max(payloadBytesMax, queueBytes));
        return provider.create(new TransportContext(
                new Handshake(
                        config.cluster(),
                        config.self(),
                        incarnation,
                        firstEngine,
                        engines.needed(firstEngine).protocolVersion(),
                        limits.payloadBytesMax()),
                Membership.initial(config.members())
                        .member(config.self())
                        .orElseThrow()
                        .address(),
                config.members(),
                limits,
                Settings.of(provider, config.settingsOf(Part.TRANSPORT))));
    }
}
