package io.quorate.bench.groups;

import com.google.common.io.Closer;
import io.quorate.api.NodeId;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A cluster of three {@link ChildNode}s. It polls them for their leaders and their thread counts. */
final class GroupCluster {
    private static final int NODES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** A status request visits all groups of a node, so frequent polls would slow the node down. */
    private static final long POLL_MILLIS = 100;

    private final int groups;
    private final List<ChildNode> nodes = new ArrayList<>();
    private int threadsMax;

    GroupCluster(GroupsOptions options, Path folder, Closer closer) throws IOException {
        this.groups = options.groups;
        List<String> addresses = UnusedPorts.find(NODES).stream()
                .map(port -> "localhost:" + port)
                .toList();
        for (int id = 1; id <= NODES; id++) {
            nodes.add(new ChildNode(NodeId.of(id), addresses, options, folder, closer));
        }
    }

    List<ChildNode> running() {
        return nodes.stream().filter(node -> node.jvm().checkRunning()).toList();
    }

    /** Starts the nodes that do not run. */
    void start() throws IOException {
        for (ChildNode node : nodes) {
            if (!node.jvm().checkRunning()) {
                node.start();
            }
        }
    }

    /** The highest thread count that any node has reported. */
    synchronized int threadsMax() {
        return threadsMax;
    }

    /** The status of each running node that answers. */
    List<NodeMain.Status> statuses() {
        List<NodeMain.Status> all =
                running().stream().flatMap(node -> node.status().stream()).toList();
        synchronized (this) {
            all.forEach(status -> threadsMax = Math.max(threadsMax, status.threads()));
        }
        return all;
    }

    /** Waits until all groups are open on the running nodes, and each group has a leader among them. */
    GroupsReport.Course awaitLeaders(long sinceNanos) throws InterruptedException {
        return await(
                sinceNanos,
                "a leader",
                all -> all.stream().mapToInt(NodeMain.Status::leading).sum() == groups);
    }

    /**
     * As {@link #awaitLeaders}, but also waits until the leaders are spread evenly: the nodes' leader counts differ by
     * at most one, or by at most one percent of the groups.
     */
    GroupsReport.Course awaitBalance(long sinceNanos) throws InterruptedException {
        return await(sinceNanos, "evenly spread leaders", all -> {
            IntSummaryStatistics leading =
                    all.stream().mapToInt(NodeMain.Status::leading).summaryStatistics();
            return leading.getSum() == groups && leading.getMax() - leading.getMin() <= Math.max(1, groups / 100);
        });
    }

    void awaitSleep() throws InterruptedException {
        await(
                System.nanoTime(),
                "gone to sleep",
                all -> all.stream().allMatch(status -> status.asleep() == groups && status.leaderless() == 0));
    }

    private GroupsReport.Course await(long sinceNanos, String what, Predicate<List<NodeMain.Status>> condition)
            throws InterruptedException {
        List<GroupsReport.Reading> readings = new ArrayList<>();
        while (true) {
            List<NodeMain.Status> all = statuses();
            long nanos = System.nanoTime() - sinceNanos;
            readings.add(new GroupsReport.Reading(
                    nanos / 1e9, all.stream().map(NodeMain.Status::leading).toList()));
            if (all.size() == running().size()
                    && all.stream().allMatch(status -> status.open() == groups)
                    && condition.test(all)) {
                return new GroupsReport.Course(nanos / 1e9, readings);
            }
            if (nanos > TIMEOUT.toNanos()) {
                throw new IllegalStateException(
                        "after " + TIMEOUT.toMinutes() + " minutes, not all groups have " + what + ": " + all);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** For each group, the node to send its writes to: its leader, or else any running node. */
    List<ChildNode> routes() {
        List<ChildNode> alive = running();
        List<ChildNode> routes = new ArrayList<>(Collections.nCopies(groups, alive.get(0)));
        alive.forEach(node -> node.ledGroups().forEach(group -> routes.set(group, node)));
        return routes;
    }

    long cpuNanos() {
        return nodes.stream().mapToLong(node -> node.jvm().cpuNanos()).sum();
    }
}
