package io.quorate.server.observe;

import io.quorate.admin.json.StoppedNodes;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The cluster as this node sees it, for its HTTP pages. It requests each member's status at that
 * member's client port, only while someone views those pages, and at most about once a second
 * however many viewers there are.
 */
@Singleton
final class ClusterWatch implements NodeService {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The members' cached statuses are dropped once nobody has viewed the cluster for this long.
     */
    private static final long IDLE_MILLIS_MAX = 30_000;

    private final NodeView self;
    private final NodeHistory history;
    private final PeerConnections connections;
    private final Optional<KvTls> tls;
    private final Scheduler scheduler;
    private final AtomicLong numbers = new AtomicLong();
    private final TreeMap<Integer, WatchedNode> nodes = new TreeMap<>();
    private boolean wasViewed;

    ClusterWatch(
            NodeConfig config,
            NodeView self,
            NodeHistory history,
            PeerConnections connections,
            Scheduler scheduler) {
        this.self = self;
        this.history = history;
        this.connections = connections;
        this.tls = config.clients().tls();
        this.scheduler = scheduler;
    }

    @Override
    public void start() {
        scheduler.every(IDLE_MILLIS_MAX, this::forgetIfIdle);
    }

    /**
     * Polls all members. Waits at most 1 s, and not for members whose last poll failed recently.
     *
     * @return the members by node ID
     */
    TreeMap<Integer, WatchedNode> poll() {
        StatusReply own = self.status();
        TreeMap<Integer, WatchedNode> seen = new TreeMap<>();
        synchronized (this) {
            wasViewed = true;
            seen.put(
                    own.getNode(),
                    nodes.computeIfAbsent(own.getNode(), node -> watched(this::ownStatus)));
            for (MemberStatus member : own.getMembersList()) {
                seen.put(
                        member.getNode(),
                        nodes.computeIfAbsent(
                                member.getNode(),
                                node -> watched(request -> statusOf(node, request))));
            }
            nodes.keySet().retainAll(seen.keySet());
        }
        seen.values().stream().map(WatchedNode::refresh).toList().forEach(CompletableFuture::join);
        return seen;
    }

    /** The TLS files with which clients reach the members; empty without TLS. */
    Optional<KvTls> tls() {
        return tls;
    }

    /**
     * The sequence number of the newest metrics sample or event that this node has collected from
     * any member.
     */
    long last() {
        return numbers.get();
    }

    private WatchedNode watched(Function<StatusRequest, CompletableFuture<StatusReply>> status) {
        return new WatchedNode(status, numbers::incrementAndGet, scheduler::nanoTime);
    }

    private CompletableFuture<StatusReply> ownStatus(StatusRequest request) {
        return CompletableFuture.completedFuture(
                self.status().toBuilder()
                        .setPast(history.after(request.getPastAfterMillis()))
                        .build());
    }

    private CompletableFuture<StatusReply> statusOf(int node, StatusRequest request) {
        String address =
                self.status().getMembersList().stream()
                        .filter(member -> member.getNode() == node)
                        .findFirst()
                        .map(MemberStatus::getClientAddress)
                        .orElse("");
        return address.isEmpty()
                ? CompletableFuture.failedFuture(
                        new IllegalStateException("its address for clients is not known"))
                : connections
                        .call(address, KvMethod.STATUS, request, TIMEOUT_NANOS)
                        .thenApply(StoppedNodes::withoutRole);
    }

    private synchronized void forgetIfIdle() {
        if (!wasViewed) {
            nodes.clear();
        }
        wasViewed = false;
    }
}
