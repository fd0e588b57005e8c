package io.quorate.simulation.server;

import com.google.protobuf.ByteString;
import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Settings;
import io.quorate.api.Transport;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.StateExport;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.ClientAccess;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.disk.LocalDisk;
import io.quorate.server.forward.ForwardingService;
import io.quorate.server.forward.PeerForwarding;
import io.quorate.server.group.KvGroup;
import io.quorate.server.group.SharedParts;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.PeerExchange;
import io.quorate.server.thread.Readers;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * One boot of a server in the simulator, as its front ends see it: a real {@link KvGroup} with the real forwarding, on
 * the threads, clocks and network of a simulated process. It has no users.
 */
public final class SimulatedServer implements KvNode {
    static final ClusterId CLUSTER = new ClusterId("sim");
    static final long DIGEST_INTERVAL = 50;

    /** As long as the simulator's engines wait for a decision. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final SimHost host;
    private final SimRandom random;
    private final HostScheduler scheduler;
    private final KvGroup group;
    private final ForwardingService forwarding;
    private final LongAdder calls = new LongAdder();

    /**
     * How a server differs from a sound one of the newest build.
     *
     * @param reports what it tells its peers beside that which its group does
     */
    record Condition(
            boolean agreesToUpgrade, LongSupplier clockErrorMillis, LocalDisk disk, List<NodeInfoPart> reports) {
        static final Condition SOUND = new Condition(true, () -> 0, () -> false, List.of());
    }

    /** Starts a sound server. */
    public SimulatedServer(SimHost host, ConsensusEngine engine, VersionedStore store) {
        this(host, engine, store, Condition.SOUND);
    }

    SimulatedServer(SimHost host, ConsensusEngine engine, VersionedStore store, Condition condition) {
        this.host = host;
        this.random = host.random("threads");
        this.scheduler = new HostScheduler(host, condition.clockErrorMillis());
        NodeConfig config = config(host);
        Transport transport = host.transport();
        PeerDirectory peers = new PeerDirectory(host.id(), features(store, condition), transport, scheduler);
        this.group = new KvGroup(
                new SharedParts(config, transport, peers, condition.disk(), new Readers(this::soon), scheduler),
                0,
                engine,
                store);

        MethodTable handlers = new MethodTable(new Failures(member -> ""));
        handlers.onImmediateCall(KvMethod.PING, ping -> KvMethod.PING.reply());
        this.forwarding = group.forwardingFor(handlers, SimulatedServer::addressOf);
        group.peerForwarding().serve(new PeerForwarding.Services(handlers, forwarding.localBatches(), handlers));

        List<NodeInfoPart> reports = new ArrayList<>(condition.reports());
        reports.add(group);
        new PeerExchange(config, transport, peers, reports, scheduler).start();
        group.start();
    }

    private static String addressOf(int node) {
        return "port:" + node;
    }

    /** An empty store in memory. */
    public static KvStore emptyStore() {
        KvStoreProvider memory = new MemoryKvStoreProvider();
        return memory.open(new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(memory)));
    }

    /** Without the names of jars, which would make a world depend on how it was built. */
    private static Features features(VersionedStore store, Condition condition) {
        Map<ProgramId, String> jars =
                new LinkedHashMap<>(Features.of(store.programs().available(), condition.agreesToUpgrade())
                        .jars());
        jars.replaceAll((feature, jar) -> "");
        return new Features(jars);
    }

    /** A config without files, ports and credentials. */
    static NodeConfig config(SimHost host) {
        return config(host, Path.of("unused"), DIGEST_INTERVAL);
    }

    /** A config without ports and credentials, whose stores are in memory. */
    public static NodeConfig config(SimHost host, Path folder, long digestInterval) {
        return config(host, folder, digestInterval, TIMEOUT);
    }

    /** The same, with another timeout for its proposals. */
    public static NodeConfig config(SimHost host, Path folder, long digestInterval, Duration timeout) {
        EngineLimits limits = new EngineLimits(1 << 12, 256, 1 << 20, 256, timeout);
        return new NodeConfig(
                DeploymentMode.REPLICATED,
                CLUSTER,
                host.id(),
                host.nodes(),
                "",
                "",
                "memory",
                "memory",
                Map.of(),
                Map.of(),
                folder,
                "",
                Map.of(),
                new ClientAccess(
                        Optional.empty(),
                        FrontEndContext.ClientCertificates.REQUIRED,
                        Optional.empty(),
                        Optional.empty(),
                        false),
                true,
                "",
                false,
                Map.of(),
                AdminAccess.CLOSED,
                limits,
                KvLimits.DEFAULT,
                CallLimits.DEFAULT,
                false,
                digestInterval);
    }

    /** Hands a task to another thread, which is sometimes slow. */
    private void soon(Runnable task) {
        host.after(random.exponential(random.chance(0.05) ? 30_000_000 : 300_000), task);
    }

    public HostScheduler scheduler() {
        return scheduler;
    }

    public KvGroup group() {
        return group;
    }

    /** The service that a client of the main protocol gets for one call. */
    KvService serviceOfClient() {
        return forwarding.to(KvCaller.ofPeer(null, null), () -> false);
    }

    @Override
    public KvService service() {
        return forwarding;
    }

    @Override
    public KvService batchService() {
        return forwarding.merging();
    }

    @Override
    public CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
        return group.queryLocally(call, pool).thenApplyAsync(Function.identity(), this::soon);
    }

    @Override
    public Runnable listen(String program, ProgramListener listener) {
        return group.listen(program, listener);
    }

    @Override
    public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
        return Optional.empty();
    }

    @Override
    public KvLimits limits() {
        return group.node().config().kvLimits();
    }

    @Override
    public StatusReply status() {
        StatusReply.Builder status = StatusReply.newBuilder().setNode(host.id().value());
        EngineStatus engine = group.engine().status();
        engine.leader().ifPresent(leader -> status.setLeader(leader.value()));
        status.setDownAfterMillis(TIMEOUT.toMillis());
        for (Member member : engine.membership().members()) {
            MemberStatus.Builder listed = status.addMembersBuilder()
                    .setNode(member.id().value())
                    .setClientAddress(addressOf(member.id().value()));
            engine.peers().stream()
                    .filter(peer -> peer.id().equals(member.id()) && peer.sinceContactMillis() >= 0)
                    .forEach(peer -> listed.setSinceContactMillis(peer.sinceContactMillis()));
        }
        group.addTo(status);
        return status.build();
    }

    @Override
    public LongAdder calls() {
        return calls;
    }

    @Override
    public CallLimits callLimits() {
        return CallLimits.DEFAULT;
    }

    @Override
    public long runningCall() {
        return 0;
    }

    @Override
    public long roundTripNanos() {
        return 0;
    }

    @Override
    public long epoch() {
        return status().getEpoch();
    }

    @Override
    public ServingState servingState() {
        return ServingState.SERVING;
    }

    @Override
    public CompletableFuture<ServingState> settledServingState() {
        return CompletableFuture.completedFuture(servingState());
    }

    @Override
    public CompletableFuture<Optional<WriteObstacle>> writeObstacle() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public KvStream export(StateExport export, KvSink<ByteString> sink) {
        throw new UnsupportedOperationException("this node exports no state");
    }

    @Override
    public Path scratchFolder() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    @Override
    public Settings settings(KvFrontEndProvider provider) {
        return Settings.defaults(provider);
    }
}
