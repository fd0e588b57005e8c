package io.quorate.cli;

import io.quorate.api.NodeId;
import io.quorate.api.internal.FutureFailure;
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
 * Finds the nodes that {@code quorate up} has started and that no longer serve. Usually their process has exited. But
 * the process of a node that waits for a missing program keeps running, and that of a failed node answers until it has
 * closed.
 */
final class ExitedNodes {

    /** The longest time that a stopped node needs to close. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(25);

    private static final long PAUSE_MILLIS = 50;

    private enum State {
        RUNNING,
        STOPPED,
        SILENT
    }

    private final String cluster;
    private final ClusterFolder folder;
    private final Function<NodeId, StatusReply> status;
    private final Deadline answerDeadline;
    private final Map<NodeId, String> reasons = new TreeMap<>();

    ExitedNodes(LocalCluster cluster) {
        this(cluster.name(), cluster.folder(), cluster::status, CLOSE_TIMEOUT);
    }

    /**
     * @param status requests the status of a node, and throws the client's exception on failure
     * @param answerTimeout how long to wait for answers, in total for all nodes
     */
    ExitedNodes(String cluster, ClusterFolder folder, Function<NodeId, StatusReply> status, Duration answerTimeout) {
        this.cluster = cluster;
        this.folder = folder;
        this.status = status;
        this.answerDeadline = Deadline.after(answerTimeout);
    }

    /** Why a node has exited; empty if it is running, or was never started. */
    Optional<String> reason(NodeId node) {
        return Optional.ofNullable(reasons.get(node));
    }

    /** The process of a node, if it is running. Terminates a process whose node has stopped. */
    Optional<ProcessHandle> running(NodeId node) throws IOException, InterruptedException {
        Optional<ProcessHandle> process = folder.process(node);
        while (process.isPresent()) {
            State state = state(node);
            if (state == State.STOPPED) {
                folder.stop(node, process.get(), Deadline.after(CLOSE_TIMEOUT));
                return Optional.empty();
            }
            // A node that does not answer is still starting or about to exit, so poll again.
            if (state == State.RUNNING || !answerDeadline.pause(PAUSE_MILLIS)) {
                return process;
            }
            process = folder.process(node);
        }
        if (folder.wasStarted(node)) {
            reasons.put(node, folder.exitReason(node).orElse("it was killed, or the machine went down"));
        }
        return process;
    }

    private State state(NodeId node) {
        StatusReply reply;
        try {
            reply = status.apply(node);
        } catch (RuntimeException e) {
            return isRefusal(e) ? State.RUNNING : State.SILENT;
        }
        boolean isOtherServer =
                reply.getNode() != node.value() || !reply.getCluster().equals(cluster);
        if (isOtherServer || !NodeHealth.of(reply).isStopped()) {
            return State.RUNNING;
        }
        reasons.put(node, reply.getExplanation());
        return State.STOPPED;
    }

    /** Whether a server has rejected the call, which proves that it is running. */
    private static boolean isRefusal(RuntimeException failure) {
        return FutureFailure.of(failure) instanceof KvClientException refusal
                && (refusal.isDenied() || refusal.isInvalid());
    }
}
