package io.quorate.bench.cluster;

import io.quorate.bench.load.Poll;
import io.quorate.bench.load.Work;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that a benchmark measures, whether engines or servers, and whether in this JVM or in other processes. The
 * methods throw {@link IllegalStateException} if a wait times out or a node's process has exited by itself.
 *
 * @param <N> the type of the nodes
 */
public final class Cluster<N extends ClusterNode> {

    /** Each request to a node that still starts tries to connect, which takes processor time from it. */
    private static final long START_POLL_MILLIS = 100;

    private final String name;
    private final List<N> nodes;
    private final Duration timeout;
    private final CounterSum reported = new CounterSum();
    private final HandOvers handOvers = new HandOvers();
    private final Allocations allocations = new Allocations();

    /** The name appears in messages, and the timeout limits each wait. */
    public Cluster(String name, List<N> nodes, Duration timeout) {
        this.name = name;
        this.nodes = List.copyOf(nodes);
        this.timeout = timeout;
    }

    public List<N> nodes() {
        return nodes;
    }

    /** Starts all nodes, and waits until each responds and one leads. */
    public void start() throws IOException, InterruptedException {
        for (N node : nodes) {
            node.start();
        }
        for (N node : nodes) {
            awaitStart(node);
        }
        awaitLeader();
    }

    /** Starts a killed node, and returns how many nanoseconds it took to catch up. */
    public long restart(ClusterNode node) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        node.start();
        await("node " + node.id() + " to respond again", () -> status(node).isPresent());
        long decided = decided();
        await("node " + node.id() + " to catch up", () -> hasApplied(node, decided));
        return System.nanoTime() - begin;
    }

    private void awaitStart(ClusterNode node) throws InterruptedException {
        Poll.forValue(
                timeout, START_POLL_MILLIS, () -> status(node), () -> timedOut("node " + node.id() + " to respond"));
    }

    /** Waits for a leader. If several nodes claim to lead, returns the one of the highest epoch. */
    public N awaitLeader() throws InterruptedException {
        return Poll.forValue(timeout, this::leader, () -> name + ": no node leads; " + describe());
    }

    private Optional<N> leader() {
        return statuses().entrySet().stream()
                .filter(entry -> entry.getValue().leading())
                .max(Comparator.comparingLong(entry -> entry.getValue().epoch()))
                .map(Map.Entry::getKey);
    }

    /** Polls a condition; {@code what} completes the message "timed out waiting for". */
    public void await(String what, BooleanSupplier condition) throws InterruptedException {
        Poll.until(timeout, condition, () -> timedOut(what));
    }

    private String timedOut(String what) {
        return name + ": timed out after " + timeout.toSeconds() + " s waiting for " + what;
    }

    /** Whether every node has applied the highest position that any node knows to be decided. */
    boolean isCaughtUp() {
        long decided = decided();
        return nodes.stream().allMatch(node -> hasApplied(node, decided));
    }

    private long decided() {
        return statuses().values().stream()
                .mapToLong(ReportedStatus::decided)
                .max()
                .orElse(0);
    }

    private boolean hasApplied(ClusterNode node, long position) {
        return status(node).filter(status -> status.applied() >= position).isPresent();
    }

    /** A node's status; empty if the node was killed or does not respond. */
    public Optional<ReportedStatus> status(ClusterNode node) {
        return requestStatus(node).join();
    }

    /** The statuses of the nodes that respond. All are requested at once. */
    private Map<N, ReportedStatus> statuses() {
        Map<N, CompletableFuture<Optional<ReportedStatus>>> requests = new LinkedHashMap<>();
        nodes.forEach(node -> requests.put(node, requestStatus(node)));
        Map<N, ReportedStatus> statuses = new LinkedHashMap<>();
        requests.forEach((node, request) -> request.join().ifPresent(status -> statuses.put(node, status)));
        return statuses;
    }

    private static CompletableFuture<Optional<ReportedStatus>> requestStatus(ClusterNode node) {
        return node.process().map(ChildJvm::checkRunning).orElse(true)
                ? node.status().handle((status, failure) -> Optional.ofNullable(status))
                : CompletableFuture.completedFuture(Optional.empty());
    }

    /** What all nodes together have done. Throws if a node does not respond, unless that node is external. */
    public Work work() {
        return reportedWork().and(workOfProcesses());
    }

    private Work reportedWork() {
        Map<N, ReportedStatus> statuses = statuses();
        for (N node : nodes) {
            ReportedStatus status = statuses.get(node);
            if (status != null) {
                reported.update(node.id(), status.work());
            } else if (!node.isExternal()) {
                throw new IllegalStateException(name + ": node " + node.id() + " does not respond");
            }
        }
        return reported.total();
    }

    /** Nodes in this JVM share its counts with the load generator. */
    private Work workOfProcesses() {
        if (nodes.stream().anyMatch(ClusterNode::isExternal)) {
            return Work.UNKNOWN;
        }
        List<Long> pids = pids();
        if (pids.isEmpty()) {
            return allocations
                    .ofOtherThreads()
                    .and(handOvers.read(List.of(ProcessHandle.current().pid())));
        }
        List<CompletableFuture<Work>> requests = nodes.stream()
                .map(node -> node.allocations().exceptionally(failure -> Work.UNKNOWN))
                .toList();
        return handOvers
                .read(pids)
                .and(Work.sum(requests.stream().map(CompletableFuture::join).toList()));
    }

    /** The CPU time of all nodes and of this process; 0 if the nodes are external. */
    public long cpuNanos() {
        return nodes.stream().anyMatch(ClusterNode::isExternal)
                ? 0
                : ChildJvm.parentCpuNanos()
                        + processes().mapToLong(ChildJvm::cpuNanos).sum();
    }

    /** The process IDs of the nodes that run in child JVMs. */
    public List<Long> pids() {
        return processes().map(ChildJvm::pid).toList();
    }

    private Stream<ChildJvm> processes() {
        return nodes.stream().flatMap(node -> node.process().stream());
    }

    /** The status of every node that responds, in words. */
    public String describe() {
        return statuses().values().stream().map(ReportedStatus::explanation).collect(Collectors.joining("; "));
    }
}
