package io.quorate.cli;

import io.quorate.api.NodeId;
import io.quorate.cli.local.Deadline;
import io.quorate.cli.local.ServerOutput;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.status.ConcernKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Waits until the processes of a cluster serve clients and agree on the leader. Does not wait for nodes that have
 * failed.
 */
final class ClusterStartup {
    private static final long POLL_MILLIS = 100;

    /** How long nodes that are all connected may go on waiting to found the cluster. */
    private static final Duration FOUNDING_TIMEOUT = Duration.ofSeconds(5);

    private final LocalCluster cluster;
    private final Map<NodeId, ProcessHandle> running;
    private final TreeMap<NodeId, String> failed;
    private final TreeMap<NodeId, String> waiting = new TreeMap<>();
    private final Set<NodeId> notAdded = new TreeSet<>();

    /** The nodes whose port has accepted a connection. The others are not asked for a status. */
    private final Set<NodeId> listening = new TreeSet<>();

    /** The nodes that wait to found the cluster, although they reach all that have not failed. */
    private final Set<NodeId> unfounded = new TreeSet<>();

    /** The status with the highest decided position so far; null until a node has answered. */
    private @Nullable StatusReply newest;

    /**
     * @param running the processes that {@code quorate up} manages
     * @param failed the reason for each node that cannot take part; this class adds to it
     */
    ClusterStartup(LocalCluster cluster, Map<NodeId, ProcessHandle> running, TreeMap<NodeId, String> failed) {
        this.cluster = cluster;
        this.running = running;
        this.failed = failed;
    }

