package io.quorate.server.node;

import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.Membership;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvStore;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.clock.Clocks;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DigestWorker;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.digest.RebuiltStateMachine;
import io.quorate.server.disk.DiskWatch;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.kv.StandaloneDatabase;
import io.quorate.server.program.NodePrograms;
import io.quorate.server.repair.NodeRepair;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Creates the parts of a node, each by its name in the config. */
@Factory
final class NodeFactory {

    @Singleton
    @Bean(preDestroy = "close")
    DiskWatch diskWatch(NodeConfig config) {
        return new DiskWatch(config);
    }

    /**
     * @param disk looked at before, since the store may need the reserve
     */
    @Singleton
    @Bean(preDestroy = "close")
    KvStore store(NodeConfig config, DiskWatch disk) {
        return new NodeParts(config).openStore();
    }

    @Singleton
    VersionedStore versions(KvStore store) {
        return new VersionedStore(store);
    }

    @Singleton
    @Bean(preDestroy = "close")
    DigestWorker digestWorker(NodeConfig config, VersionedStore store) {
        return new DigestWorker(config, store);
    }

    @Singleton
    StateMachine stateMachine(NodeConfig config, VersionedStore store, DigestWorker worker)
            throws IOException {
        StateMachine machine = new KvStateMachine(store);
        boolean rebuilt = new Rebuild(config.dataDirectory()).loadInto(machine);
        StateMachine digested = worker.digested(machine);
        return rebuilt ? new RebuiltStateMachine(digested) : digested;
    }

    /**
     * @param disk looked at before, since the log may need the reserve
     */
    @Singleton
    @Bean(preDestroy = "close")
    StoredGroup storage(NodeRepair repair, DiskWatch disk) {
        return repair.openStorage();
    }

    @Singleton
    Engines engines(NodeConfig config, DiskWatch disk) {
        return Engines.onClassPath(config::engineSettings).withObjection(disk::lackOfRoom);
    }

    @Singleton
    @Bean(preDestroy = "close")
    Transport transport(NodeConfig config, StoredGroup stored) {
        return new NodeParts(config).connect(stored.storage().incarnation(), stored.firstEngine());
    }

    @Singleton
    @Bean(preDestroy = "close")
    SwitchableEngine engine(
            NodeConfig config,
            Transport transport,
            StoredGroup stored,
            Engines engines,
            StateMachine stateMachine) {
        String first = stored.firstEngine();
        Storage storage = stored.storage();
        return SwitchableEngine.create(
                new EngineContext(
                        config.cluster(),
                        Node.GROUP,
                        0,
                        config.self(),
                        Membership.initial(config.members()),
                        transport,
                        storage,
                        stateMachine,
                        config.engineLimits(),
                        Settings.of(engines.needed(first), config.engineSettings(first)),
                        Objects.hash(storage.incarnation(), System.nanoTime())),
                first,
                engines);
    }

    @Singleton
    @Bean(preDestroy = "close")
    Readers readers(NodeConfig config) {
        return new Readers("reader-" + config.self());
    }

    @Singleton
    @Bean(preDestroy = "close")
    Clocks clocks(NodeConfig config, VersionedStore store) {
        return new Clocks(config.cluster(), config.self(), store::timeMillis);
    }

    @Singleton
    @Bean(preDestroy = "close")
    KvDatabase database(
            NodeConfig config,
            VersionedStore store,
            Readers readers,
            Clocks clocks,
            jakarta.inject.Provider<ConsensusEngine> engine) {
        // Until a program was called, the peers may be older builds, which tell no clock.
        LongSupplier time =
                () ->
                        store.programs().used().isEmpty()
                                ? clocks.proposedMillis()
                                : clocks.comparedMillis();
        return config.mode() == DeploymentMode.STANDALONE
                ? new StandaloneDatabase(
                        store, config.kvLimits(), readers, readers.forWatches(), time)
                : new ReplicatedDatabase(
                        engine.get(),
                        store,
                        config.kvLimits(),
                        readers,
                        readers.forWatches(),
                        time);
    }

    @Singleton
    @Bean(preDestroy = "close")
    NodePrograms programs(
            NodeConfig config,
            VersionedStore store,
            KvDatabase database,
            Clocks clocks,
            jakarta.inject.Provider<ConsensusEngine> engine) {
        boolean alone = config.mode() == DeploymentMode.STANDALONE;
        return new NodePrograms(
                config,
                store.programs(),
                database,
                clocks,
                alone ? Optional.empty() : Optional.of(engine.get()));
    }

    @Singleton
    Footprint footprint(KvDatabase database, Readers readers) {
        return new Footprint(database, readers, System::nanoTime);
    }

    @Singleton
    @Bean(preDestroy = "close")
    HistoryRelease historyRelease(
            NodeConfig config,
            KvDatabase database,
            VersionedStore store,
            jakarta.inject.Provider<ConsensusEngine> engine) {
        boolean alone = config.mode() == DeploymentMode.STANDALONE;
        return new HistoryRelease(
                database, store::outdated, () -> alone || engine.get().status().leading());
    }
}
