package io.quorate.runtime.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The requests of this node to join a group or to change its members. Each is repeated to all members until the leader
 * answers. Used on the node's loop lane.
 */
final class MemberRequests {
    /** The failure of a request that each node has answered with {@link NodeMessage.Absent}. */
    static final class NowhereStored extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** @param candidates the nodes that may store the group */
    private record Request<R>(
            List<Member> members,
            Set<NodeId> candidates,
            NodeMessage message,
            Class<R> response,
            CompletableFuture<R> outcome) {

        void complete(NodeMessage answer) {
            if (response.isInstance(answer)) {
                outcome.complete(response.cast(answer));
            }
        }

        void onAbsent(NodeId from) {
            if (candidates.remove(from) && candidates.isEmpty()) {
                outcome.completeExceptionally(new NowhereStored());
            }
        }
    }

    private final SharedParts node;
    private final MemberChanges changes;
    private final Map<Long, Request<?>> requests = new TreeMap<>();

    MemberRequests(SharedParts node, IntFunction<@Nullable HostedGroup> groups) {
        this.node = node;
        this.changes = new MemberChanges(node, groups, this::deliver);
    }

    /**
     * Registers a request, which each tick sends to the members until {@code outcome} is completed or cancelled.
     *
     * @param request creates the message from its ID
     */
    <R> void send(
            List<Member> members, LongFunction<NodeMessage> request, Class<R> response, CompletableFuture<R> outcome) {
        long id = node.environment().random().getAsLong();
        node.peers().replaceMembers(List.of(), members);
        Set<NodeId> candidates = new HashSet<>(members.stream().map(Member::id).toList());
        requests.put(id, new Request<>(members, candidates, request.apply(id), response, outcome));
    }

    void onTick() {
        for (Map.Entry<Long, Request<?>> entry : new TreeMap<>(requests).entrySet()) {
            Request<?> request = entry.getValue();
            if (request.outcome.isDone()) {
                requests.remove(entry.getKey());
                // Remove the request's members from the node's peers only after a delay. After a
                // join, this keeps their connections open until the group has been opened.
                node.control()
                        .loopAfter(node.timeoutNanos(), () -> node.peers().replaceMembers(request.members, List.of()));
            } else {
                request.members.stream().map(Member::id).distinct().forEach(id -> deliver(id, request.message));
            }
        }
    }

    /** Sends a message to a node, which may be this one. May be called on any thread. */
    private void deliver(NodeId to, NodeMessage message) {
        if (to.equals(node.self())) {
            node.control().loop(() -> receive(to, message));
        } else {
            node.send(to, message);
        }
    }

    /** Handles a request or a response about members, and ignores all other messages. */
    void receive(NodeId from, NodeMessage message) {
        if (message instanceof NodeMessage.Join join
                && join.learner().id().equals(from)
                && !join.learner().isVoter()) {
            changes.onJoin(join);
        } else if (message instanceof NodeMessage.Change change) {
            changes.onChange(from, change);
        } else if (message instanceof NodeMessage.Granted granted) {
            requestOf(granted.id()).ifPresent(request -> request.complete(granted));
        } else if (message instanceof NodeMessage.Ask ask) {
            changes.onAsk(from, ask);
        } else if (message instanceof NodeMessage.Members members) {
            requestOf(members.id()).ifPresent(request -> request.complete(members));
        } else if (message instanceof NodeMessage.Absent absent) {
            requestOf(absent.id()).ifPresent(request -> request.onAbsent(from));
        } else if (message instanceof NodeMessage.Refused refused) {
            fail(refused.id(), new ConsensusError.Invalid(refused.reason()));
        } else if (message instanceof NodeMessage.Stale stale) {
            fail(stale.id(), new ConsensusError.StaleMembership(stale.expectedVersion(), stale.version()));
        }
    }

    private void fail(long id, ConsensusError why) {
        requestOf(id).ifPresent(request -> request.outcome.completeExceptionally(why.asException()));
    }

    private Optional<Request<?>> requestOf(long id) {
        return Optional.ofNullable(requests.get(id));
    }
}