    /**
     * Waits until every node either follows the leader or has failed.
     *
     * @return the leader
     * @throws IllegalStateException if no majority of voters is left, or no leader appears in time
     */
    NodeId await(Duration timeout) throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        Deadline founding = Deadline.after(FOUNDING_TIMEOUT);
        TreeMap<NodeId, KvClient> clients = new TreeMap<>();
        try {
            cluster.endpoints().keySet().forEach(node -> clients.put(node, cluster.connect(node)));
            while (true) {
                Optional<NodeId> leader = poll(clients);
                if (leader.isPresent() && waiting.isEmpty()) {
                    return leader.get();
                }
                if (leader.isEmpty() && hasTooFewVoters()) {
                    throw new IllegalStateException(
                            "too few voters are left for a leader; if their data is lost for good,"
                                    + " see 'quorate cluster recover --help'"
                                    + lines(failed));
                }
                if (unfounded.isEmpty() || unfounded.size() + failed.size() < clients.size()) {
                    founding = Deadline.after(FOUNDING_TIMEOUT);
                } else if (!founding.pause(0)) {
                    throw new IllegalStateException("the cluster cannot begin" + lines(problems()));
                }
                if (!deadline.pause(POLL_MILLIS)) {
                    return leader.orElseThrow(() -> noLeader(timeout));
                }
            }
        } finally {
            clients.values().forEach(KvClient::close);
        }
    }

    /**
     * Whether too many voters have failed to leave a majority. The roles in the config may be outdated, so this uses
     * the members that a node has reported.
     */
    private boolean hasTooFewVoters() {
        if (newest == null) {
            return failed.keySet().containsAll(cluster.endpoints().keySet());
        }
        List<MemberStatus> voters =
                newest.getMembersList().stream().filter(MemberStatus::getVotes).toList();
        long alive = voters.stream()
                .filter(voter -> !failed.containsKey(NodeId.of(voter.getNode())))
                .count();
        return !voters.isEmpty() && 2 * alive <= voters.size();
    }

    /** The nodes that run but do not follow the leader yet, with the reason for each. */
    Map<NodeId, String> waiting() {
        return waiting;
    }

    /** The nodes in the config that run, but are not members. */
    Set<NodeId> notAdded() {
        return notAdded;
    }

    private Map<NodeId, String> problems() {
        TreeMap<NodeId, String> all = new TreeMap<>(waiting);
        all.putAll(failed);
        return all;
    }

    private IllegalStateException noLeader(Duration timeout) {
        Path logs = cluster.folder().path().resolve("log");
        return new IllegalStateException("there is no leader after %s s; see the logs in %s%s"
                .formatted(timeout.toSeconds(), logs, lines(problems())));
    }

    private static String lines(Map<NodeId, String> problems) {
        StringBuilder lines = new StringBuilder();
        problems.forEach((node, why) -> lines.append("%nnode %s: %s".formatted(node, why)));
        return lines.toString();
    }

    /** Requests the status of all nodes. Returns the leader, if there is one. */
    private Optional<NodeId> poll(TreeMap<NodeId, KvClient> clients) {
        TreeMap<NodeId, StatusReply> replies = new TreeMap<>();
        waiting.clear();
        notAdded.clear();
        unfounded.clear();
        for (Map.Entry<NodeId, KvClient> client : clients.entrySet()) {
            NodeId node = client.getKey();
            status(node, client.getValue()).ifPresent(reply -> replies.put(node, reply));
        }
        Optional<StatusReply> leader = replies.values().stream()
                .filter(StatusReply::getLeading)
                .max((a, b) -> Long.compareUnsigned(a.getEpoch(), b.getEpoch()));
        for (StatusReply reply : replies.values()) {
            NodeId node = NodeId.of(reply.getNode());
            if (newest == null || reply.getDecided() >= newest.getDecided()) {
                newest = reply;
            }
            if (waitsToFound(reply)) {
                unfounded.add(node);
            }
            if (leader.isPresent() && !isMember(node, leader.get())) {
                notAdded.add(node);
            } else if (leader.isEmpty() || reply.getLeader() != leader.get().getNode()) {
                waiting.put(node, reply.getExplanation());
            } else if (!isAcknowledged(reply)) {
                waiting.put(node, "no other node has acknowledged its start yet");
            }
        }
        return leader.map(reply -> NodeId.of(reply.getNode()));
    }

    /**
     * Whether the node is the leader, or a peer has acknowledged its start. Following the leader is not proof enough: a
     * node that has lost its data also follows for a moment, until a peer detects the loss.
     */
    private static boolean isAcknowledged(StatusReply reply) {
        return reply.getLeading() || reply.getCountersOrDefault("introductions", 1) > 0;
    }

    private boolean waitsToFound(StatusReply reply) {
        return reply.getLinksList().stream()
                        .allMatch(link -> link.getConnected() || failed.containsKey(NodeId.of(link.getNode())))
                && reply.getConcernsList().stream()
                        .anyMatch(concern -> concern.getKind().equals(ConcernKind.FOUNDING.word()));
    }

    private static boolean isMember(NodeId node, StatusReply leader) {
        return leader.getNode() == node.value()
                || leader.getMembersList().stream().anyMatch(member -> member.getNode() == node.value());
    }

    /**
     * The status of a node. Empty if the node has failed or is not ready; the reason is then in {@code failed} or
     * {@code waiting}.
     */
    private Optional<StatusReply> status(NodeId node, KvClient client) {
        if (failed.containsKey(node)) {
            return Optional.empty();
        }
        ProcessHandle process = running.get(node);
        if (process != null && !process.isAlive()) {
            String output = ServerOutput.lastLines(cluster.folder().log(node));
            return fail(node, "its process has exited; its last output:%n%s".formatted(output));
        }
        StatusReply reply = ask(node, client);
        if (reply == null) {
            waiting.put(node, "does not answer yet");
            return Optional.empty();
        }
        if (!reply.getCluster().equals(cluster.name()) || reply.getNode() != node.value()) {
            return fail(
                    node,
                    "another server is at %s: node %s of cluster %s"
                            .formatted(cluster.endpoint(node), reply.getNode(), reply.getCluster()));
        }
        if (!NodeHealth.of(reply).isStopped()) {
            return Optional.of(reply);
        }
        if (process == null) {
            return fail(node, reply.getExplanation());
        }
        // The node's process is about to restart the node, or to exit with advice.
        waiting.put(node, reply.getExplanation());
        return Optional.empty();
    }

    private @Nullable StatusReply ask(NodeId node, KvClient client) {
        if (!listening.contains(node) && !cluster.listens(node)) {
            return null;
        }
        listening.add(node);
        try {
            return client.status(false).join();
        } catch (RuntimeException e) {
            return null;
        }
    }

    private Optional<StatusReply> fail(NodeId node, String reason) {
        failed.put(node, reason);
        return Optional.empty();
    }
}
