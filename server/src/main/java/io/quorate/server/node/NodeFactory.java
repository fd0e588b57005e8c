package io.quorate.server.node;

import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.quorate.api.EngineProvider;
import io.quorate.api.Settings;
import io.quorate.api.Transport;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredEngines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.history.GroupSettings;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.start.Opening;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.disk.DiskMonitor;
import io.quorate.server.history.FoundingFiles;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.lifecycle.Standalone;
import io.quorate.server.peer.NoTransport;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.repair.NodeRepair;
import io.quorate.server.thread.DaemonThreads;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Creates those parts that belong to the node and not to one group: its log storage, transport, users, connections and
 * thread pools.
 */
@Factory
final class NodeFactory {
    private static final long IDLE_CONNECTIONS_PERIOD_MILLIS = 60_000;

    @Singleton
    @Replicated
    @Bean(preDestroy = "close")
    StoredGroup storage(NodeRepair repair) {
        return repair.openStorage();
    }

    @Singleton
    Engines engines(NodeConfig config, DiskMonitor disk) {
        return Engines.onClassPath(config::engineSettings).withObjection(disk::lackOfSpace);
    }

    @Singleton
    @Replicated
    @Bean(preDestroy = "close")
    HistoryGate transport(
            NodeConfig config, NodeRepair.Parts parts, StoredGroup stored, Engines engines, Opening opening) {
        EngineProvider first = engines.needed(stored.firstEngine());
        Settings settings = Settings.of(first, config.engineSettings(first.name()));
        HistoryStore store = HistoryStore.ofGroup(
                config.self(), stored.storage(), stored.enginesByLog().keySet(), true);
        opening.check(stored.storage(), store);
        store.followBoots(() -> StoredEngines.read(stored.firstEngine(), stored.storage()::note, Node.GROUP)
                .byLog()
                .keySet());
        // The status has the problems, and its concerns are logged.
        HistoryGate.Setup setup = new HistoryGate.Setup(
                config.cluster(),
                config.members(),
                GroupSettings.of(first, settings),
                new FoundingFiles(config).rule(store.isEmpty()),
                problem -> {});
        return HistoryGate.onPool(
                parts.housekeeping(), setup, store, boot -> parts.connect(boot, stored.firstEngine()));
    }

    @Singleton
    @Standalone
    Transport noTransport() {
        return new NoTransport();
    }

    @Singleton
    ClientBudget clientBudget(NodeConfig config) {
        return ProcessLimits.current().clientBudget(config);
    }

    @Singleton
    @Bean(preDestroy = "close")
    PeerConnections connections(NodeCredentials credentials, Optional<HistoryGate> history, Scheduler scheduler) {
        Supplier<KvSecurity> own = () -> credentials
                .asClient()
                .withHistory(history.flatMap(gate -> gate.status().id()));
        // A thread for each new connection: a blocked disk check must not delay forwarding.
        Executor connector =
                task -> DaemonThreads.named("peer-connector").newThread(task).start();
        PeerConnections connections =
                new PeerConnections(address -> PeerConnections.open(own.get(), address), connector, scheduler);
        scheduler.everyBlocking(IDLE_CONNECTIONS_PERIOD_MILLIS, connections::closeIdle);
        credentials.onChange(connections::renew);
        return connections;
    }

    @Singleton
    @Bean(preDestroy = "close")
    Readers readers() {
        return new Readers();
    }
}
