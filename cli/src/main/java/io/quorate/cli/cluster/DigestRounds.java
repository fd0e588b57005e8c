package io.quorate.cli.cluster;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Asks the replicas of one namespace for their digests, until those can be compared.
 *
 * @param scope directs a config to that namespace
 * @param silent the endpoints that are not asked, each with the reason
 */
record DigestRounds(
        Endpoints endpoints, UnaryOperator<KvClientConfig> scope, Map<String, String> silent) {
    private static final int ATTEMPTS_MAX = 5;
    private static final String UNASKED =
            "no known address leads to it; add its own to --endpoints";

    /** How long the growth of the log is measured. */
    private static final long SAMPLE_MILLIS = 250;

    /**
     * Compares a further namespace, within a timeout of its own.
     *
     * @param cluster the replies for {@code default}
     */
    static NodeReplies compare(Endpoints endpoints, NamespaceStatus namespace, NodeReplies cluster)
            throws InterruptedException {
        List<Integer> holders =
                namespace.getReplicasList().stream()
                        .filter(replica -> replica.getCourse() != ReplicaStatus.Course.JOINING)
                        .map(ReplicaStatus::getNode)
                        .toList();
        List<String> reachable =
                List.copyOf(
                        Maps.filterValues(
                                        cluster.replies(),
                                        reply -> holders.contains(reply.getNode()))
                                .keySet());
        if (reachable.isEmpty()) {
            return new NodeReplies(
                    new TreeMap<>(),
                    new TreeMap<>(
                            Maps.filterKeys(
                                    cluster.failures(),
                                    endpoint -> holders.contains(cluster.nodeAt(endpoint)))));
        }
        endpoints.restartTimeout();
        DigestRounds rounds =
                new DigestRounds(
                        endpoints,
                        config ->
                                CheckScope.at(config, reachable)
                                        .inNamespace(namespace.getEntry().getName()),
                        cluster.failures());
        NodeReplies nodes = rounds.after(rounds.first());
        // A replica that is being rebuilt is no member meanwhile.
        cluster.replies()
                .forEach(
                        (endpoint, node) -> {
                            if (!namespace.getMoving()
                                    && holders.contains(node.getNode())
                                    && nodes.replies().values().stream()
                                            .noneMatch(
                                                    reply -> reply.getNode() == node.getNode())) {
                                nodes.failures().putIfAbsent(endpoint, NodeReplies.NO_REPLICA);
                            }
                        });
        return nodes;
    }

    NodeReplies first() {
        return ask(true, 0);
    }

    /** One replica of an application compares all, so the others need not be asked. */
    private NodeReplies ask(boolean digest, long position) {
        try (StatusRound round = new StatusRound(scope.apply(endpoints.config()), digest)) {
            return round.withoutRelays().without(silent).at(position).run();
        }
    }

    /** Repeats a round among servers while its verdict is open. */
    NodeReplies after(NodeReplies first) throws InterruptedException {
        NodeReplies nodes = first;
        for (int attempts = 1;
                attempts < ATTEMPTS_MAX && verdict(nodes) == Verdict.OPEN && endpoints.isTimeLeft();
                attempts++) {
            NodeReplies later = ask(true, positions(nodes) > 1 ? positionAhead(attempts) : 0);
            // Keep the earlier replies if fewer nodes answered this time, as when the timeout was
            // nearly used up.
            nodes = later.replies().size() < nodes.replies().size() ? nodes : later;
        }
        return withMissingReplicas(nodes);
    }

    /** A node whose replica does not run relays the call, and so replies without an error. */
    static NodeReplies withMissingReplicas(NodeReplies nodes) {
        if (nodes.replies().values().stream()
                .anyMatch(reply -> !reply.getNamespaceName().isEmpty())) {
            nodes.missingMembers()
                    .forEach(
                            endpoint ->
                                    nodes.failures().putIfAbsent(endpoint, NodeReplies.NO_REPLICA));
        }
        nodes.unaskedMembers().forEach(node -> nodes.failures().put("node " + node, UNASKED));
        return nodes;
    }

    /** A position that the log will reach soon, further ahead in each attempt; 0 if it rests. */
    private long positionAhead(int attempt) throws InterruptedException {
        long before = decided();
        Thread.sleep(SAMPLE_MILLIS);
        long now = decided();
        return now > before ? now + (attempt + 1) * (now - before) : 0;
    }

    private long decided() {
        return ask(false, 0).replies().values().stream()
                .mapToLong(StatusReply::getDecided)
                .max()
                .orElse(0);
    }

    /** What two digests must share to be comparable. */
    private record Basis(long position, boolean isOfSnapshot) {
        static Basis of(StatusReply reply) {
            return new Basis(reply.getDigestPosition(), reply.getDigestOfSnapshot());
        }
    }

    private static long positions(NodeReplies nodes) {
        return nodes.replies().values().stream().map(Basis::of).distinct().count();
    }

    /** From the best to the worst. */
    enum Verdict {
        EQUAL("all nodes have the same state"),
        OPEN("nodes were at different positions, or did not answer: try again"),
        DIFFERENT("STATES DIFFER at the same position");

        final String sentence;

        Verdict(String sentence) {
            this.sentence = sentence;
        }

        int exitCode() {
            return this == EQUAL ? ExitCode.DONE : ExitCode.FAILED;
        }
    }

    static Verdict verdict(NodeReplies nodes) {
        Map<Basis, ByteString> byPosition = new HashMap<>();

        for (StatusReply reply : nodes.replies().values()) {
            ByteString before = byPosition.put(Basis.of(reply), reply.getDigest());
            if (before != null && !before.equals(reply.getDigest())) {
                return Verdict.DIFFERENT;
            }
        }
        return byPosition.size() == 1 && nodes.failures().isEmpty() ? Verdict.EQUAL : Verdict.OPEN;
    }
}
