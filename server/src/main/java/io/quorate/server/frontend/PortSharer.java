package io.quorate.server.frontend;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.server.catalog.CatalogEntry;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.route.NamespaceAddresses;
import io.quorate.server.route.Router;
import io.quorate.server.route.ServedReplica;
import io.quorate.server.route.ServedReplicas;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Serves a further namespace at the node's ports, for as long as this replica can. */
public final class PortSharer implements FrontEndOpener, NodeService {
    private static final long RETRY_MILLIS = 1_000;

    /** The parts of the node that bring clients to its replicas. */
    @Singleton
    public record SharedPorts(
            OpenPorts open,
            Router router,
            ServedReplicas served,
            NamespaceAddresses addresses,
            PeerDirectory peers,
            Scheduler scheduler) {}

    private final SharedPorts node;
    private final CatalogEntry namespace;
    private final ConsensusEngine engine;
    private final HealthReports health;

    private final RecurringTask switching;
    private final Map<String, ServedReplica> byProtocol = new ConcurrentHashMap<>();
    private volatile boolean canServe;
    private boolean wasLeading;

    public PortSharer(
            SharedPorts node,
            CatalogEntry namespace,
            ConsensusEngine engine,
            HealthReports health,
            Scheduler scheduler) {
        this.node = node;
        this.namespace = namespace;
        this.engine = engine;
        this.health = health;

        this.switching = new RecurringTask(
                scheduler, RETRY_MILLIS, () -> CompletableFuture.supplyAsync(this::switchClients, scheduler::blocking));
    }

    @Override
    public KvFrontEnd open(String protocol, FrontEndContext context) {
        KvFrontEnd port = node.open().frontEnd(protocol).orElseThrow();
        ServedReplica replica = new ServedReplica(namespace.name(), port, context, node.scheduler());
        byProtocol.put(protocol, replica);
        return replica;
    }

    @Override
    public NamespaceRouter router() {
        return node.router();
    }

    @Override
    public String addressOf(Member member, String protocol) {
        return node.addresses().of(namespace.get(), protocol, member.id());
    }

    @Override
    public KvService administration(KvService calls, MemberAddresses members) {
        return new NamespaceAdministration(calls, members);
    }

    /** Clients come once all other parts run, and are sent elsewhere before any of those stops. */
    @Override
    public Phase phase() {
        return Phase.PAGES;
    }

    @Override
    public void start() {
        node.served().add(namespace.created().getId(), byProtocol, health::update);
        health.onUpdate(this::check);
    }

    /** Runs on the scheduler. */
    private void check() {
        EngineStatus status = engine.status();
        boolean able = status.health() == EngineStatus.Health.STARTING ? canServe : isAble(status);
        if (able != canServe || status.leading() != wasLeading) {
            wasLeading = status.leading();
            node.peers().announceChange();
        }
        if (able != canServe) {
            canServe = able;
            switching.runWithin(0);
        }
    }

    private boolean isAble(EngineStatus status) {
        return health.state() != ServingState.STOPPED
                && namespace
                        .listed()
                        .filter(entry -> isInService(entry, status.node(), status.membership()))
                        .isPresent();
    }

    /** A learner may be far behind. A voter that has missed its removal learns it from the catalog. */
    public static boolean isInService(Namespace entry, NodeId self, Membership members) {
        boolean hasLeft = entry.getPhase() == Namespace.Phase.SETTLED
                && !entry.getNodesList().contains(self.value());
        return entry.getReady()
                && !entry.getEnding()
                && !hasLeft
                && members.voters().contains(self)
                && !isAloneByMistake(entry, members);
    }

    /**
     * Whether a sole voter lacks members that its group has had, as an old copy of its folder may. It needs no peer to
     * decide, so none would stop it in time.
     */
    private static boolean isAloneByMistake(Namespace entry, Membership members) {
        return members.voters().size() == 1
                && entry.getNodesList().stream()
                        .anyMatch(node -> !entry.getJoiningList().contains(node)
                                && !members.voters().contains(NodeId.of(node)));
    }

    private long switchClients() {
        byProtocol.values().forEach(replica -> replica.serveClients(canServe));
        return RecurringTask.IDLE;
    }

    @Override
    public void stop() {
        node.served().remove(namespace.created().getId());
        node.peers().announceChange();
    }
}
