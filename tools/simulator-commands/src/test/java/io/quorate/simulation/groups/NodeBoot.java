package io.quorate.simulation.groups;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeLimits;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.runtime.node.GroupNode;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.node.NodeEnvironment;
import io.quorate.runtime.node.NodePlan;
import io.quorate.runtime.node.SharedRepair;
import io.quorate.runtime.peer.GatedTransport;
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
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Starts a {@link GroupNode} or a {@link NestedNode} in a simulated process, or repairs its log. Unless stated,
 * timeouts and sizes are a fraction of the usual ones.
 */
public final class NodeBoot {
    static final int SEGMENT_BYTES = 16 << 10;

    private static final ClusterId CLUSTER = new ClusterId("sim");
    private static final EngineLimits ENGINE_LIMITS = new EngineLimits(2_000, 256, 1 << 20, 256, Duration.ofSeconds(2));
    private static final NodeLimits NODE_LIMITS = new NodeLimits(64 << 10, SEGMENT_BYTES, 1, Duration.ofMillis(300));

    /** Loaded like this class, so that they use a runtime with a planted mistake too. */
    private static final List<EngineProvider> ENGINES =
            ServiceLoader.load(EngineProvider.class, NodeBoot.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .filter(engine -> GroupWorld.ENGINES.contains(engine.name()))
                    .sorted(Comparator.comparing(EngineProvider::name))
                    .toList();

    /** The timeouts and sizes of a node, and whether it moves leaderships by itself. */
    record Scale(
            int segmentBytes,
            Map<String, Map<String, String>> settings,
            EngineLimits engine,
            NodeLimits node,
            boolean balancesLeaders) {

        /** A leader skips ticks only without leases. */
        static Scale small(boolean hasLeases) {
            String leases = Boolean.toString(hasLeases);
            Map<String, String> raft = Map.of(
                    "heartbeat_interval",
                    "30ms",
                    "election_timeout_min",
                    "150ms",
                    "election_timeout_max",
                    "300ms",
                    "lease_reads",
                    leases,
                    "clock_error_percent_max",
                    "50",
                    "kept_entries",
                    "3");
            Map<String, String> paxos = Map.of(
                    "heartbeat_interval",
                    "30ms",
                    "election_timeout",
                    "150ms",
                    "lease_reads",
                    leases,
                    "clock_error_percent_max",
                    "50",
                    "kept_slots",
                    "3",
                    "batch_bytes_max",
                    "4KiB");
            return new Scale(SEGMENT_BYTES, Map.of("raft", raft, "paxos", paxos), ENGINE_LIMITS, NODE_LIMITS, true);
        }

        /** Those of a real node, but independent of the heap. */
        static Scale usual(boolean balancesLeaders) {
            return new Scale(
                    1 << 20,
                    Map.of(),
                    EngineLimits.DEFAULT,
                    new NodeLimits(32 << 20, 256 << 20, 1, NodeLimits.DEFAULT.silenceTimeout()),
                    balancesLeaders);
        }
    }

    private final NodeProcess process;
    private final NodePlan plan;
    private final StorageContext context;
    private final NodeEnvironment environment;
    private final LogFormats formats;

    NodeBoot(
            NodeProcess process,
            List<Member> listed,
            NodeTransport transport,
            Set<Integer> removedGroups,
            Scale scale) {
        this(
                process,
                Membership.initial(listed).member(process.id()).orElseThrow(),
                listed,
                (boot, name) -> transport,
                removedGroups,
                scale);
    }

    private NodeBoot(
            NodeProcess process,
            Member self,
            List<Member> nodes,
            BiFunction<UUID, String, Transport> transports,
            Set<Integer> removedGroups,
            Scale scale) {
        Settings storage =
                Settings.of(new WalStorageProvider(), Map.of("segment_bytes", Integer.toString(scale.segmentBytes)));
        Path folder = Path.of(process.folder().description());
        this.process = process;
        this.plan = new NodePlan(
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
                scale.balancesLeaders,
                removedGroups);
        this.context = new StorageContext(CLUSTER, process.id(), SharedStorage.OWNER, folder, storage);
        this.environment = new NodeEnvironment(
                process.lanes(),
                ENGINES,
                () -> 1_700_000_000_000L + process.worldMillis().getAsLong(),
                process.random()::nextLong);
        this.formats = SharedStorage.formats(environment::formatOf);
    }

    /**
     * As {@link NestedNode#start}, on the transport of the replica beside it.
     *
     * @param counts gets a name for each pass over several groups
     */
    public static NestedNode startNested(
            SimHost host, GatedTransport outer, NestedNode.LogCheck check, boolean hasLeases, Consumer<String> counts) {
        return startNested(NodeProcess.of(host, counts), outer, check, Scale.small(hasLeases));
    }

    /** As {@link #startNested}, with the usual timeouts and sizes, which suit long links. */
    public static NestedNode startNestedAsUsual(SimHost host, GatedTransport outer, NestedNode.LogCheck check) {
        return startNested(NodeProcess.of(host, what -> {}), outer, check, Scale.usual(true));
    }

    private static NestedNode startNested(
            NodeProcess process, GatedTransport outer, NestedNode.LogCheck check, Scale scale) {
        Member self = NestedNode.voter(process.id());
        NodeBoot boot = new NodeBoot(process, self, List.of(self), NestedNode.transportsOn(outer), Set.of(), scale);
        SharedStorage storage = new SharedStorage(boot.openFiles());
        try {
            return NestedNode.start(boot.plan, boot.environment, storage, check);
        } catch (RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    private Transport transport() {
        return plan.transports().apply(process.opening(), SharedStorage.OWNER);
    }

    private RepairableStorage openFiles() {
        Executor disk = process.diskLanes().get();
        return RepairableStorage.open(
                process.folder(),
                context,
                sync -> disk.execute(() -> process.lanes().runAs("a sync", sync)),
                process.opening(),
                formats,
                process.log());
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
            SharedRepair.confine(DamagedStorage.open(process.folder(), context, formats), damage, environment);
        } catch (IOException e) {
            throw new ConsensusError.StorageFailed(e.toString()).asException();
        }
    }
}
