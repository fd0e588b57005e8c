package io.quorate.cli;

import io.quorate.api.NodeId;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.Deadline;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the nodes that {@code quorate up} has started and that no longer serve. Their process has
 * ended, or the node has stopped for good, after which the process of an older version keeps
 * running.
 */
final class ExitedNodes {

    /** A node that has stopped closes within this time. */
    private static final Duration ENDING = Duration.ofSeconds(25);

    private static final long PAUSE_MILLIS = 50;

    private enum State {
        RUNS,
        STOPPED,
        SILENT
    }

    private final String cluster;
    private final ClusterFolder folder;
    private final Function<NodeId, StatusReply> status;
    private final Deadline silenceDeadline;
    private final Map<NodeId, String> reasons = new TreeMap<>();

    ExitedNodes(LocalCluster cluster) {
        this(cluster.name(), cluster.folder(), cluster::status, ENDING);
    }

    /**
     * @param status asks a node, and throws the exceptions of a client
     * @param silence how long to wait for answers, for all nodes together
     */
    ExitedNodes(
            String cluster,
            ClusterFolder folder,
            Function<NodeId, StatusReply> status,
            Duration silence) {
        this.cluster = cluster;
        this.folder = folder;
        this.status = status;
        this.silenceDeadline = Deadline.after(silence);
    }

    /** The reason why a node has ended; empty if it runs, or was never started. */
    Optional<String> reason(NodeId node) {
        return Optional.ofNullable(reasons.get(node));
    }

    /** The process of a node, unless it has ended. One whose node has stopped is ended now. */
    Optional<ProcessHandle> running(NodeId node) throws IOException, InterruptedException {
        Optional<ProcessHandle> process = folder.process(node);
        while (process.isPresent()) {
            State state = state(node);
            if (state == State.STOPPED) {
                folder.stop(node, process.get(), Deadline.after(ENDING));
                return Optional.empty();
            }
            // A silent node is still starting, or is about to exit.
            if (state == State.RUNS || !silenceDeadline.pause(PAUSE_MILLIS)) {
                return process;
            }
            process = folder.process(node);
        }
        if (folder.wasStarted(node)) {
            reasons.put(
                    node,
                    folder.exitReason(node).orElse("it was killed, or the machine went down"));
        }
        return process;
    }

    private State state(NodeId node) {
        StatusReply reply;
        try {
            reply = status.apply(node);
        } catch (RuntimeException e) {
            return isRefusal(e) ? State.RUNS : State.SILENT;
        }
        boolean isAnother = reply.getNode() != node.value() || !reply.getCluster().equals(cluster);
        if (isAnother || !NodeHealth.of(reply).isStopped()) {
            return State.RUNS;
        }
        reasons.put(node, reply.getExplanation());
        return State.STOPPED;
    }

    /** Whether a server has answered, and will repeat its answer. */
    private static boolean isRefusal(RuntimeException failure) {
        return CommandRunner.cause(failure) instanceof KvClientException refusal
                && (refusal.isDenied() || refusal.isInvalid());
    }
}
