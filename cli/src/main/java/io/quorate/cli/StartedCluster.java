package io.quorate.cli;

import io.quorate.api.NodeId;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.ServerOutput;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.json.StoppedNodes;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Waits until the processes of a cluster serve, and agree on the leader. Does not wait for nodes
 * that cannot take part.
 */
final class StartedCluster {

    private static final long PAUSE_MILLIS = 100;

    private final String cluster;
    private final TreeMap<NodeId, KvClientConfig> endpoints;
    private final Set<NodeId> voters;
    private final ClusterFolder folder;
    private final Map<NodeId, ProcessHandle> running;
    private final Set<NodeId> elsewhere;
    private final TreeMap<NodeId, String> broken;
    private final TreeMap<NodeId, String> waiting = new TreeMap<>();
    private final Set<NodeId> notAdded = new TreeSet<>();

    /**
     * @param running the processes that 'quorate up' has started
     * @param elsewhere the nodes that were started in another way
     * @param broken the reasons why nodes cannot take part; this class adds further ones
     */
    StartedCluster(
            String cluster,
            TreeMap<NodeId, KvClientConfig> endpoints,
            Set<NodeId> voters,
            ClusterFolder folder,
            Map<NodeId, ProcessHandle> running,
            Set<NodeId> elsewhere,
            TreeMap<NodeId, String> broken) {
        this.cluster = cluster;
        this.endpoints = endpoints;
        this.voters = voters;
        this.folder = folder;
        this.running = running;
        this.elsewhere = elsewhere;
        this.broken = broken;
    }

    /**
     * Waits until all serve that can.
     *
     * @return the leader
     * @throws IllegalStateException if too few are left for a leader, or there was none in time
     */
    NodeId await(Duration patience) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        TreeMap<NodeId, KvClient> clients = new TreeMap<>();
        endpoints.forEach((node, endpoint) -> clients.put(node, Endpoints.create(endpoint)));
        try {
            while (true) {
                Optional<NodeId> leader = look(clients);
                if (leader.isPresent() && waiting.isEmpty()) {
                    return leader.get();
                }
                long voting = voters.stream().filter(node -> !broken.containsKey(node)).count();
                if (2 * voting <= voters.size()) {
                    throw new IllegalStateException(
                            "too few voters are left for a leader" + lines(broken));
                }
                if (System.nanoTime() - deadline >= 0) {
                    return leader.orElseThrow(() -> noLeader(patience));
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        } finally {
            clients.values().forEach(KvClient::close);
        }
    }

    /** The nodes that run and do not follow the leader yet, and why. */
    Map<NodeId, String> waiting() {
        return waiting;
    }

    /** The learners that run, but are no members. */
    Set<NodeId> notAdded() {
        return notAdded;
    }

    private IllegalStateException noLeader(Duration patience) {
        TreeMap<NodeId, String> all = new TreeMap<>(waiting);
        all.putAll(broken);
        return new IllegalStateException(
                "there is no leader after "
                        + patience.toSeconds()
                        + " s; see the logs in "
                        + folder.path().resolve("log")
                        + lines(all));
    }

    private static String lines(Map<NodeId, String> problems) {
        StringBuilder lines = new StringBuilder();
        problems.forEach(
                (node, why) ->
                        lines.append(System.lineSeparator())
                                .append("node ")
                                .append(node)
                                .append(": ")
                                .append(why));
        return lines.toString();
    }

    /** Asks all nodes for their status. Returns the leader, if there is one. */
    private Optional<NodeId> look(TreeMap<NodeId, KvClient> clients) {
        TreeMap<NodeId, StatusReply> replies = new TreeMap<>();
        waiting.clear();
        notAdded.clear();
        clients.forEach(
                (node, client) -> {
                    if (!broken.containsKey(node)) {
                        ask(node, client).ifPresent(reply -> replies.put(node, reply));
                    }
                });
        Optional<StatusReply> leader =
                replies.values().stream()
                        .filter(StatusReply::getLeading)
                        .max((a, b) -> Long.compareUnsigned(a.getEpoch(), b.getEpoch()));
        replies.forEach(
                (node, reply) -> {
                    if (!voters.contains(node)
                            && leader.isPresent()
                            && !isMember(node, leader.get())) {
                        notAdded.add(node);
                    } else if (leader.isEmpty() || reply.getLeader() != leader.get().getNode()) {
                        waiting.put(node, reply.getExplanation());
                    }
                });
        return leader.map(reply -> NodeId.of(reply.getNode()));
    }

    private static boolean isMember(NodeId node, StatusReply leader) {
        return leader.getNode() == node.value()
                || leader.getMembersList().stream()
                        .anyMatch(member -> member.getNode() == node.value());
    }

    /** The status of a node that may take part. */
    private Optional<StatusReply> ask(NodeId node, KvClient client) {
        if (!elsewhere.contains(node) && hasEnded(node)) {
            broken.put(
                    node,
                    "its process has ended; it said last:"
                            + System.lineSeparator()
                            + ServerOutput.lastLines(folder.log(node)));
            return Optional.empty();
        }
        StatusReply reply;
        try {
            reply = client.status(false).join();
        } catch (RuntimeException e) {
            waiting.put(node, "does not answer yet");
            return Optional.empty();
        }
        if (!reply.getCluster().equals(cluster) || reply.getNode() != node.value()) {
            broken.put(
                    node,
                    "another server is at "
                            + endpoint(node)
                            + ": node "
                            + reply.getNode()
                            + " of cluster "
                            + reply.getCluster());
            return Optional.empty();
        }
        if (StoppedNodes.include(reply)) {
            broken.put(node, reply.getExplanation());
            return Optional.empty();
        }
        return Optional.of(reply);
    }

    private boolean hasEnded(NodeId node) {
        ProcessHandle process = running.get(node);
        return process == null || !process.isAlive();
    }

    private String endpoint(NodeId node) {
        KvClientConfig asked = endpoints.get(node);
        return asked == null ? "" : asked.endpoints().get(0);
    }
}
