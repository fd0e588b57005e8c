package io.quorate.bench.groups;

import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Target;
import io.quorate.bench.load.Work;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls of a {@link GroupLoad}. Each {@link Load.Call} keeps to one node, since the thread that reads a
 * node's responses flushes only that node's requests.
 */
final class GroupTarget implements Target {
    private final GroupCluster cluster;
    private final GroupWrites writes;
    private final boolean isReading;
    private final List<ChildNode> routes;
    private final Map<ChildNode, List<Integer>> groupsAt;

    GroupTarget(GroupCluster cluster, GroupWrites writes, GroupLoad load) {
        this.cluster = cluster;
        this.writes = writes;
        this.isReading = load.call() == GroupLoad.Call.READ;
        this.routes = load.routes(cluster.running(), cluster.routes());
        this.groupsAt = IntStream.range(0, load.groups()).boxed().collect(Collectors.groupingBy(routes::get));
    }

    @Override
    public @Nullable Outcome begin(Load.Call call) {
        ChildNode node = routes.get(call.slot() % routes.size());
        List<Integer> groups = Objects.requireNonNull(groupsAt.get(node));
        int group = groups.get(ThreadLocalRandom.current().nextInt(groups.size()));
        return call.follow(isReading ? node.read(group) : writes.write(node, group));
    }

    @Override
    public void flush() {
        groupsAt.keySet().forEach(ChildNode::flush);
    }

    @Override
    public long cpuNanos() {
        return cluster.cpuNanos() + ChildJvm.parentCpuNanos();
    }

    @Override
    public Work work() {
        return Work.of(
                Cost.SYNCS,
                cluster.statuses().stream().mapToLong(NodeMain.Status::logSyncs).sum());
    }
}
