package io.quorate.client.group;

import io.quorate.calls.Routes;
import io.quorate.group.v1.MemberAddress;
import io.quorate.group.v1.MembersReply;
import io.quorate.group.v1.MembersRequest;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Asks a group for its members and its leader, again and again, and keeps the routes up to date. Any replica takes any
 * call, so a wrong leader only costs time.
 */
final class Discovery {

    /** The pause after a change. It doubles with each round. */
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    /** The pause while no call needs the leader. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private record FirstQuery(CompletableFuture<?> attempt, PortNode node) {}

    private final ClientHost host;

    private final PortCalls calls;
    private final MembersRequest request;
    private final Runnable onChange;
    private final Runnable onRound;
    private final CompletableFuture<Void> firstRound = new CompletableFuture<>();

    /** The client ports of the members, as far as they are known, by their nodes. */
    private Map<Integer, String> addresses = Map.of();

    /** The unanswered linearizable queries that were sent before the leader was found. */
    private final Set<FirstQuery> firstQueries = new LinkedHashSet<>();

    private boolean hasFoundLeader;

    private long pauseNanos = PAUSE_NANOS_MIN;
    private long askedNanos;
    private boolean isUsed;
    private boolean isAsking;
    private Runnable cancelTimer = () -> {};

    /**
     * @param onChange called when the {@link #endpoints} have changed
     * @param onRound called after each round
     */
    Discovery(ClientHost host, OptionalInt group, PortCalls calls, Runnable onChange, Runnable onRound) {
        this.host = host;
        this.onChange = onChange;
        this.calls = calls;
        this.onRound = onRound;
        MembersRequest.Builder builder = MembersRequest.newBuilder();
        group.ifPresent(builder::setGroup);
        this.request = builder.build();
    }

    /** The client ports of the members. */
    Collection<String> endpoints() {
        return addresses.values();
    }

    /** Completes when the first round has ended, with or without an answer. */
    CompletableFuture<Void> firstRound() {
        return firstRound;
    }

    /**
     * Moves a new client's linearizable query to the leader once that is found, unless its replica has shown meanwhile
     * that it keeps up. Waiting for the leader first would slow down every first query, and moving each would run a
     * slow one twice.
     */
    void moveIfBehind(CompletableFuture<?> attempt, PortNode node) {
        if (!hasFoundLeader) {
            calls.silence().lastProbeOf(node);
            FirstQuery query = new FirstQuery(attempt, node);
            firstQueries.add(query);
            attempt.whenComplete((reply, failure) -> firstQueries.remove(query));
        }
    }

    private void onLeaderFound(String leader) {
        hasFoundLeader = true;
        for (FirstQuery query : List.copyOf(firstQueries)) {
            if (!query.node.endpoint.equals(leader)
                    && !calls.silence().lastProbeOf(query.node).isDone()) {
                query.attempt.completeExceptionally(NoAnswer.behind(query.node.endpoint, leader));
            }
        }
        firstQueries.clear();
    }

    /** Asks now, and soon again, since the leader may have changed. */
    void hurry() {
        pauseNanos = PAUSE_NANOS_MIN;
        cancelTimer.run();
        ask();
    }

    /** Records a call that is faster at the leader. */
    void onUse() {
        isUsed = true;
    }

    private void onTimer() {
        if (isUsed || pauseNanos < PAUSE_NANOS_MAX || host.nanoTime() - askedNanos >= IDLE_NANOS) {
            ask();
        } else {
            cancelTimer = host.after(pauseNanos, this::onTimer);
        }
    }

    private void ask() {
        if (isAsking || calls.isClosed()) {
            return;
        }
        isAsking = true;
        isUsed = false;
        askedNanos = host.nanoTime();
        calls.call(PortMethod.MEMBERS, request).thenCompose(this::onMembers).whenComplete((done, failure) -> {
            isAsking = false;
            cancelTimer = host.after(pauseNanos, this::onTimer);
            pauseNanos = Math.min(PAUSE_NANOS_MAX, 2 * pauseNanos);
            onRound.run();
            firstRound.complete(null);
        });
    }

    private CompletableFuture<Void> onMembers(MembersReply reply) {
        Routes<PortNode> routes = calls.routes();
        Map<Integer, String> known = new LinkedHashMap<>();
        for (MemberAddress member : reply.getMembersList()) {
            String address =
                    routes.isCallable(member.getAddress()) ? member.getAddress() : addresses.get(member.getNode());
            if (address != null) {
                known.put(member.getNode(), address);
            }
        }
        // A node that is waiting to be added knows no members.
        if (!known.isEmpty() && !known.equals(addresses)) {
            addresses = known;
            onChange.run();
        }
        // The members of a new group learn each other's addresses just before its first election.
        if (reply.getLeader() == 0 && known.size() < reply.getMembersCount()) {
            pauseNanos = PAUSE_NANOS_MIN;
        }
        hasFoundLeader |= reply.getLeader() == reply.getNode();
        String leader = addresses.get(reply.getLeader());
        return leader == null || reply.getLeader() == reply.getNode()
                ? CompletableFuture.completedFuture(null)
                : preferIfLeading(leader);
    }

    /** Calls move to the leader only once it has answered, since this machine may not reach it. */
    private CompletableFuture<Void> preferIfLeading(String endpoint) {
        return calls.callOnce(endpoint, PortMethod.MEMBERS, request).thenAccept(reply -> {
            if (reply.getLeader() == reply.getNode()) {
                calls.routes().prefer(endpoint);
                onLeaderFound(endpoint);
            }
        });
    }
}
