package io.quorate.runtime.node;

import io.quorate.api.EngineLimits;
import io.quorate.api.Member;
import io.quorate.api.NodeLimits;
import io.quorate.api.QueuedNetwork;
import io.quorate.api.Replicas;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.mock.MockEngineProvider;
import io.quorate.runtime.host.LaneSource;
import io.quorate.runtime.storage.MemoryDisk;
import io.quorate.runtime.storage.RepairableStorage;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.Storages;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** The parts of a node without peers, with real threads and a disk in memory. */
public final class LoneNode {

    private final Transport transport = new QueuedNetwork().transportOf(Replicas.ONE);
    private final NodeEnvironment environment = new NodeEnvironment(
            LaneSource.withThreads("races", 1),
            List.of(new MockEngineProvider()),
            () -> 1,
            new AtomicLong()::incrementAndGet);
    private final SharedStorage storage = new SharedStorage(RepairableStorage.open(
            new MemoryDisk(),
            Storages.context(SharedStorage.OWNER),
            environment.lanes().lanes()::storage,
            new UUID(1, 1),
            SharedStorage.formats(environment::formatOf),
            repaired -> {}));

    GroupNode start() {
        return GroupNode.start(plan(), environment, storage, transport);
    }

    public NestedNode startNested() {
        return NestedNode.start(plan(), environment, storage, new NestedNode.LogCheck() {
            @Override
            public void accept(NestedNode.LogMark found) {}

            @Override
            public long number() {
                return 1;
            }
        });
    }

    private NodePlan plan() {
        List<Member> nodes = Replicas.ALONE.members();
        return new NodePlan(
                Replicas.CLUSTER,
                nodes.get(0),
                nodes,
                Path.of("races"),
                Storages.SMALL,
                Map.of(),
                (incarnation, engine) -> transport,
                EngineLimits.DEFAULT,
                SubmitLimits.DEFAULT,
                NodeLimits.DEFAULT,
                false,
                Set.of());
    }
}
