package io.quorate.simulation.groups;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeLimits;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.runtime.node.GroupNode;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.node.NodeEnvironment;
import io.quorate.runtime.node.SharedRepair;
import io.quorate.runtime.storage.DamagedStorage;
import io.quorate.runtime.storage.LogFormats;
import io.quorate.runtime.storage.RepairableStorage;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.WalStorageProvider;
import io.quorate.testkit.sim.SimHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;

/**
 * Starts a {@link GroupNode} or a {@link NestedNode} in a simulated process, or repairs its log.
 * Unless stated, timeouts and sizes are a fraction of the usual ones.
 */
public final class NodeBoot {
    static final int SEGMENT_BYTES = 16 << 10;

    private static final ClusterId CLUSTER = new ClusterId("sim");
    private static final EngineLimits ENGINE_LIMITS =
            new EngineLimits(2_000, 256, 1 << 20, 256, Duration.ofSeconds(2));
    private static final NodeLimits NODE_LIMITS =
            new NodeLimits(64 << 10, SEGMENT_BYTES, 1, Duration.ofMillis(300));
    private static final Map<String, Map<String, String>> SETTINGS =
            Map.of(
                    "raft",
                            Map.of(
                                    "heartbeat_interval",
                                    "30ms",
                                    "election_timeout_min",
                                    "150ms",
                                    "election_timeout_max",
                                    "300ms",
                                    "lease_reads",
                                    "true",
                                    "clock_error_percent_max",
                                    "50",
                                    "kept_entries",
                                    "3"),
                    "paxos",
                            Map.of(
                                    "heartbeat_interval",
                                    "30ms",
                                    "election_timeout",
                                    "150ms",
                                    "lease_reads",
                                    "true",
                                    "clock_error_percent_max",
                                    "50",
                                    "kept_slots",
                                    "3",
                                    "batch_bytes_max",
                                    "4KiB"));

    /** Loaded like this class, so that they use a runtime with a planted mistake too. */
    private static final List<EngineProvider> ENGINES =
            ServiceLoader.load(EngineProvider.class, NodeBoot.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .filter(engine -> GroupWorld.ENGINES.contains(engine.name()))
                    .sorted(Comparator.comparing(EngineProvider::name))
                    .toList();

    /** The timeouts and sizes of a node. */
    private record Scale(
            int segmentBytes,
            Map<String, Map<String, String>> settings,
            EngineLimits engine,
            NodeLimits node) {}

    private static final Scale SMALL =
            new Scale(SEGMENT_BYTES, SETTINGS, ENGINE_LIMITS, NODE_LIMITS);

    /** Those of a real node, but independent of the heap. */
    private static final Scale USUAL =
            new Scale(
                    1 << 20,
                    Map.of(),
                    EngineLimits.DEFAULT,
                    new NodeLimits(32 << 20, 256 << 20, 1, NodeLimits.DEFAULT.silenceTimeout()));

    private final SimHost host;

    private final ReplicaRuntime.NodePlan plan;
    private final StorageContext context;
    private final NodeEnvironment environment;
    private final LogFormats formats;

    NodeBoot(SimHost host, NodeTransport transport, Set<Integer> removedGroups) {
        this(
                host,
                host.nodes().get(host.id().value() - 1),
                host.nodes(),
                (boot, name) -> transport,
                removedGroups,
                SMALL);
    }

    NodeBoot(SimHost host, List<Member> listed, NodeTransport transport) {
        this(
                host,
                Membership.initial(listed).member(host.id()).orElseThrow(),
                listed,
                (boot, name) -> transport,
                Set.of(),
                SMALL);
    }

    private NodeBoot(
            SimHost host,
            Member self,
            List<Member> nodes,
            BiFunction<UUID, String, Transport> transports,
            Set<Integer> removedGroups,
            Scale scale) {
        Settings storage =
                Settings.of(
                        new WalStorageProvider(),
                        Map.of("segment_bytes", Integer.toString(scale.segmentBytes)));
        Path folder = Path.of(host.folder().description());
        this.host = host;

        this.plan =
                new ReplicaRuntime.NodePlan(
                        CLUSTER,
                        self,
                        nodes,
                        folder,
                        storage,
                        scale.settings,
                        transports,
                        scale.engine,
                        SubmitLimits.DEFAULT.withTimeout(scale.engine.proposalTimeout()),
                        scale.node,
                        true,
                        removedGroups);
        this.context = new StorageContext(CLUSTER, host.id(), SharedStorage.OWNER, folder, storage);
        this.environment =
                new NodeEnvironment(
                        host.laneSource(),
                        ENGINES,
                        () -> 1_700_000_000_000L + host.worldMillis(),
                        host.random("node")::nextLong);
        this.formats = SharedStorage.formats(environment::formatOf);
    }

    /** As {@link NestedNode#start}, on the transport of the replica beside it. */
    public static NestedNode startNested(
            SimHost host, ReplicaRuntime.Gate outer, NestedNode.LogCheck check) {
        return startNested(host, outer, check, SMALL);
    }

    /** As {@link #startNested}, with the usual timeouts and sizes, which suit long links. */
    public static NestedNode startNestedAsUsual(
            SimHost host, ReplicaRuntime.Gate outer, NestedNode.LogCheck check) {
        return startNested(host, outer, check, USUAL);
    }

    private static NestedNode startNested(
            SimHost host, ReplicaRuntime.Gate outer, NestedNode.LogCheck check, Scale scale) {
        Member self = NestedNode.voter(host.id());
        NodeBoot boot =
                new NodeBoot(
                        host, self, List.of(self), NestedNode.transportsOn(outer), Set.of(), scale);
        SharedStorage storage = new SharedStorage(boot.openFiles());
        try {
            return NestedNode.start(boot.plan, boot.environment, storage, check);
        } catch (RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    private Transport transport() {
        return plan.transports().apply(host.opening(), SharedStorage.OWNER);
    }

    private RepairableStorage openFiles() {
        return RepairableStorage.open(
                host.folder(), context, host.newDiskLane(), host.opening(), formats, host::log);
    }

    GroupNode start() {
        RepairableStorage files = openFiles();
        Transport transport = transport();
        try {
            return GroupNode.start(plan, environment, new SharedStorage(files), transport);
        } catch (ConsensusException e) {
            transport.close();
            files.storage().close();
            throw e;
        }
    }

    void repair(ConsensusError.Corrupt damage) {
        try {
            SharedRepair.confine(
                    DamagedStorage.open(host.folder(), context, formats), damage, environment);
        } catch (IOException e) {
            throw new ConsensusError.StorageFailed(e.toString()).asException();
        }
    }
}
