package io.quorate.admin.status;

import io.quorate.api.HistoryStatus;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.kv.v1.StatusReply;
import io.quorate.support.ThreadSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The status of an application's {@link Replica}, or of each group of its {@link ReplicaNode}. Thread-safe.
 *
 * <p>A node may have thousands of idle groups. So it records a group's events only from the first request for its
 * status on, and samples only the groups whose history was viewed recently.
 */
public final class GroupStatuses implements AutoCloseable {

    private static final long SAMPLE_SECONDS = 1;
    private static final long MEASURE_SECONDS = 10;

    /** One thread samples, and one measures the disk, which may hang. */
    private static final int THREADS = 2;

    private static final String VERSION =
            Objects.requireNonNullElse(GroupStatuses.class.getPackage().getImplementationVersion(), "development");

    private final IntFunction<Optional<Replica>> replicas;
    private final Optional<ReplicaNode> node;
    private final NodeFacts facts;
    private final FolderSpace space;
    private final long startedNanos = System.nanoTime();
    private final Map<Integer, GroupStatus> known = new ConcurrentHashMap<>();
    private final ThreadSet threads = new ThreadSet();
    private final ScheduledExecutorService timers =
            Executors.newScheduledThreadPool(THREADS, threads.factory("admin-status"));
    private volatile IntFunction<String> pages = group -> "";

    private GroupStatuses(IntFunction<Optional<Replica>> replicas, Optional<ReplicaNode> node, NodeFacts facts) {
        this.replicas = replicas;
        this.node = node;
        this.facts = facts;
        this.space = new FolderSpace(facts.folder(), node.isEmpty());
    }

    /** Starts to observe a replica on its own, as group 0. */
    public static GroupStatuses start(Replica replica, NodeFacts facts) {
        GroupStatuses statuses =
                new GroupStatuses(group -> Optional.of(replica).filter(only -> group == 0), Optional.empty(), facts);
        statuses.of(0).orElseThrow().sample();
        return statuses.started();
    }

    /** Starts to observe the groups of a node. */
    public static GroupStatuses start(ReplicaNode node, NodeFacts facts) {
        return new GroupStatuses(node::replica, Optional.of(node), facts).started();
    }

    // The tasks end with the executor.
    @SuppressWarnings("FutureReturnValueIgnored")
    private GroupStatuses started() {
        space.measure();
        timers.scheduleWithFixedDelay(space::measure, MEASURE_SECONDS, MEASURE_SECONDS, TimeUnit.SECONDS);
        timers.scheduleWithFixedDelay(this::sample, SAMPLE_SECONDS, SAMPLE_SECONDS, TimeUnit.SECONDS);
        return this;
    }

    /** Whether these are the groups of a {@link ReplicaNode}. */
    public boolean hasManyGroups() {
        return node.isPresent();
    }

    /** The numbers of the groups that are open. */
    public List<Integer> openGroups() {
        return node.map(many -> List.copyOf(many.groups())).orElse(List.of(0)).stream()
                .filter(group -> replicas.apply(group).isPresent())
                .toList();
    }

    /** The status of a group; empty unless it is open. */
    public Optional<GroupStatus> of(int group) {
        return Optional.ofNullable(known.compute(group, this::current));
    }

    /** A group that was closed and opened again has another replica. */
    private @Nullable GroupStatus current(int group, @Nullable GroupStatus last) {
        return replicas.apply(group)
                .map(replica -> last != null && last.replica().equals(replica)
                        ? last
                        : new GroupStatus(replica, status -> addNode(status, group)))
                .orElse(null);
    }

    /** Sets the URL of each group's page, for its status. */
    public void setPages(IntFunction<String> urls) {
        pages = urls;
    }

    private void addNode(StatusReply.Builder status, int group) {
        status.setVersion(VERSION)
                .setTransport(facts.transport())
                .setStorage(facts.storage())
                .setUptimeMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos))
                .setPage(pages.apply(group));
        ProcessMemory.residentBytes().ifPresent(status::setMemoryBytes);
        space.addTo(status);
        if (node.isPresent()) {
            HistoryStatus history = node.get().history();
            status.setGroup(group).setHistory(history.id().orElse(""));
            history.concerns().forEach(concern -> StatusNotes.concern(status, concern));
            node.get().transportChange().ifPresent(change -> StatusNotes.transportChange(status, change));
        }
    }

    private void sample() {
        for (int group : known.keySet()) {
            of(group).filter(status -> node.isEmpty() || status.isViewed()).ifPresent(GroupStatus::sample);
        }
    }

    @Override
    public void close() {
        threads.stop(Duration.ofSeconds(1), timers);
    }
}
