package io.quorate.runtime.replica;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineLimits;
import io.quorate.api.FoundingRule;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.NodeLimits;
import io.quorate.api.Providers;
import io.quorate.api.ReplicaNode;
import io.quorate.api.ReplicaNodeBuilder;
import io.quorate.api.StorageProvider;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportLimits;
import io.quorate.api.TransportProvider;
import io.quorate.api.internal.TypedText;
import io.quorate.runtime.node.NodePlan;
import io.quorate.runtime.node.NodeStart;
import io.quorate.runtime.replica.ProviderChoice.Part;
import io.quorate.support.DigestInterval;
import io.quorate.support.OpenParts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Checks the choices for a node, and starts it from a {@link NodePlan}. */
final class NodeChoices extends ReplicaNodeBuilder {

    private static final TransportLimits TRANSPORT_LIMITS = new TransportLimits(
            TransportLimits.DEFAULT.payloadBytesMax(),
            HostedReplicaRuntime.NODE_QUEUE_ENVELOPES,
            TransportLimits.DEFAULT.queueBytesMax());

    private static final int PROTOCOL_VERSION = 1;

    private final NodeId self;
    private final List<Member> nodes;
    private final Path folder;
    private final Map<String, Map<String, String>> engineSettings = new TreeMap<>();
    private ClusterId cluster = new ClusterId("quorate");
    private FoundingRule founding = FoundingRule.DEFAULT;
    private @Nullable String engine;
    private ProviderChoice transport = new ProviderChoice(null, Map.of());
    private @Nullable TransportChange transportChange;
    private Map<String, String> storageSettings = Map.of();
    private EngineLimits engineLimits = EngineLimits.DEFAULT;
    private TransportLimits transportLimits = TRANSPORT_LIMITS;
    private SubmitLimits submitLimits = SubmitLimits.DEFAULT;
    private Duration digestInterval = DigestInterval.MIN;
    private final PortChoices ports = new PortChoices();
    private Optional<Map<String, String>> backups = Optional.empty();
    private NodeLimits nodeLimits = NodeLimits.DEFAULT;
    private boolean balancesLeaders = true;
    private Set<Integer> removedGroups = Set.of();

    NodeChoices(NodeId self, List<Member> nodes, Path folder) {
        this.self = self;
        this.nodes = Membership.initial(nodes).members();
        this.folder = folder;
    }

    @Override
    public ReplicaNodeBuilder cluster(String name) {
        cluster = new ClusterId(name);
        return this;
    }

    @Override
    public ReplicaNodeBuilder founding(FoundingRule rule) {
        founding = Objects.requireNonNull(rule, "rule");
        return this;
    }

    @Override
    public ReplicaNodeBuilder engine(String name) {
        engine = TypedText.word(name);
        return this;
    }

    @Override
    public ReplicaNodeBuilder engineSettings(String name, Map<String, String> settings) {
        engineSettings.put(TypedText.word(name), Map.copyOf(settings));
        return this;
    }

    @Override
    public ReplicaNodeBuilder transport(String name) {
        return transport(name, Map.of());
    }

    @Override
    public ReplicaNodeBuilder transport(String name, Map<String, String> settings) {
        transport = new ProviderChoice(name, settings);
        return this;
    }

    @Override
    public ReplicaNodeBuilder transportChange(TransportChange change) {
        transportChange = Objects.requireNonNull(change, "change");
        return this;
    }

    @Override
    public ReplicaNodeBuilder storageSettings(Map<String, String> settings) {
        storageSettings = Map.copyOf(settings);
        return this;
    }

    @Override
    public ReplicaNodeBuilder limits(EngineLimits limits) {
        engineLimits = limits;
        return this;
    }

    @Override
    public ReplicaNodeBuilder limits(TransportLimits limits) {
        transportLimits = limits;
        return this;
    }

    @Override
    public ReplicaNodeBuilder limits(SubmitLimits limits) {
        submitLimits = limits;
        return this;
    }

    @Override
    public ReplicaNodeBuilder limits(NodeLimits limits) {
        nodeLimits = limits;
        return this;
    }

    @Override
    public ReplicaNodeBuilder balanceLeaders(boolean balances) {
        balancesLeaders = balances;
        return this;
    }

    @Override
    public ReplicaNodeBuilder removeGroups(Set<Integer> groups) {
        removedGroups = Set.copyOf(groups);
        return this;
    }

    @Override
    public ReplicaNodeBuilder digestInterval(Duration interval) {
        digestInterval = DigestInterval.checked(interval);
        return this;
    }

    @Override
    public ReplicaNodeBuilder admin(String address) {
        return admin(address, Map.of());
    }

    @Override
    public ReplicaNodeBuilder admin(String address, Map<String, String> settings) {
        ports.choose(AdminPortProvider.ADMIN, address, settings);
        return this;
    }

    @Override
    public ReplicaNodeBuilder clientPort(String address) {
        return clientPort(address, Map.of());
    }

    @Override
    public ReplicaNodeBuilder clientPort(String address, Map<String, String> settings) {
        ports.choose(AdminPortProvider.CLIENT, address, settings);
        return this;
    }

    @Override
    public ReplicaNodeBuilder backups(Map<String, String> settings) {
        backups = Optional.of(Map.copyOf(settings));
        return this;
    }

    @Override
    public ReplicaNode start() {
        Part<TransportProvider> transports =
                new TransportChoice(transport, transportChange).checked(cluster, self, nodes);
        Part<StorageProvider> storages = new ProviderChoice("wal", storageSettings).of("storage", Providers.storages());
        engineSettings.forEach(
                (name, settings) -> new ProviderChoice(name, settings).of("engine", Providers.engines()));
        if (engine != null) {
            Providers.engines().named(engine);
        }

        if (nodeLimits.requestBytesMax() / 4 < engineLimits.commandBytesMax()) {
            throw new ConsensusError.Invalid("requestBytesMax is "
                            + nodeLimits.requestBytesMax()
                            + ", and must be at least four times the largest command of "
                            + engineLimits.commandBytesMax()
                            + " bytes; raise the one or lower the other")
                    .asException();
        }
        Member own = nodes.stream()
                .filter(node -> node.id().equals(self))
                .findFirst()
                .orElseThrow();
        NodePlan plan = new NodePlan(
                cluster,
                own,
                nodes,
                folder,
                storages.settings(),
                Map.copyOf(engineSettings),
                (incarnation, name) -> connect(transports, own, incarnation, name),
                engineLimits,
                submitLimits,
                nodeLimits,
                balancesLeaders,
                removedGroups,
                founding,
                digestInterval,
                backups);
        return OpenParts.open(parts -> {
            Optional<AdminPortProvider.Port> port = ports.open(
                            self, transports.provider(), storages.provider(), folder, engineLimits)
                    .map(parts::add);
            ReplicaNode node =
                    parts.add(new RunningNode(new NodeStart(plan).start(), self, transports.provider(), engine, port));
            port.ifPresent(opened -> opened.serve(node));
            return node;
        });
    }

    private Transport connect(Part<TransportProvider> transports, Member own, UUID incarnation, String name) {
        return transports
                .provider()
                .create(new TransportContext(
                        new Handshake(
                                cluster, self, incarnation, name, PROTOCOL_VERSION, transportLimits.payloadBytesMax()),
                        own.address(),
                        nodes,
                        transportLimits,
                        transports.settings()));
    }
}
