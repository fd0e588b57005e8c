package io.quorate.api;

import io.quorate.runtime.replica.TransportChoice;
import io.quorate.runtime.replica.ProviderChoice;
import io.quorate.runtime.replica.PortChoices;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.runtime.replica.ProviderChoice.Part;
import io.quorate.support.DigestInterval;
import io.quorate.support.OpenParts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Configures and starts a {@link Replica}. Everything except the arguments of {@link
 * Replica#builder} has a default: the only engine and the only transport on the class path, and the
 * storage {@code wal}.
 */
public final class ReplicaBuilder {

    private static final String DURABLE = "wal";

    private final NodeId self;
    private final Membership members;
    private final Path folder;
    private final StateMachine stateMachine;
    private final List<EngineListener> listeners = new ArrayList<>();
    private ClusterId cluster = new ClusterId("quorate");
    private FoundingRule founding = FoundingRule.DEFAULT;
    private ProviderChoice engine = new ProviderChoice(null, Map.of());
    private ProviderChoice transport = new ProviderChoice(null, Map.of());
    private @Nullable TransportChange transportChange;
    private ProviderChoice storage = new ProviderChoice(DURABLE, Map.of());
    private @Nullable EngineFactory factory;
    private BiFunction<TransportProvider, TransportContext, Transport> transportFactory =
            TransportProvider::create;
    private EngineLimits engineLimits = EngineLimits.DEFAULT;
    private TransportLimits transportLimits = TransportLimits.DEFAULT;
    private SubmitLimits submitLimits = SubmitLimits.DEFAULT;
    private Duration digestInterval = DigestInterval.MIN;
    private final PortChoices ports = new PortChoices();
    private Optional<Map<String, String>> backups = Optional.empty();

    ReplicaBuilder(NodeId self, List<Member> members, Path folder, StateMachine stateMachine) {
        this.self = self;
        this.members = Membership.initial(members);
        this.folder = folder;
        this.stateMachine = stateMachine;
    }

    /**
     * Sets the cluster's name, {@code quorate} by default. Nodes of different clusters refuse each
     * other.
     */
    public ReplicaBuilder cluster(String name) {
        cluster = new ClusterId(name);
        return this;
    }

    /**
     * Sets when replicas without data bootstrap a new group: by default once {@linkplain
     * FoundingRule#ALL all voters} are up.
     */
    public ReplicaBuilder founding(FoundingRule rule) {
        founding = Objects.requireNonNull(rule, "rule");
        return this;
    }

    /** Selects the consensus engine, with its default settings. */
    public ReplicaBuilder engine(String name) {
        return engine(name, Map.of());
    }

    /**
     * Selects the consensus engine of a new group. The replica of an existing group runs the engine
     * that its data or its peers name. The settings apply whenever it runs the engine named here;
     * those that are not given keep their defaults.
     */
    public ReplicaBuilder engine(String name, Map<String, String> settings) {
        engine = new ProviderChoice(name, settings);
        return this;
    }

    /**
     * Sets a factory that creates the selected engine, in place of calling its provider directly.
     */
    public ReplicaBuilder engineFactory(EngineFactory engineFactory) {
        factory = engineFactory;
        return this;
    }

    /** Selects the transport between the replicas, with its default settings. */
    public ReplicaBuilder transport(String name) {
        return transport(name, Map.of());
    }

    /** Selects the transport. Settings that are not given keep their defaults. */
    public ReplicaBuilder transport(String name, Map<String, String> settings) {
        transport = new ProviderChoice(name, settings);
        return this;
    }

    /**
     * Starts this replica at a step of a change from the selected transport to another one, or to
     * other settings for TLS. {@link Replica#transportChange} says when the next step is safe.
     */
    public ReplicaBuilder transportChange(TransportChange change) {
        transportChange = Objects.requireNonNull(change, "change");
        return this;
    }

    /**
     * Sets what creates the selected transport, in place of its provider. Internal.
     *
     * @hidden
     */
    public ReplicaBuilder transportFactory(
            BiFunction<TransportProvider, TransportContext, Transport> creator) {
        transportFactory = creator;
        return this;
    }

    /** Selects the storage for the engine's log and snapshots, with its default settings. */
    public ReplicaBuilder storage(String name) {
        return storage(name, Map.of());
    }

    /** Selects the storage. Settings that are not given keep their defaults. */
    public ReplicaBuilder storage(String name, Map<String, String> settings) {
        storage = new ProviderChoice(name, settings);
        return this;
    }

    /** Sets the limits for commands and pending requests. */
    public ReplicaBuilder limits(EngineLimits limits) {
        engineLimits = limits;
        return this;
    }

    /**
     * Sets the limits for messages. The largest payload must be able to hold the largest command.
     */
    public ReplicaBuilder limits(TransportLimits limits) {
        transportLimits = limits;
        return this;
    }

    /**
     * Sets the timeout of {@link Replica#submit} and of reads, and the limits for idempotency keys.
     */
    public ReplicaBuilder limits(SubmitLimits limits) {
        submitLimits = limits;
        return this;
    }

    /** Adds a listener, which receives all events, including those of the start. */
    public ReplicaBuilder listener(EngineListener listener) {
        listeners.add(listener);
        return this;
    }

    /**
     * Sets the least time between two comparisons of the replicas' states that this replica begins
     * by itself, 5 s by default. With {@link Duration#ZERO}, it begins none. It still answers its
     * peers, so give all replicas the same value. {@link GroupAdmin#digest} works in any case.
     *
     * @throws IllegalArgumentException unless the interval is zero, or from 5 s to 10 years
     */
    public ReplicaBuilder digestInterval(Duration interval) {
        digestInterval = DigestInterval.checked(interval);
        return this;
    }

    /** As {@link #admin(String, Map)}, with the default settings: for this machine only. */
    public ReplicaBuilder admin(String address) {
        return admin(address, Map.of());
    }

    /**
     * Opens a port for {@code quorate status} and {@code quorate cluster}, until the replica
     * closes. Without this call there is none. It needs the module {@code consensus-admin}.
     *
     * @param address where it listens, such as {@code 127.0.0.1:7200}
     * @param settings its TLS files, users and page, as the manual's guide to the admin port lists
     *     them
     */
    public ReplicaBuilder admin(String address, Map<String, String> settings) {
        ports.choose(AdminPortProvider.ADMIN, address, settings);
        return this;
    }

    /** As {@link #clientPort(String, Map)}, with the default settings: for this machine only. */
    public ReplicaBuilder clientPort(String address) {
        return clientPort(address, Map.of());
    }

    /**
     * Opens a port at which other processes submit commands, run {@linkplain NamedQuery queries}
     * and follow the feed, until the replica closes. Without this call there is none. It needs the
     * module {@code consensus-admin}, and a typed state machine or a {@link CommandCheck}.
     *
     * @param address where it listens, such as {@code 127.0.0.1:7300}
     * @param settings its TLS files, users and limits, as the manual's guide to the client port
     *     lists them
     */
    public ReplicaBuilder clientPort(String address, Map<String, String> settings) {
        ports.choose(AdminPortProvider.CLIENT, address, settings);
        return this;
    }

    /**
     * Keeps encrypted snapshots and all commands in a folder or an object store, from which the
     * state at any second can be restored. Give all replicas the same settings. A store that fails
     * holds up no command; it becomes a {@link Concern}. It needs the module {@code
     * consensus-backup}, and for S3 {@code backup-s3}.
     *
     * @param settings at least {@code folder} or {@code url}, and {@code recipients}, as the
     *     manual's page on backups lists them
     */
    public ReplicaBuilder backups(Map<String, String> settings) {
        backups = Optional.of(Map.copyOf(settings));
        return this;
    }

    /**
     * Creates the parts and starts them. If one cannot be created or started, those already opened
     * are closed.
     *
     * <p>A damaged log or snapshot is repaired first, unless the storage's setting {@code repair}
     * is off. If that needs data from peers, this method blocks until one supplies them, or the
     * thread is interrupted.
     *
     * <p>A replica without data waits up to 10 s for the peers that are up to say what they know of
     * it. If it is being {@linkplain GroupAdmin#replace replaced}, this method blocks until it has
     * the leader's snapshot, which takes the place of an outdated or damaged folder.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if a name, a setting or an
     *     address is wrong, before anything is opened; otherwise with the error of the part that
     *     failed
     */
    public Replica start() {
        Part<EngineProvider> engines = engine.of("engine", Providers.engines());
        Part<TransportProvider> transports =
                new TransportChoice(transport, transportChange)
                        .checked(cluster, self, members.members());
        Part<StorageProvider> storages = storage.of("storage", Providers.storages());
        SettingProblem.refuse(engines.provider().problems(engines.settings(), members));

        ReplicaRuntime.ReplicaPlan plan =
                new ReplicaRuntime.ReplicaPlan(
                        new StorageContext(
                                cluster,
                                self,
                                engines.provider().name(),
                                folder,
                                storages.settings()),
                        members,
                        founding,
                        stateMachine,
                        engines.provider(),
                        engines.settings(),
                        Optional.ofNullable(factory),
                        storages.provider(),
                        transports.provider(),
                        connector(transports, Providers.engines(), engines.provider()),
                        engineLimits,
                        submitLimits,
                        List.copyOf(listeners),
                        digestInterval,
                        backups);
        return OpenParts.open(parts -> open(plan, parts));
    }

    /** The ports open first, so that a mistake in them touches no data. They also close first. */
    private Replica open(ReplicaRuntime.ReplicaPlan plan, OpenParts parts) {
        Optional<AdminPortProvider.Port> port =
                ports.open(self, plan.transport(), plan.storage(), folder, engineLimits)
                        .map(parts::add);
        Replica replica = new Replica(parts.add(start(plan)), stateMachine, parts);
        port.ifPresent(opened -> parts.add(opened).serve(replica));
        return replica;
    }

    private static ReplicaRuntime.Group start(ReplicaRuntime.ReplicaPlan plan) {
        Optional<ReplicaRuntime> runtime = Providers.services(ReplicaRuntime.class).findFirst();
        return runtime.isPresent() ? runtime.get().startReplica(plan) : PlainGroup.start(plan);
    }

    private BiFunction<UUID, String, Transport> connector(
            Part<TransportProvider> transports,
            Providers<EngineProvider> all,
            EngineProvider named) {
        String address = members.member(self).orElseThrow().address();
        return (incarnation, firstEngine) ->
                transportFactory.apply(
                        transports.provider(),
                        new TransportContext(
                                new Handshake(
                                        cluster,
                                        self,
                                        incarnation,
                                        firstEngine,
                                        all.find(firstEngine).orElse(named).protocolVersion(),
                                        transportLimits.payloadBytesMax()),
                                address,
                                members.members(),
                                transportLimits,
                                transports.settings()));
    }

    static void checkAddresses(NodeId self, List<Member> members, TransportProvider transports) {
        if (members.stream().noneMatch(member -> member.id().equals(self))) {
            throw invalid("node " + self + " is not among the members");
        }
        for (Member member : members) {
            Optional<String> problem = transports.addressProblem(member.address());
            if (problem.isPresent()) {
                throw invalid("the address of node " + member.id() + ": " + problem.get());
            }
        }
    }

    private static ConsensusException invalid(String message) {
        return new ConsensusError.Invalid(message).asException();
    }
}
