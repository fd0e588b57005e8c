package io.quorate.server.group;

import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.ReservedGroups;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvStore;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Digests;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.digest.RebuiltStateMachine;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.lifecycle.Standalone;
import io.quorate.server.peer.Features;
import io.quorate.server.repair.NodeRepair;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Objects;

/**
 * Creates those components of the key-value group that need a factory method: the config chooses
 * their implementation, or their classes belong to other modules.
 */
@Factory
final class GroupFactory {

    @Singleton
    @Bean(preDestroy = "close")
    KvStore store(NodeRepair.Parts parts) {
        return parts.openStore();
    }

    @Singleton
    VersionedStore versionedStore(KvStore store) {
        return new VersionedStore(store);
    }

    @Singleton
    Features features(NodeConfig config, VersionedStore store) {
        return Features.of(store.programs().available(), !config.allowsDowngrade());
    }

    @Singleton
    @Replicated
    StateMachine stateMachine(NodeConfig config, VersionedStore store, Digests digests)
            throws IOException {
        StateMachine machine = new KvStateMachine(store);
        boolean isRebuilt = new Rebuild(config.dataDirectory()).loadInto(machine);
        StateMachine digested = digests.takenFrom(machine);
        return isRebuilt ? new RebuiltStateMachine(digested) : digested;
    }

    @Singleton
    @Replicated
    @Bean(preDestroy = "close")
    Group group(
            NodeConfig config,
            HistoryGate transport,
            StoredGroup stored,
            Engines engines,
            StateMachine machine) {
        String first = stored.firstEngine();
        Group group =
                GroupBuilder.of(
                                new EngineContext(
                                        config.cluster(),
                                        ReservedGroups.SERVER_STATE,
                                        0,
                                        config.self(),
                                        transport.initialMembers(),
                                        transport,
                                        stored.storage(),
                                        machine,
                                        config.engineLimits(),
                                        Settings.of(
                                                engines.needed(first),
                                                config.engineSettings(first)),
                                        Objects.hash(
                                                stored.storage().incarnation(), System.nanoTime())),
                                first,
                                engines)
                        .addresses(Providers.transports().named(config.transport())::addressProblem)
                        .build();
        transport.guard(() -> group.engine().status().membership(), group::stopFor);
        return group;
    }

    @Singleton
    @Replicated
    SwitchableEngine engine(Group group) {
        return (SwitchableEngine) group.engine();
    }

    @Singleton
    @Standalone
    @Bean(preDestroy = "close")
    ConsensusEngine standaloneEngine(NodeId self, VersionedStore store) {
        return new StandaloneEngine(self, new KvStateMachine(store));
    }
}
