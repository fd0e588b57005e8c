package io.quorate.cli.cluster;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.quorate.admin.status.GroupStatus;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.NodeProgress;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.LongOperations;
import io.quorate.kv.v1.StatusReply;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Asks the replicas of one namespace for their digests, until those can be compared.
 *
 * @param err shows the progress
 * @param scope directs a config to that namespace
 * @param silent the endpoints that are not asked, each with the reason
 */
record DigestRounds(
        Endpoints endpoints, PrintWriter err, UnaryOperator<KvClientConfig> scope, Map<String, String> silent) {
    private static final int ATTEMPTS_MAX = 5;
    private static final String UNASKED = "no known address leads to it; add its own to --endpoints";

    /** How long the growth of the log is measured. */
    private static final long SAMPLE_MILLIS = 250;

    /** As long as a node waits for the position of a digest. */
    private static final long LAG_MILLIS_MAX = 3_000;

    /** From this much data on, finding out first whether the log grows costs less than a round in vain. */
    private static final long LARGE_BYTES = 256 << 20;

    /**
     * Compares a further namespace.
     *
     * @param cluster the replies for {@code default}
     */
    static NodeReplies compare(Endpoints endpoints, PrintWriter err, NamespaceStatus namespace, NodeReplies cluster)
            throws InterruptedException {
        List<Integer> holders = namespace.getReplicasList().stream()
                .filter(replica -> replica.getCourse() != ReplicaStatus.Course.JOINING)
                .map(ReplicaStatus::getNode)
                .toList();
        List<String> reachable =
                List.copyOf(Maps.filterValues(cluster.replies(), reply -> holders.contains(reply.getNode()))
                        .keySet());
        if (reachable.isEmpty()) {
            return new NodeReplies(
                    new TreeMap<>(),
                    new TreeMap<>(Maps.filterKeys(
                            cluster.failures(), endpoint -> holders.contains(cluster.nodeAt(endpoint)))));
        }
        DigestRounds rounds = new DigestRounds(
                endpoints,
                err,
                config -> CheckScope.at(config, reachable)
                        .inNamespace(namespace.getEntry().getName()),
                cluster.failures());
        NodeReplies nodes = rounds.run();
        // A replica that is being rebuilt is no member meanwhile.
        cluster.replies().forEach((endpoint, node) -> {
            if (!namespace.getMoving()
                    && holders.contains(node.getNode())
                    && nodes.replies().values().stream().noneMatch(reply -> reply.getNode() == node.getNode())) {
                nodes.failures().putIfAbsent(endpoint, NodeReplies.NO_REPLICA);
            }
        });
        return nodes;
    }

    NodeReplies run() throws InterruptedException {
        KvClientConfig config = scope.apply(endpoints.configAfresh());
        try (StatusRound round = new StatusRound(config);
                NodeDigests digests = new NodeDigests(config, new NodeProgress(endpoints, err))) {
            NodeReplies nodes = round.withoutRelays().without(silent).run();
            return nodes.replies().values().stream().anyMatch(GroupStatus::isOfApplication)
                    ? ofApplication(digests, nodes)
                    : ofServers(digests, withMissingReplicas(nodes));
        }
    }

    /** One replica of an application compares all. One that knows a leader reaches the most. */
    private static NodeReplies ofApplication(NodeDigests digests, NodeReplies nodes) {
        List<Map.Entry<String, StatusReply>> candidates =
                new ArrayList<>(nodes.replies().entrySet());
        candidates.removeIf(each -> !GroupStatus.isOfApplication(each.getValue()));
        candidates.sort(Comparator.comparing(each -> each.getValue().getLeader() == 0));
        NodeReplies found = nodes.onlyFailures();
        for (int next = 0; next < candidates.size() && found.replies().isEmpty(); next++) {
            found.add(candidates.get(next).getKey(), candidates.get(next).getValue());
            found = digests.at(0, found);
        }
        return found;
    }

    /** Repeats a round while the digests are of different positions. */
    private static NodeReplies ofServers(NodeDigests digests, NodeReplies statuses) throws InterruptedException {
        boolean isCostly = statuses.replies().size() > 1
                && statuses.replies().values().stream().anyMatch(reply -> reply.getDataBytes() >= LARGE_BYTES);
        NodeReplies nodes = isCostly ? ahead(digests, statuses, 1) : digests.at(0, statuses);
        for (int attempt = 1; attempt < ATTEMPTS_MAX && isWorthRepeating(nodes); attempt++) {
            nodes = withoutLagging(nodes, asked -> digests.ask(asked, LongOperations::status));
            if (isWorthRepeating(nodes)) {
                nodes = ahead(digests, nodes, attempt);
            }
        }
        return nodes;
    }

    private static boolean isWorthRepeating(NodeReplies nodes) {
        return verdict(nodes) == Verdict.OPEN && positions(nodes) > 1;
    }

    /**
     * Leaves out the nodes that do not soon reach the furthest position of a round, since they would miss that of the
     * next too.
     *
     * @param statuses asks nodes for their present status
     */
    static NodeReplies withoutLagging(NodeReplies round, UnaryOperator<NodeReplies> statuses)
            throws InterruptedException {
        long target = round.replies().values().stream()
                .mapToLong(StatusReply::getDigestPosition)
                .max()
                .orElse(0);
        Predicate<StatusReply> isBehind = status -> status.getApplied() < target;
        NodeReplies now = statuses.apply(round);
        for (long waited = 0;
                waited < LAG_MILLIS_MAX && now.replies().values().stream().anyMatch(isBehind);
                waited += SAMPLE_MILLIS) {
            Thread.sleep(SAMPLE_MILLIS);
            now = statuses.apply(now);
        }
        NodeReplies kept = now.onlyFailures();
        now.replies().forEach((route, status) -> {
            if (isBehind.test(status)) {
                kept.failures()
                        .put(
                                route,
                                "node %d is behind: it has applied position %d, and another %d"
                                        .formatted(status.getNode(), status.getApplied(), target));
            } else {
                kept.add(route, requireNonNull(round.replies().get(route)));
            }
        });
        return kept;
    }

    /** A node whose replica does not run relays the call, and so replies without an error. */
    static NodeReplies withMissingReplicas(NodeReplies nodes) {
        if (nodes.replies().values().stream()
                .anyMatch(reply -> !reply.getNamespaceName().isEmpty())) {
            nodes.missingMembers().forEach(endpoint -> nodes.failures().putIfAbsent(endpoint, NodeReplies.NO_REPLICA));
        }
        nodes.unaskedMembers().forEach(node -> nodes.failures().put("node " + node, UNASKED));
        return nodes;
    }

    /**
     * The digests at a position that the log will reach soon, further ahead in each attempt; at the present one if it
     * rests.
     */
    private static NodeReplies ahead(NodeDigests digests, NodeReplies nodes, int attempt) throws InterruptedException {
        NodeReplies before = digests.ask(nodes, LongOperations::status);
        Thread.sleep(SAMPLE_MILLIS);
        NodeReplies after = digests.ask(before, LongOperations::status);
        long growth = decided(after) - decided(before);
        if (growth <= 0) {
            return digests.at(0, after);
        }
        // A running digest is of an older position, and a request behind it would hold its own
        // view.
        NodeReplies free = digests.ask(after, LongOperations::statusAfterDigest);
        return digests.at(decided(free) + (attempt + 1) * growth, free);
    }

    private static long decided(NodeReplies nodes) {
        return nodes.replies().values().stream()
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
