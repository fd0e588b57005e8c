package io.quorate.server.group;

import io.micronaut.context.BeanProvider;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.ReservedGroups;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.Transport;
import io.quorate.kv.KvStore;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.server.backup.NodeBackups;
import io.quorate.server.clock.Clocks;
import io.quorate.server.config.BackupConfig;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Digests;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.digest.RebuiltStateMachine;
import io.quorate.server.lifecycle.NodeWide;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.lifecycle.Standalone;
import io.quorate.server.peer.Features;
import io.quorate.server.repair.NodeRepair;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Objects;

/**
 * Creates what lies beneath the {@link KvGroup}: the store, the state machine, and the {@link
 * Group} with its engine.
 */
@Factory
final class GroupFactory {

    @Singleton
    @NodeWide
    GroupHome home(NodeConfig config) {
        return new GroupHome(ReservedGroups.SERVER_STATE, config.dataDirectory());
    }

    @Singleton
    @Bean(preDestroy = "close")
    @NodeWide
    KvStore store(NodeRepair.Parts parts) {
        return parts.openStore();
    }

    @Singleton
    @NodeWide
    VersionedStore versionedStore(KvStore store) {
        return new VersionedStore(store);
    }

    @Singleton
    @Bean(preDestroy = "close")
    @NodeWide
    NodeBackups backups(NodeConfig config, VersionedStore store, BeanProvider<Clocks> clocks) {
        return new NodeBackups(config, BackupConfig.open(config), store, clocks);
    }

    @Singleton
    Features features(NodeConfig config, VersionedStore store) {
        return Features.of(store.programs().available(), !config.allowsDowngrade());
    }

    @Singleton
    @Replicated
    StateMachine stateMachine(
            GroupHome home,
            VersionedStore store,
            Digests digests,
            NodeBackups backups,
            StoredGroup stored)
            throws IOException {
        StateMachine machine = new KvStateMachine(store);
        boolean isRebuilt = new Rebuild(home.folder()).loadInto(machine);
        StateMachine digested =
                backups.record(digests.takenFrom(machine), stored.storage().incarnation());
        return isRebuilt ? new RebuiltStateMachine(digested) : digested;
    }

    @Singleton
    @Replicated
    @Bean(preDestroy = "close")
    @NodeWide
    Group group(
            GroupHome home,
            NodeConfig config,
            HistoryGate transport,
            StoredGroup stored,
            Engines engines,
            StateMachine machine) {
        Group group =
                assemble(
                        home,
                        config,
                        transport,
                        transport.initialMembers(),
                        stored,
                        engines,
                        machine);
        transport.guard(() -> group.engine().status().membership(), group::stopFor);
        return group;
    }

    /** Builds a group on a transport and a log storage that other groups may share. */
    static Group assemble(
            GroupHome home,
            NodeConfig config,
            Transport transport,
            Membership initialMembers,
            StoredGroup stored,
            Engines engines,
            StateMachine machine) {
        String first = stored.firstEngine();
        EngineContext context =
                new EngineContext(
                        config.cluster(),
                        home.number(),
                        0,
                        config.self(),
                        initialMembers,
                        transport,
                        stored.storage(),
                        machine,
                        config.engineLimits(),
                        Settings.of(engines.needed(first), config.engineSettings(first)),
                        Objects.hash(stored.storage().incarnation(), System.nanoTime()));
        return GroupBuilder.of(context, first, engines)
                .addresses(Providers.transports().named(config.transport())::addressProblem)
                .build();
    }

    @Singleton
    @Replicated
    @NodeWide
    GroupLifecycle lifecycle(Group group) {
        return new GroupLifecycle(group::start, group::close);
    }

    @Singleton
    @Standalone
    GroupLifecycle standaloneLifecycle(ConsensusEngine engine) {
        return new GroupLifecycle(engine::start, engine::close);
    }

    @Singleton
    @Replicated
    SwitchableEngine engine(Group group) {
        return (SwitchableEngine) group.engine();
    }

    @Singleton
    @Standalone
    @Bean(preDestroy = "close")
    ConsensusEngine standaloneEngine(
            GroupHome home, NodeId self, VersionedStore store, NodeBackups backups)
            throws IOException {
        return new StandaloneEngine(
                self, home.number(), backups.recordStandalone(new KvStateMachine(store)));
    }
}
