package io.quorate.simulation.counts;

import io.quorate.api.ClusterId;
import io.quorate.api.Codec;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.NodeLimits;
import io.quorate.api.Replica;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
import io.quorate.runtime.application.CallbackThreads;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.host.thread.CallbackPool;
import io.quorate.runtime.host.thread.SerialLane;
import io.quorate.runtime.node.GroupNode;
import io.quorate.runtime.node.NodeEnvironment;
import io.quorate.runtime.node.NodePlan;
import io.quorate.runtime.replica.HostedReplicas;
import io.quorate.runtime.storage.FileDisk;
import io.quorate.runtime.storage.RepairableStorage;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.WalStorageProvider;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** Three nodes with the same groups, whose messages and hand-overs are counted. */
final class CountedCluster implements AutoCloseable {

    private static final ClusterId CLUSTER = new ClusterId("counted");
    private static final List<Member> NODES = Member.voters("n1:1", "n2:1", "n3:1");
    private static final List<EngineProvider> ENGINES = ServiceLoader.load(EngineProvider.class).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    /** One group's replica on one node. */
    record Caller(TypedReplica<Long, Long> replica, Supplier<Long> query) {
        boolean leads() {
            return replica.replica().engine().status().leading();
        }
    }

    private static final class Sum extends TypedStateMachine<Long, Long> {
        private long sum;

        Sum() {
            super(Codec.LONG, Codec.LONG);
        }

        @Override
        protected Long execute(Long summand) {
            sum += summand;
            return sum;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(sum);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            sum = in.readLong();
        }
    }

    final CountedThreads threads = new CountedThreads();
    final CountedNetwork network = new CountedNetwork(threads);
    private final List<GroupNode> nodes = new ArrayList<>();

    /** For each group, its replicas. */
    private final List<List<Caller>> groups = new ArrayList<>();

    CountedCluster(Path folder, String engine, int groupCount) throws IOException {
        for (Member member : NODES) {
            nodes.add(start(member, Files.createDirectory(folder.resolve("node-" + member.id()))));
        }
        List<CallbackPool> pools = NODES.stream()
                .map(member ->
                        new CallbackPool(threads.newPasses(), (delay, task) -> threads.schedule(delay.toNanos(), task)))
                .toList();
        for (int group = 0; group < groupCount; group++) {
            List<Caller> replicas = new ArrayList<>();
            for (int node = 0; node < NODES.size(); node++) {
                replicas.add(add(nodes.get(node), group, engine, pools.get(node)));
            }
            groups.add(replicas);
        }
        threads.runUntil(
                "leaders",
                () -> groups.stream().allMatch(group -> group.stream().anyMatch(Caller::leads)));
    }

    private GroupNode start(Member self, Path folder) throws IOException {
        // The scrub paces itself by time, so it is no cost of the call during which it runs.
        Settings settings = Settings.of(new WalStorageProvider(), Map.of("segment_bytes", "16MiB", "scrub_share", "0"));
        UUID opening = new UUID(1, self.id().value());
        Transport transport = network.connect(self.id(), BootTokens.of(opening));
        NodeEnvironment environment = new NodeEnvironment(
                new CountedLanes(threads),
                ENGINES,
                () -> 1_800_000_000_000L + threads.nanoTime() / 1_000_000,
                new Random(self.id().value())::nextLong);
        RepairableStorage files = RepairableStorage.open(
                FileDisk.in(folder),
                new StorageContext(CLUSTER, self.id(), SharedStorage.OWNER, folder, settings),
                new SerialLane(threads),
                opening,
                SharedStorage.formats(environment::formatOf),
                repaired -> {});
        NodePlan plan = new NodePlan(
                CLUSTER,
                self,
                NODES,
                folder,
                settings,
                Map.of(),
                (token, name) -> transport,
                EngineLimits.DEFAULT,
                SubmitLimits.DEFAULT,
                NodeLimits.DEFAULT,
                false,
                Set.of());
        return GroupNode.start(plan, environment, new SharedStorage(files), transport);
    }

    private static Caller add(GroupNode node, int group, String engine, CallbackPool pool) {
        Sum state = new Sum();
        Replica replica = HostedReplicas.of(
                node.add(group, NODES, engine, Map.of(), state),
                state,
                new CallbackThreads(new NodeBudget(Long.MAX_VALUE).requests(), pool));
        return new Caller(replica.typed(state), () -> state.sum);
    }

    /** For each group, its leader or one of its followers. */
    List<Caller> callers(boolean leading) {
        return groups.stream()
                .map(group -> group.stream()
                        .filter(caller -> caller.leads() == leading)
                        .findFirst()
                        .orElseThrow())
                .toList();
    }

    @Override
    public void close() {
        nodes.forEach(GroupNode::close);
    }
}
