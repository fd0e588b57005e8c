package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.admin.json.StoppedNodes;
import io.quorate.admin.status.GroupStatus;
import io.quorate.api.NodeId;
import io.quorate.api.internal.FutureFailure;
import io.quorate.cli.command.Failure;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.DeploymentMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The status replies from the given endpoints, and from the other members that they list.
 *
 * @param replies the replies, by the text of their {@link NodeRoute}
 * @param failures the reason for each endpoint that did not reply
 * @param refusals the errors of those among them that answered with one
 */
public record NodeReplies(
        TreeMap<String, StatusReply> replies, TreeMap<String, String> failures, List<KvClientException> refusals) {

    /** The failure of a node that has relayed a call which was meant for itself. */
    static final String NO_REPLICA = "its replica does not run; see 'quorate namespace describe'";

    NodeReplies(TreeMap<String, StatusReply> replies, TreeMap<String, String> failures) {
        this(replies, failures, new ArrayList<>());
    }

    /** Why there is no reply: the refusal of a node, or else the silence of all. */
    KvClientException whyNoReply() {
        return refusals.stream().findFirst().orElseGet(Failure::nobodyAnswers);
    }

    /** Requests the status of all nodes. */
    public static NodeReplies ask(KvClientConfig config) {
        try (StatusRound round = new StatusRound(config)) {
            return round.run();
        }
    }

    /**
     * Finds out why a call failed, and returns an action that adds this reason to the replies. Blocks while it probes
     * the node's port.
     */
    static Consumer<NodeReplies> diagnosed(KvClientConfig config, String route, Throwable failure) {
        String reason =
                Failure.of(failure).reason(config, NodeRoute.parse(route).endpoint());
        return nodes -> {
            nodes.failures.put(route, reason);
            if (FutureFailure.of(failure) instanceof KvClientException refusal && !refusal.isUnanswered()) {
                nodes.refusals.add(refusal);
            }
        };
    }

    /** A copy without the replies. */
    NodeReplies onlyFailures() {
        return new NodeReplies(new TreeMap<>(), new TreeMap<>(failures), new ArrayList<>(refusals));
    }

    /**
     * The {@link NodeRoute}s of members that have not replied. Members are matched by node ID, since the address that
     * other nodes use for one may not be reachable from this machine.
     */
    Set<String> missingMembers() {
        Set<String> routes = new TreeSet<>();
        Set<String> relayed = new TreeSet<>();
        replies.forEach((route, reply) -> {
            for (MemberStatus member : reply.getMembersList()) {
                NodeId id = NodeId.of(member.getNode());
                // All replicas of an application relay, and one is enough.
                if (!hasReplied(reply.getCluster(), id)
                        && (!GroupStatus.isOfApplication(reply) || relayed.add(reply.getCluster() + "/" + id))) {
                    routes.add(NodeRoute.parse(route)
                            .toMember(reply, id, member.getClientAddress())
                            .toString());
                }
            }
        });
        routes.remove("");
        return routes;
    }

    /** The members without a reply or a failure: their address is unknown, or leads elsewhere. */
    Set<Integer> unaskedMembers() {
        Set<Integer> unasked = new TreeSet<>();
        for (StatusReply reply : replies.values()) {
            for (MemberStatus member : reply.getMembersList()) {
                if (!hasReplied(reply.getCluster(), NodeId.of(member.getNode()))
                        && !failures.containsKey(member.getClientAddress())) {
                    unasked.add(member.getNode());
                }
            }
        }
        return unasked;
    }

    private boolean hasReplied(String cluster, NodeId node) {
        return replies.values().stream().anyMatch(known -> isNode(known, cluster, node.value()));
    }

    /**
     * Groups the replies by cluster, since the endpoints may belong to several. A standalone node counts as a separate
     * cluster, regardless of its name.
     */
    Map<String, Map<String, StatusReply>> clusters() {
        Map<String, Map<String, StatusReply>> clusters = new TreeMap<>();
        replies.forEach((endpoint, reply) -> {
            String name = reply.getMode().equals(DeploymentMode.STANDALONE.word())
                    ? reply.getCluster() + " at " + endpoint
                    : reply.getCluster();
            clusters.computeIfAbsent(name, each -> new TreeMap<>()).put(endpoint, reply);
        });
        return clusters;
    }

    /** Whether two nodes have the same cluster's name, but different histories. */
    boolean hasNamesakes() {
        return clusters().values().stream()
                .anyMatch(nodes -> nodes.values().stream()
                        .anyMatch(one -> nodes.values().stream().anyMatch(other -> areOfTwoHistories(one, other))));
    }

    /** The node that serves clients at {@code endpoint}, according to the members; 0 if there is none. */
    int nodeAt(String endpoint) {
        Optional<NodeId> behind = NodeRoute.parse(endpoint).behind();
        if (behind.isPresent()) {
            return behind.get().value();
        }
        return replies.values().stream()
                .flatMap(reply -> reply.getMembersList().stream())
                .filter(member -> member.getClientAddress().equals(endpoint))
                .mapToInt(MemberStatus::getNode)
                .findFirst()
                .orElse(0);
    }

    /** A JSON object for each endpoint: those with a reply first, then those with an error. */
    List<Json> toJson(BiFunction<String, StatusReply, Json> ofReply) {
        List<Json> rows = new ArrayList<>();
        replies.forEach((endpoint, reply) -> rows.add(ofReply.apply(endpoint, reply)));
        failures.forEach(
                (endpoint, why) -> rows.add(new Json().put("endpoint", endpoint).put("error", why)));
        return rows;
    }

    /** The summary of the cluster's health, computed from the status of its nodes. */
    public ClusterVerdict verdict() {
        return ClusterVerdict.of(replies.values(), Instant.now());
    }

    /** Whether at least one node has replied and is not in the stopped state. */
    public boolean isAnyUp() {
        return !replies.values().stream().allMatch(reply -> NodeHealth.of(reply).isStopped());
    }

    /** Whether a node has replied, and each cluster among the replies serves reads and writes. */
    boolean serves() {
        return !replies.isEmpty()
                && clusters().values().stream()
                        .allMatch(each -> ClusterVerdict.of(each.values(), Instant.now())
                                .state()
                                .serves());
    }

    void add(String endpoint, StatusReply answer) {
        StatusReply reply = StoppedNodes.withoutRole(answer);
        if (replies.values().stream().noneMatch(known -> isSameNode(known, reply))) {
            replies.put(endpoint, reply);
        }
    }

    /**
     * Refreshes the replies: while the command waited for a hanging node, the others may have detected its loss or
     * elected a leader. If a refresh fails, the old reply stays.
     */
    void renew(Function<String, CompletableFuture<StatusReply>> ask) {
        Map<String, CompletableFuture<StatusReply>> again = new TreeMap<>();
        replies.forEach(
                (endpoint, old) -> again.put(endpoint, ask.apply(endpoint).exceptionally(failure -> old)));
        again.forEach((endpoint, reply) -> replies.put(endpoint, StoppedNodes.withoutRole(reply.join())));
    }

    /** Whether two replies come from one node, which may be reachable at several addresses. */
    private static boolean isSameNode(StatusReply one, StatusReply other) {
        return one.getMembersCount() > 0
                && isNode(one, other.getCluster(), other.getNode())
                && !areOfTwoHistories(one, other);
    }

    private static boolean areOfTwoHistories(StatusReply one, StatusReply other) {
        return !one.getHistory().isEmpty()
                && !other.getHistory().isEmpty()
                && !one.getHistory().equals(other.getHistory());
    }

    private static boolean isNode(StatusReply reply, String cluster, int node) {
        return reply.getCluster().equals(cluster) && reply.getNode() == node;
    }
}
