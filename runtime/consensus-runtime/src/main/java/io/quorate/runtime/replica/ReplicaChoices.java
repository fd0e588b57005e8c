package io.quorate.runtime.replica;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineFactory;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineListener;
import io.quorate.api.EngineProvider;
import io.quorate.api.FoundingRule;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.SettingProblem;
import io.quorate.api.StateMachine;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportLimits;
import io.quorate.api.TransportProvider;
import io.quorate.runtime.group.Group;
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
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Checks the choices for a replica, and starts it from a {@link ReplicaPlan}. */
final class ReplicaChoices extends ReplicaBuilder {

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
    private BiFunction<TransportProvider, TransportContext, Transport> transportFactory = TransportProvider::create;
    private EngineLimits engineLimits = EngineLimits.DEFAULT;
    private TransportLimits transportLimits = TransportLimits.DEFAULT;
    private SubmitLimits submitLimits = SubmitLimits.DEFAULT;
    private Duration digestInterval = DigestInterval.MIN;
    private final PortChoices ports = new PortChoices();
    private Optional<Map<String, String>> backups = Optional.empty();
    private LongSupplier wallMillis = System::currentTimeMillis;

    ReplicaChoices(NodeId self, List<Member> members, Path folder, StateMachine stateMachine) {
        this.self = self;
        this.members = Membership.initial(members);
        this.folder = folder;
        this.stateMachine = Proxies.resolve(stateMachine);
    }

    @Override
    public ReplicaBuilder cluster(String name) {
        cluster = new ClusterId(name);
        return this;
    }

    @Override
    public ReplicaBuilder founding(FoundingRule rule) {
        founding = Objects.requireNonNull(rule, "rule");
        return this;
    }

    @Override
    public ReplicaBuilder engine(String name) {
        return engine(name, Map.of());
    }

    @Override
    public ReplicaBuilder engine(String name, Map<String, String> settings) {
        engine = new ProviderChoice(name, settings);
        return this;
    }

    @Override
    public ReplicaBuilder engineFactory(EngineFactory engineFactory) {
        factory = engineFactory;
        return this;
    }

    @Override
    public ReplicaBuilder transport(String name) {
        return transport(name, Map.of());
    }

    @Override
    public ReplicaBuilder transport(String name, Map<String, String> settings) {
        transport = new ProviderChoice(name, settings);
        return this;
    }

    @Override
    public ReplicaBuilder transportChange(TransportChange change) {
        transportChange = Objects.requireNonNull(change, "change");
        return this;
    }

    @Override
    public ReplicaBuilder transportFactory(BiFunction<TransportProvider, TransportContext, Transport> creator) {
        transportFactory = creator;
        return this;
    }

    @Override
    public ReplicaBuilder storage(String name) {
        return storage(name, Map.of());
    }

    @Override
    public ReplicaBuilder storage(String name, Map<String, String> settings) {
        storage = new ProviderChoice(name, settings);
        return this;
    }

    @Override
    public ReplicaBuilder limits(EngineLimits limits) {
        engineLimits = limits;
        return this;
    }

    @Override
    public ReplicaBuilder limits(TransportLimits limits) {
        transportLimits = limits;
        return this;
    }

    @Override
    public ReplicaBuilder limits(SubmitLimits limits) {
        submitLimits = limits;
        return this;
    }

    @Override
    public ReplicaBuilder listener(EngineListener listener) {
        listeners.add(listener);
        return this;
    }

    @Override
    public ReplicaBuilder digestInterval(Duration interval) {
        digestInterval = DigestInterval.checked(interval);
        return this;
    }

    @Override
    public ReplicaBuilder admin(String address) {
        return admin(address, Map.of());
    }

    @Override
    public ReplicaBuilder admin(String address, Map<String, String> settings) {
        ports.choose(AdminPortProvider.ADMIN, address, settings);
        return this;
    }

    @Override
    public ReplicaBuilder clientPort(String address) {
        return clientPort(address, Map.of());
    }

    @Override
    public ReplicaBuilder clientPort(String address, Map<String, String> settings) {
        ports.choose(AdminPortProvider.CLIENT, address, settings);
        return this;
    }

    @Override
    public ReplicaBuilder backups(Map<String, String> settings) {
        backups = Optional.of(Map.copyOf(settings));
        return this;
    }

    ReplicaBuilder clock(LongSupplier millis) {
        wallMillis = millis;
        return this;
    }

    @Override
    public Replica start() {
        Part<EngineProvider> engines = engine.of("engine", Providers.engines());
        Part<TransportProvider> transports =
                new TransportChoice(transport, transportChange).checked(cluster, self, members.members());
        Part<StorageProvider> storages = storage.of("storage", Providers.storages());
        SettingProblem.refuse(engines.provider().problems(engines.settings(), members));

        ReplicaPlan plan = new ReplicaPlan(
                new StorageContext(cluster, self, engines.provider().name(), folder, storages.settings()),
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
                backups,
                wallMillis);
        return OpenParts.open(parts -> open(plan, parts));
    }

    /** The ports open first, so that a mistake in them touches no data. They also close first. */
    private Replica open(ReplicaPlan plan, OpenParts parts) {
        Optional<AdminPortProvider.Port> port = ports.open(self, plan.transport(), plan.storage(), folder, engineLimits)
                .map(parts::add);
        RunningReplica.Configured configured = new RunningReplica.Configured(
                plan.engine().name(), plan.transport().name());
        Replica replica =
                new RunningReplica(parts.add(new SingleGroupHost(plan).start()), stateMachine, configured, parts);
        port.ifPresent(opened -> parts.add(opened).serve(replica));
        Group.of(replica).calls().setStarting(false);
        return replica;
    }

    private BiFunction<UUID, String, Transport> connector(
            Part<TransportProvider> transports, Providers<EngineProvider> all, EngineProvider named) {
        String address = members.member(self).orElseThrow().address();
        return (incarnation, firstEngine) -> transportFactory.apply(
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
