package io.quorate.runtime.node;

import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.runtime.host.GroupHost;
import io.quorate.runtime.host.HostedReplica;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.platform.Lanes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The {@link GroupHost} of one group. It tells the node when the group's replica wakes, and tells the replica which
 * peer nodes are up.
 */
final class SharedHost implements GroupHost {
    private final int group;
    private final SharedParts node;
    private final PeerAdmission admission;
    private final AtomicReference<@Nullable Runnable> parked = new AtomicReference<>();

    /** The replica of the newest generation. */
    private volatile @Nullable HostedReplica replica;

    /** The replica that has last begun to lead; null once it has stopped. */
    private final AtomicReference<@Nullable HostedReplica> leading = new AtomicReference<>();

    private int generation;

    private volatile Runnable onAwake = () -> {};

    /** When each former leader's last notice that it no longer leads has arrived. Several may send them at once. */
    private final Map<NodeId, Long> releasedNanos = new ConcurrentHashMap<>();

    SharedHost(int group, SharedParts node, PeerAdmission admission) {
        this.group = group;
        this.node = node;
        this.admission = admission;
    }

    /** The replica of the newest generation; empty for an engine that does not sleep. */
    Optional<HostedReplica> replica() {
        return Optional.ofNullable(replica);
    }

    /** The state of the sleeping group; empty while it is awake. */
    Optional<HostedReplica.Asleep> asleep() {
        HostedReplica newest = replica;
        return newest == null ? Optional.empty() : newest.asleep();
    }

    boolean isStalled() {
        return replica().filter(HostedReplica::isStalled).isPresent();
    }

    /**
     * Records a node's notice that it no longer leads the group. This replica may be asleep and still regard that node
     * as its leader.
     */
    void onReleased(NodeId leader, long nowNanos) {
        releasedNanos.put(leader, nowNanos);
        node.changes().mark(group);
    }

    @Override
    public Lanes lanes() {
        return node.environment().lanes().lanes();
    }

    @Override
    public Lanes blockingLanes() {
        return node.environment().lanes().blockingLanes();
    }

    @Override
    public NodeBudget budget() {
        return node.budget();
    }

    @Override
    public synchronized boolean attach(int number, HostedReplica started) {
        boolean isFirst = replica == null;
        if (isFirst || number > generation) {
            generation = number;
            replica = started;
            node.changes().mark(group);
        }
        return isFirst;
    }

    @Override
    public void onAwake() {
        node.changes().mark(group);
        runParked();
        onAwake.run();
    }

    void setOnAwake(Runnable listener) {
        onAwake = listener;
    }

    /** Runs the task that {@link #whenAwake} has registered, if there is one. */
    void runParked() {
        Runnable task = parked.get() == null ? null : parked.getAndSet(null);
        if (task != null) {
            task.run();
        }
    }

    @Override
    public void whenAwake(Runnable task) {
        parked.set(task);
        if (asleep().isEmpty()) {
            runParked();
        }
    }

    @Override
    public void releaseFollowers(List<NodeId> followers) {
        node.control()
                .loop(() -> followers.stream()
                        .filter(follower -> leading.get() == null)
                        .map(node.peers()::get)
                        .filter(Objects::nonNull)
                        .forEach(peer -> peer.release(group)));
    }

    @Override
    public long silentNanos(NodeId leader, long sinceNanos) {
        PeerNode peer = node.peers().get(leader);
        int ticks = peer == null || isReleased(leader, sinceNanos) ? Integer.MAX_VALUE : peer.silentTicks(sinceNanos);
        return ticks == Integer.MAX_VALUE ? Long.MAX_VALUE : ticks * node.tickNanos();
    }

    private boolean isReleased(NodeId leader, long sinceNanos) {
        Long last = releasedNanos.get(leader);
        return last != null && last - sinceNanos > 0;
    }

    @Override
    public void onLeading(HostedReplica leader) {
        leading.set(leader);
        node.control().loop(() -> node.peers().all().forEach(peer -> peer.reclaim(group)));
    }

    @Override
    public void onNotLeading(HostedReplica former) {
        leading.compareAndSet(former, null);
    }

    @Override
    public long heartbeatNanos() {
        return node.tickNanos();
    }

    @Override
    public boolean vouchesFor(NodeId other, long sinceNanos) {
        PeerNode peer = node.peers().get(other);
        return peer != null && peer.isSteady(sinceNanos) && !isReleased(other, sinceNanos);
    }

    @Override
    public boolean isBack(NodeId other, long sinceNanos) {
        PeerNode peer = node.peers().get(other);
        return peer != null && peer.isAlive() && peer.changedNanos() - sinceNanos > 0;
    }

    @Override
    public OptionalLong clockOf(NodeId other, long sinceNanos) {
        PeerNode peer = node.peers().get(other);
        return peer == null
                ? OptionalLong.empty()
                : peer.clock(sinceNanos, node.control().nanoTime());
    }

    @Override
    public List<PeerLink> recentLinks(Transport ofGroup) {
        return node.peers().recentLinks();
    }

    @Override
    public long lengthNanos(PeerLink link) {
        return node.peers().lengthNanos(link);
    }

    @Override
    public boolean isAlive(NodeId other) {
        return node.peers().isAlive(other);
    }

    @Override
    public boolean isPreferred(List<NodeId> voters) {
        return node.peers().isPreferred(group, voters);
    }

    @Override
    public boolean isNew() {
        return !admission.hasMet();
    }

    @Override
    public long joinedAt() {
        return admission.joinedAt();
    }
}
