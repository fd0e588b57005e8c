package io.quorate.api;

import io.quorate.runtime.replica.TransportChoice;
import io.quorate.runtime.replica.ProviderChoice;
import io.quorate.runtime.replica.PortChoices;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.runtime.replica.ProviderChoice.Part;
import io.quorate.support.DigestInterval;
import io.quorate.support.OpenParts;
import io.quorate.api.internal.TypedText;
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

/**
 * Configures and starts a {@link ReplicaNode}. Its defaults are those of {@link ReplicaBuilder};
 * the storage is always {@code wal}.
 */
public final class ReplicaNodeBuilder {

    /**
     * The default limits of the transport. One queue for each peer holds the messages of all
     * groups.
     */
    private static final TransportLimits TRANSPORT_LIMITS =
            new TransportLimits(
                    TransportLimits.DEFAULT.payloadBytesMax(),
                    1 << 16,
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

    ReplicaNodeBuilder(NodeId self, List<Member> nodes, Path folder) {
        this.self = self;
        this.nodes = Membership.initial(nodes).members();
        this.folder = folder;
    }

    /**
     * Sets the cluster's name, {@code quorate} by default. Nodes of different clusters refuse each
     * other.
     */
    public ReplicaNodeBuilder cluster(String name) {
        cluster = new ClusterId(name);
        return this;
    }

    /**
     * Sets when this node's replica of a new group begins: by default once {@linkplain
     * FoundingRule#ALL all voters} have {@linkplain ReplicaNode#add added} the group.
     */
    public ReplicaNodeBuilder founding(FoundingRule rule) {
        founding = Objects.requireNonNull(rule, "rule");
        return this;
    }

    /** Selects the default engine, for groups that are added without naming an engine. */
    public ReplicaNodeBuilder engine(String name) {
        engine = TypedText.word(name);
        return this;
    }

    /**
     * Sets this node's settings for the named engine. They apply to every group that runs on that
     * engine, whether the group started with it or switched to it later.
     */
    public ReplicaNodeBuilder engineSettings(String name, Map<String, String> settings) {
        engineSettings.put(TypedText.word(name), Map.copyOf(settings));
        return this;
    }

    /** Selects the transport between the nodes, with its default settings. */
    public ReplicaNodeBuilder transport(String name) {
        return transport(name, Map.of());
    }

    /** Selects the transport. Settings that are not given keep their defaults. */
    public ReplicaNodeBuilder transport(String name, Map<String, String> settings) {
        transport = new ProviderChoice(name, settings);
        return this;
    }

    /** As {@link ReplicaBuilder#transportChange}, for all groups at once. */
    public ReplicaNodeBuilder transportChange(TransportChange change) {
        transportChange = Objects.requireNonNull(change, "change");
        return this;
    }

    /** Sets settings of the storage {@code wal}. */
    public ReplicaNodeBuilder storageSettings(Map<String, String> settings) {
        storageSettings = Map.copyOf(settings);
        return this;
    }

    /** Sets the limits of each group for commands and pending requests. */
    public ReplicaNodeBuilder limits(EngineLimits limits) {
        engineLimits = limits;
        return this;
    }

    /**
     * Sets the limits for messages. The largest payload must be able to hold the largest command.
     */
    public ReplicaNodeBuilder limits(TransportLimits limits) {
        transportLimits = limits;
        return this;
    }

    /**
     * Sets each group's timeout of {@link Replica#submit} and of reads, and its limits for
     * idempotency keys.
     */
    public ReplicaNodeBuilder limits(SubmitLimits limits) {
        submitLimits = limits;
        return this;
    }

    /**
     * Sets the limits that all groups share: memory, log size, threads, and the time after which a
     * silent node counts as down.
     */
    public ReplicaNodeBuilder limits(NodeLimits limits) {
        nodeLimits = limits;
        return this;
    }

    /**
     * Sets whether this node transfers and accepts leaderships until all nodes lead equally many
     * groups. It does by default, unless one of its groups has a {@code priority}.
     */
    public ReplicaNodeBuilder balanceLeaders(boolean balances) {
        balancesLeaders = balances;
        return this;
    }

    /**
     * Makes {@link #start} delete this node's replicas of these groups, without repairing them
     * first. Use it for a single start, if a group's records are damaged and no peer has them.
     */
    public ReplicaNodeBuilder removeGroups(Set<Integer> groups) {
        removedGroups = Set.copyOf(groups);
        return this;
    }

    /** As {@link ReplicaBuilder#digestInterval}, for each group. */
    public ReplicaNodeBuilder digestInterval(Duration interval) {
        digestInterval = DigestInterval.checked(interval);
        return this;
    }

    /** As {@link #admin(String, Map)}, with the default settings: for this machine only. */
    public ReplicaNodeBuilder admin(String address) {
        return admin(address, Map.of());
    }

    /** As {@link ReplicaBuilder#admin(String, Map)}. The one port serves all open groups. */
    public ReplicaNodeBuilder admin(String address, Map<String, String> settings) {
        ports.choose(AdminPortProvider.ADMIN, address, settings);
        return this;
    }

    /** As {@link #clientPort(String, Map)}, with the default settings: for this machine only. */
    public ReplicaNodeBuilder clientPort(String address) {
        return clientPort(address, Map.of());
    }

    /** As {@link ReplicaBuilder#clientPort(String, Map)}. The one port serves all open groups. */
    public ReplicaNodeBuilder clientPort(String address, Map<String, String> settings) {
        ports.choose(AdminPortProvider.CLIENT, address, settings);
        return this;
    }

    /** As {@link ReplicaBuilder#backups}, for each open group. */
    public ReplicaNodeBuilder backups(Map<String, String> settings) {
        backups = Optional.of(Map.copyOf(settings));
        return this;
    }

    /**
     * Starts the node, without opening any of its groups. A damaged log is rewritten first, and a
     * group that has lost commands fetches them in {@link ReplicaNode#open}.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if a name, a setting or an
     *     address is wrong, before anything is opened; otherwise with the error of the part that
     *     failed
     */
    public ReplicaNode start() {
        Part<TransportProvider> transports =
                new TransportChoice(transport, transportChange).checked(cluster, self, nodes);
        Part<StorageProvider> storages =
                new ProviderChoice("wal", storageSettings).of("storage", Providers.storages());
        engineSettings.forEach((name, settings) ->
                new ProviderChoice(name, settings).of("engine", Providers.engines()));
        if (engine != null) {
            Providers.engines().named(engine);
        }

        if (nodeLimits.requestBytesMax() / 4 < engineLimits.commandBytesMax()) {
            throw new ConsensusError.Invalid(
                            "requestBytesMax is "
                                    + nodeLimits.requestBytesMax()
                                    + ", and must be at least four times the largest command of "
                                    + engineLimits.commandBytesMax()
                                    + " bytes; raise the one or lower the other")
                    .asException();
        }
        ReplicaRuntime runtime =
                Providers.services(ReplicaRuntime.class)
                        .findFirst()
                        .orElseThrow(() ->
                                new ConsensusError.Invalid(
                                                "a node needs the module consensus-runtime; add an engine to the class path")
                                        .asException());
        Member own =
                nodes.stream().filter(node -> node.id().equals(self)).findFirst().orElseThrow();
        ReplicaRuntime.NodePlan plan =
                new ReplicaRuntime.NodePlan(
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
            Optional<AdminPortProvider.Port> port =
                    ports.open(
                                    self,
                                    transports.provider(),
                                    storages.provider(),
                                    folder,
                                    engineLimits)
                            .map(parts::add);
            ReplicaNode node =
                    parts.add(
                            new ReplicaNode(
                                    runtime.startNode(plan),
                                    self,
                                    transports.provider(),
                                    engine,
                                    port));
            port.ifPresent(opened -> opened.serve(node));
            return node;
        });
    }

    private Transport connect(
            Part<TransportProvider> transports, Member own, UUID incarnation, String name) {
        return transports
                .provider()
                .create(
                        new TransportContext(
                                new Handshake(
                                        cluster,
                                        self,
                                        incarnation,
                                        name,
                                        PROTOCOL_VERSION,
                                        transportLimits.payloadBytesMax()),
                                own.address(),
                                nodes,
                                transportLimits,
                                transports.settings()));
    }
}
