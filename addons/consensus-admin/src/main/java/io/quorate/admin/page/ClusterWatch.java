package io.quorate.admin.page;

import io.quorate.admin.json.StoppedNodes;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The cluster as this node sees it, for its HTTP pages. It requests each member's status only while someone views those
 * pages, and at most about once a second however many viewers there are.
 */
final class ClusterWatch {

    /** The members' cached statuses are dropped once nobody has viewed the cluster for this long. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(30);

    private final ShownNode self;
    private final AtomicLong numbers = new AtomicLong();
    private final TreeMap<Integer, WatchedNode> nodes = new TreeMap<>();
    private boolean wasViewed;

    ClusterWatch(ShownNode self) {
        this.self = self;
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
            if (nodes.isEmpty()) {
                checkIdleLater();
            }
            wasViewed = true;
            seen.put(own.getNode(), nodes.computeIfAbsent(own.getNode(), node -> watched(this::ownStatus)));
            for (MemberStatus member : own.getMembersList()) {
                seen.put(
                        member.getNode(),
                        nodes.computeIfAbsent(member.getNode(), node -> watched(request -> statusOf(node, request))));
            }
            nodes.keySet().retainAll(seen.keySet());
        }
        seen.values().stream().map(WatchedNode::refresh).toList().forEach(CompletableFuture::join);
        return seen;
    }

    /** The sequence number of the newest metrics sample or event that this node has collected from any member. */
    long last() {
        return numbers.get();
    }

    private WatchedNode watched(Function<StatusRequest, CompletableFuture<StatusReply>> status) {
        return new WatchedNode(status, numbers::incrementAndGet, System::nanoTime);
    }

    private CompletableFuture<StatusReply> ownStatus(StatusRequest request) {
        return CompletableFuture.completedFuture(self.status().toBuilder()
                .setPast(self.history().after(request.getPastAfterMillis()))
                .build());
    }

    private CompletableFuture<StatusReply> statusOf(int node, StatusRequest request) {
        return self.statusOf(node, request).thenApply(StoppedNodes::withoutRole).toCompletableFuture();
    }

    private void checkIdleLater() {
        self.runAfter(IDLE_MAX, this::forgetIfIdle);
    }

    private synchronized void forgetIfIdle() {
        if (wasViewed) {
            checkIdleLater();
        } else {
            nodes.clear();
        }
        wasViewed = false;
    }
}
