package io.quorate.cli.cluster;

import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.json.Json;
import io.quorate.server.json.StoppedNodes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The status replies of a cluster's nodes: of the endpoints given, and of the members they list.
 *
 * @param replies by the endpoint that was asked
 * @param failures why an endpoint did not answer
 */
public record NodeReplies(TreeMap<String, StatusReply> replies, TreeMap<String, String> failures) {

    /**
     * Asks all nodes.
     *
     * @param digest whether each must read its whole state for a digest
     */
    public static NodeReplies ask(KvClientConfig config, boolean digest) {
        try (StatusRound round = new StatusRound(config, digest)) {
            return round.run();
        }
    }

    /**
     * The addresses of members that have not answered. One that has may be known to the others
     * under a name that means nothing here.
     */
    Set<String> missingMembers() {
        Set<String> addresses = new TreeSet<>();
        for (StatusReply reply : replies.values()) {
            for (MemberStatus member : reply.getMembersList()) {
                if (replies.values().stream()
                        .noneMatch(known -> isNode(known, reply.getCluster(), member.getNode()))) {
                    addresses.add(member.getClientAddress());
                }
            }
        }
        addresses.remove("");
        return addresses;
    }

    /**
     * The replies of each cluster by their endpoints, since endpoints of several may have been
     * given. A standalone node counts as a separate cluster, regardless of its name.
     */
    Map<String, Map<String, StatusReply>> clusters() {
        Map<String, Map<String, StatusReply>> clusters = new TreeMap<>();
        replies.forEach(
                (endpoint, reply) -> {
                    String name =
                            reply.getMode().equals(DeploymentMode.STANDALONE.word())
                                    ? reply.getCluster() + " at " + endpoint
                                    : reply.getCluster();
                    clusters.computeIfAbsent(name, each -> new TreeMap<>()).put(endpoint, reply);
                });
        return clusters;
    }

    /**
     * The node that serves clients at {@code endpoint}, according to the members; 0 if there is
     * none.
     */
    int nodeAt(String endpoint) {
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
                (endpoint, why) ->
                        rows.add(new Json().put("endpoint", endpoint).put("error", why)));
        return rows;
    }

    /** The verdict on the cluster, from the status of its nodes. */
    public ClusterVerdict verdict() {
        return ClusterVerdict.of(replies.values(), Instant.now());
    }

    /** Whether any node answers and takes part. */
    public boolean isAnyUp() {
        return !replies.values().stream().allMatch(reply -> NodeHealth.of(reply).isStopped());
    }

    void add(String endpoint, StatusReply answer) {
        StatusReply reply = StoppedNodes.withoutRole(answer);
        if (replies.values().stream().noneMatch(known -> isSameNode(known, reply))) {
            replies.put(endpoint, reply);
        }
    }

    /**
     * Asks those again that have answered: while another node hung, they may have noticed its loss,
     * or elected a leader. A node that fails now keeps its reply.
     */
    void renew(Function<String, CompletableFuture<StatusReply>> ask) {
        Map<String, CompletableFuture<StatusReply>> again = new TreeMap<>();
        replies.forEach(
                (endpoint, old) ->
                        again.put(endpoint, ask.apply(endpoint).exceptionally(failure -> old)));
        again.forEach(
                (endpoint, reply) -> replies.put(endpoint, StoppedNodes.withoutRole(reply.join())));
    }

    /** A node may have answered at two spellings of its address. */
    private static boolean isSameNode(StatusReply one, StatusReply other) {
        return one.getMembersCount() > 0 && isNode(one, other.getCluster(), other.getNode());
    }

    private static boolean isNode(StatusReply reply, String cluster, int node) {
        return reply.getCluster().equals(cluster) && reply.getNode() == node;
    }
}
