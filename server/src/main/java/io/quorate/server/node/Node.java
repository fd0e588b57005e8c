package io.quorate.server.node;

import io.micronaut.context.ApplicationContext;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Providers;
import io.quorate.api.StateMachine;
import io.quorate.api.Transport;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.KvStore;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.access.Gate;
import io.quorate.server.access.UsersFile;
import io.quorate.server.admin.AdminService;
import io.quorate.server.admin.Backups;
import io.quorate.server.clock.Clocks;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DigestWorker;
import io.quorate.server.digest.DivergenceMark;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.digest.ReplicaState;
import io.quorate.server.disk.DiskWatch;
import io.quorate.server.kv.DatabaseService;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.FaultyDatabase;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.kv.StandaloneDatabase;
import io.quorate.server.kv.Watches;
import io.quorate.server.log.EventLog;
import io.quorate.server.observe.NodeView;
import io.quorate.server.observe.Observer;
import io.quorate.server.program.NodePrograms;
import io.quorate.server.repair.NodeRepair;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node. Its parts start from the inside out, and end from the outside in. */
public final class Node implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    /** The only group of a key-value server. */
    public static final int GROUP = 0;

    /** The group of the messages between clocks; that of {@link ToldAddresses} is in between. */
    private static final int CLOCKS = GROUP + 2;

    /** The group of the lists of programs. */
    private static final int PROGRAMS = GROUP + 8;

    private final NodeConfig config;
    private final ApplicationContext context;
    private final Optional<UsersFile> users;
    private final Gate gate;
    private final NodeRepair repair;
    private @Nullable Transport transport;
    private @Nullable SwitchableEngine engine;
    private @Nullable Watches watches;

    private final StopSignal stop;
    private final ToldAddresses addresses;
    private final FrontEnds frontEnds;
    private @Nullable Observer observer;
    private @Nullable Backups backups;
    private boolean killed;
    private volatile ConsensusError.@Nullable Diverged diverged;

    private Node(NodeConfig config, Optional<UsersFile> users, NodeRepair repair) {
        this.config = config;
        this.context = NodeBeans.of(config, repair);
        this.users = users;
        this.repair = repair;
        this.gate = new Gate(users, config.admin(), Instant::now);
        this.stop = new StopSignal(config.self());
        this.addresses = new ToldAddresses(config);
        this.frontEnds = new FrontEnds(config, gate, addresses::of);
    }

    /**
     * Starts a node, after a repair of its files if they are damaged, which may wait for peers. If
     * a part cannot start, the parts already started are closed.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Diverged} if its state
     *     has diverged from that of its peers, and was not rebuilt since
     * @throws RuntimeException as the part threw it
     */
    public static Node start(NodeConfig config) {
        NodeRepair repair = new NodeRepair(config, GROUP, new NodeParts(config));
        return repair.start(() -> start(config, repair));
    }

    private static Node start(NodeConfig config, NodeRepair repair) {
        Optional<ConsensusError.Diverged> known = new DivergenceMark(config.dataDirectory()).read();
        if (known.isPresent()) {
            throw known.get().asException();
        }
        Optional<UsersFile> users = config.clients().users().map(UsersFile::open);

        Node node = new Node(config, users, repair);
        try {
            node.context.start();
            node.startParts();
            node.frontEnds.log();
            String scheme = config.httpTls() ? "https" : "http";
            node.httpAddress().ifPresent(at -> node.logPage(scheme + "://" + at));
            return node;
        } catch (RuntimeException | Error e) {
            RuntimeException root = NodeBeans.rootOf(e);
            try {
                node.close();
            } catch (RuntimeException alsoFailed) {
                root.addSuppressed(alsoFailed);
            }
            throw root;
        }
    }

    private void logPage(String address) {
        LOG.info("node {} shows itself at {}", config.self(), address);
    }

    private void startParts() {
        if (!config.httpAddress().isEmpty()) {
            observer = new Observer("observer-" + config.self());
        }
        if (config.mode() == DeploymentMode.REPLICATED) {
            transport = context.getBean(Transport.class);
            engine = context.getBean(SwitchableEngine.class);
            engine.addListener(new EventLog());
            stop.watch(engine, programs()::reportWaiting);
            if (observer != null) {
                engine.addListener(observer.events());
            }
            engine.start();
            EngineNotices.watch(config, engine, observer);
            programs().exchange(transport, PROGRAMS);
            transport.start();
            ConsensusEngine compared = engine;
            context.getBean(Clocks.class)
                    .start(transport, CLOCKS, () -> compared.status().membership().members());
            OwnName.problem(config).ifPresent(what -> LOG.warn("node {} {}", config.self(), what));
            new Rebuild(config.dataDirectory())
                    .finishWith(context.getBean(StateMachine.class), engine);
            OwnRole.problem(config, gate)
                    .ifPresent(what -> LOG.warn("node {} {}", config.self(), what));
        }
        if (context.getBean(KvDatabase.class) instanceof StandaloneDatabase standalone) {
            standalone.failure().thenAccept(stop::raise);
        }
        KvDatabase database = database();
        if (observer != null) {
            database = observer.metered(database);
        }
        Watches served = new Watches(database, System::nanoTime);
        watches = served;
        KvDatabase servedDatabase = database;
        frontEnds.start(
                engine,
                (protocol, clientAddress) ->
                        service(servedDatabase, served, protocol, clientAddress),
                administration(database));
        if (engine != null && transport != null) {
            ConsensusEngine compared = engine;
            addresses.start(transport, clientAddress());
            NodeBeans.watchFiles(context, stop::raise);
            context.getBean(DigestWorker.class)
                    .compare(() -> addresses.addedTo(compared.status().membership()), this::stopAs);
        }
        NodeBeans.watchDisk(context, addresses);
        // Its uptime begins.
        context.getBean(Footprint.class);
        context.getBean(HistoryRelease.class).start();
        programs().startTicks();
        programs()
                .startUpgrade(
                        context.getBean(VersionedStore.class), context.getBean(KvDatabase.class));
        if (observer != null) {
            repair.handOverTo(observer::repaired);
            observer.show(
                    config.httpAddress(),
                    config.clients().tls().filter(tls -> config.httpTls()),
                    new OwnView(database),
                    config.clients().asClient(),
                    gate);
        }
        stop.handle(this::stopServing);
    }

    private NodePrograms programs() {
        return context.getBean(NodePrograms.class);
    }

    private KvService service(
            KvDatabase database,
            Watches served,
            String protocol,
            Function<Member, String> clientAddress) {
        return new DatabaseService(
                database,
                served,
                programs()::command,
                request -> withPast(request, statusReply(clientAddress)),
                () -> clusterHealth(protocol, clientAddress),
                replicaState(),
                new Failures(clientAddress, this::missingVoters));
    }

    /** The reason why there is no leader, if too few voters are up. */
    private Optional<String> missingVoters() {
        return engine == null || transport == null
                ? Optional.empty()
                : MissingVoters.of(engine.quorum(), engine.status(), transport.links());
    }

    private Optional<KvService> administration(KvDatabase database) {
        if (engine == null) {
            return Optional.empty();
        }
        Backups sent =
                new Backups(
                        config,
                        Version.TEXT,
                        engine,
                        context.getBean(VersionedStore.class)::view,
                        database);
        backups = sent;
        return Optional.of(
                new AdminService(
                        engine,
                        sent,
                        Providers.transports().named(config.transport())::addressProblem,
                        programs()::checkNewcomer));
    }

    /** The view of this node for the pages over HTTP. */
    private final class OwnView implements NodeView {
        private final Footprint footprint = context.getBean(Footprint.class);
        private final KvDatabase database;

        OwnView(KvDatabase database) {
            this.database = database;
        }

        @Override
        public StatusReply status() {
            return statusReply(addresses::of).build();
        }

        @Override
        public StatusReply progress() {
            if (engine == null || transport == null) {
                return status();
            }
            EngineStatus status = engine.status();
            footprint.count(status.applied());
            return new NodeStatus(config, member -> "").progress(status, transport.links());
        }

        @Override
        public String clientAddress() {
            return Node.this.clientAddress();
        }

        @Override
        public KvStatistics statistics() {
            return database.statistics();
        }

        @Override
        public OptionalLong clockAheadMillis() {
            return context.getBean(Clocks.class).aheadMillis();
        }

        @Override
        public Map<String, String> config() {
            return config.values();
        }

        @Override
        public CompletionStage<Optional<String>> notReady() {
            return diverged == null
                    ? Readiness.problem(engine, isStandaloneFailed())
                    : CompletableFuture.completedFuture(Optional.of("has diverged"));
        }
    }

    private KvDatabase database() {
        KvDatabase database = context.getBean(KvDatabase.class);
        if (!config.faultInjection()) {
            return database;
        }
        LOG.warn("node {} simulates faults for every client that requests them", config.self());
        return new FaultyDatabase(
                database, System::nanoTime, () -> ThreadLocalRandom.current().nextDouble());
    }

    /** The state of this node, for other replicas. */
    private ReplicaState replicaState() {
        KvDatabase database = context.getBean(KvDatabase.class);
        return database instanceof ReplicatedDatabase replicated
                ? new ReplicaState(context.getBean(DigestWorker.class)::recent, replicated::state)
                : new ReplicaState(Map::of, context.getBean(VersionedStore.class)::view);
    }

    private void stopServing() {
        frontEnds.tellNotServing();
        if (watches != null) {
            watches.close();
        }
    }

    /**
     * Stops serving clients and taking part in the group, because the state of this replica is
     * wrong.
     */
    private void stopAs(ConsensusError.Diverged why) {
        diverged = why;
        LOG.error("node {}: {}", config.self(), new NodeStop(why).message());
        KvDatabase database = context.getBean(KvDatabase.class);
        if (database instanceof ReplicatedDatabase replicated) {
            replicated.refuse(why);
        }
        stopServing();
        try {
            new DivergenceMark(config.dataDirectory()).set(why);
        } catch (IOException e) {
            LOG.error("node {} cannot note that it has diverged", config.self(), e);
        }
        try {
            handOver();
            if (engine != null) {
                engine.close();
            }
        } finally {
            stop.raise(why);
        }
    }

    /**
     * Completes when this node has stopped for good because of an error. It then serves no clients,
     * but keeps its ports and files until its owner closes it. Functions that are chained to this
     * stage may close it. Does not complete if the owner closes the node before that.
     */
    public CompletionStage<NodeStop> stopped() {
        return stop.told();
    }

    /** The reason why this node serves no clients, if its state differs from that of its peers. */
    public Optional<ConsensusError.Diverged> diverged() {
        return Optional.ofNullable(diverged);
    }

    public NodeConfig config() {
        return config;
    }

    /** The address at which clients are served, {@code host:port}. */
    public String clientAddress() {
        return clientAddress(ClientProtocols.MAIN).orElse(config.clientAddress());
    }

    /** The address at which clients are served over a protocol; empty if they are not. */
    public Optional<String> clientAddress(String protocol) {
        return frontEnds.address(protocol);
    }

    /** The address of the node's pages over HTTP, {@code host:port}; empty if it has none. */
    public Optional<String> httpAddress() {
        return Optional.ofNullable(observer).map(Observer::address);
    }

    /** The status of the engine; empty for a node that runs alone. */
    public Optional<EngineStatus> engineStatus() {
        return Optional.ofNullable(engine).map(ConsensusEngine::status);
    }

    private StatusReply.Builder statusReply(Function<Member, String> clientAddress) {
        StatusReply.Builder status =
                context.getBean(DiskWatch.class).addTo(ownStatus(clientAddress));
        return context.getBean(Footprint.class)
                .addTo(programs().addTo(status))
                .addAllFrontEnds(frontEnds.status())
                .setPage(addresses.page(httpAddress()));
    }

    private StatusReply.Builder withPast(StatusRequest request, StatusReply.Builder status) {
        return observer == null ? status : observer.addPast(request, status);
    }

    private StatusReply.Builder ownStatus(Function<Member, String> clientAddress) {
        NodeStatus status = new NodeStatus(config, clientAddress);
        if (engine == null || transport == null) {
            long applied = context.getBean(KvStore.class).appliedPosition();
            return status.standalone(applied, isStandaloneFailed());
        }
        StatusReply.Builder reply = status.replicated(engine, transport.links());
        context.getBean(Clocks.class).addTo(reply);
        repair.addTo(reply);
        Stream.of(
                        missingVoters().map(missing -> missing + MissingVoters.WAY_OUT),
                        context.getBean(Clocks.class).complaint())
                .flatMap(Optional::stream)
                .forEach(more -> reply.setExplanation(reply.getExplanation() + "; " + more));
        ConsensusError.Diverged why = diverged;
        return why == null ? reply : reply.setHealth("diverged").setExplanation(why.message());
    }

    private ClusterHealthReply clusterHealth(
            String protocol, Function<Member, String> clientAddress) {
        return engine == null
                ? ClusterHealth.standalone(
                        config.self(), clientAddress(protocol).orElse(""), isStandaloneFailed())
                : ClusterHealth.replicated(
                        engine.status(),
                        engine.quorum(),
                        ClusterHealth.downAfter(engine.settings()),
                        clientAddress);
    }

    private boolean isStandaloneFailed() {
        KvDatabase database = context.getBean(KvDatabase.class);
        return database instanceof StandaloneDatabase standalone && standalone.isFailed();
    }

    /**
     * Cuts the node off from its peers and clients, and then closes it. This is as close to a crash
     * as a node can come while its process lives.
     */
    public void kill() {
        killed = true;
        if (transport != null) {
            transport.close();
        }
        frontEnds.kill();
        close();
    }

    /**
     * Closes the node, its front ends first. If it leads, it first hands leadership over, if
     * another node can take over within {@value Handover#SECONDS_MAX} s; clients get the new
     * leader's address. Closing again does nothing.
     */
    @Override
    public void close() {
        handOver();
        repair.stopWatching();
        if (observer != null) {
            observer.close();
        }
        if (watches != null) {
            watches.close();
        }
        if (backups != null) {
            backups.close();
        }
        frontEnds.close();
        addresses.close();
        users.ifPresent(UsersFile::close);
        if (engine != null) {
            engine.close();
        }
        if (transport != null) {
            transport.close();
        }
        if (context.isRunning()) {
            context.close();
            LOG.info("node {} has stopped", config.self());
        }
    }

    private void handOver() {
        if (!killed && engine != null) {
            Handover.from(config.self(), engine);
        }
    }
}
