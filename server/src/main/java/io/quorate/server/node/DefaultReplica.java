package io.quorate.server.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvStore;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.housekeeping.Housekeeping;
import io.quorate.runtime.start.Opening;
import io.quorate.server.access.Gate;
import io.quorate.server.backup.NodeBackups;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DigestThread;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.frontend.PortOpener;
import io.quorate.server.group.Consensus;
import io.quorate.server.group.KvGroup;
import io.quorate.server.group.StandaloneEngine;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.lifecycle.Services;
import io.quorate.server.lifecycle.StopSignal;
import io.quorate.server.meter.NodeHistory;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.placement.NamespaceCalls;
import io.quorate.server.repair.NodeRepair;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.replica.NodeResources;
import io.quorate.server.replica.ReplicaHome;
import io.quorate.server.replica.StoredState;
import io.quorate.server.status.EngineReport;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.users.StoredUsers;
import io.quorate.server.users.UserScope;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What is special about the replica of {@code default}. It lies in the node's own folder, has a log and threads of its
 * own, and starts and stops with the node. Its members are the cluster's nodes, so it guards the transport, and speaks
 * for the node: it has the ports, the node's status and the calls about namespaces.
 */
@Factory
final class DefaultReplica {
    /** The replica, once the node's parts have joined it. */
    record Joined(KvReplica replica) {}

    @Singleton
    ReplicaHome home(
            NodeResources node,
            NodeConfig config,
            Services services,
            Optional<StoredGroup> log,
            Scheduler scheduler,
            Readers readers,
            ClientBudget budget,
            UserScope.OfDefault users) {
        return new ReplicaHome(
                node,
                Node.GROUP,
                config,
                services,
                log.map(ReplicaHome.Log::of),
                new ReplicaHome.Threads(scheduler, readers, services.add(new DigestThread())),
                budget,
                users);
    }

    @Singleton
    KvReplica replica(ReplicaHome home, NodeRepair.Parts files, Opening opening) throws IOException {
        NodeConfig config = home.config();
        KvStore store = home.services().addResource(files.openStore());
        VersionedStore versions = new VersionedStore(store);
        StoredState state =
                new StoredState(home, store, versions, new NodeBackups(config, config.openBackups(), versions));
        return new KvReplica(
                state,
                home.log().isPresent()
                        ? replicated(home, state.machine(), opening, files.housekeeping())
                        : standalone(home, state.machine()));
    }

    private static Consensus standalone(ReplicaHome home, StateMachine machine) {
        ConsensusEngine engine = new StandaloneEngine(home.config().self(), home.group(), machine);
        return new Consensus(engine, Optional.empty(), engine::start, engine::close);
    }

    private static Consensus replicated(
            ReplicaHome home, StateMachine machine, Opening opening, Housekeeping housekeeping) {
        NodeConfig config = home.config();
        HistoryGate transport = home.node().history().orElseThrow();
        Engines engines = home.node().engines();
        StoredGroup log = home.log().orElseThrow().stored();
        String first = log.firstEngine();
        EngineContext context = new EngineContext(
                config.cluster(),
                home.group(),
                0,
                config.self(),
                transport.initialMembers(),
                transport,
                log.storage(),
                machine,
                config.engineLimits(),
                Settings.of(engines.needed(first), config.engineSettings(first)),
                Objects.hash(log.storage().incarnation(), System.nanoTime()));
        Group group = GroupBuilder.of(context, first, engines)
                .addresses(config.transportProvider()::addressProblem)
                .housekeeping(housekeeping)
                .joinPoints(transport::belongsTo)
                .build();
        opening.guard(transport, group);
        return Consensus.of(group, group::start, group::close);
    }

    @Singleton
    Joined join(
            KvReplica replica,
            NodeConfig config,
            PortOpener ports,
            List<StatusPart> ofNode,
            Optional<NamespaceCalls> namespaces) {
        replica.serveThrough(ports);
        ofNode.forEach(replica.status()::add);
        namespaces.ifPresent(calls -> {
            calls.addTo(replica.adminCalls().orElseThrow());
            group(replica).leader().checkLeavers(calls::checkLeaver);
        });
        replica.consensus().group().ifPresent(group -> group.serveRebuilds(() -> doubt(replica, config)));
        return new Joined(replica);
    }

    /** Why this node's snapshot may be wrong, so that no peer must get it. */
    private static Optional<String> doubt(KvReplica replica, NodeConfig config) {
        if (replica.divergence().divergence().isPresent()) {
            return Optional.of("its own state has diverged");
        }
        return new Rebuild(config.dataDirectory())
                .position()
                .map(any -> "it was rebuilt, and has taken no snapshot since");
    }

    // The parts on which the node's own build. The replica starts them and has them in its status,
    // so each is a bean of its own type only.

    @Singleton
    @Replicated
    Group group(KvReplica replica) {
        return replica.consensus().group().orElseThrow();
    }

    @Singleton
    ConsensusEngine engine(KvReplica replica) {
        return replica.engine();
    }

    @Singleton
    @Bean(typed = KvGroup.class)
    KvGroup kvGroup(KvReplica replica) {
        return replica.group();
    }

    @Singleton
    KvStore store(KvReplica replica) {
        return replica.store();
    }

    @Singleton
    VersionedStore versions(KvReplica replica) {
        return replica.versions();
    }

    @Singleton
    ReplicatedDatabase database(KvReplica replica) {
        return replica.group().database();
    }

    @Singleton
    PeerDirectory peers(KvReplica replica) {
        return replica.peers();
    }

    @Singleton
    @Bean(typed = OpenPorts.class)
    OpenPorts ports(KvReplica replica) {
        return replica.ports();
    }

    @Singleton
    @Bean(typed = EngineReport.class)
    EngineReport engineReport(KvReplica replica) {
        return replica.engineReport();
    }

    @Singleton
    @Bean(typed = NodeHistory.class)
    NodeHistory history(KvReplica replica) {
        return replica.history();
    }

    @Singleton
    @Bean(typed = StoredUsers.class)
    StoredUsers users(KvReplica replica) {
        return replica.users();
    }

    @Singleton
    Gate gate(KvReplica replica) {
        return replica.gate();
    }

    @Singleton
    MeterRegistry registry(KvReplica replica) {
        return replica.pages().registry();
    }

    @Singleton
    StopSignal stopSignal(KvReplica replica) {
        return replica.stopSignal();
    }
}
