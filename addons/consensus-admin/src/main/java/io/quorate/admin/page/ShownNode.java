package io.quorate.admin.page;

import io.quorate.admin.status.RecentHistory;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The member of a group whose {@link Pages} are served. Any thread may call it. */
public interface ShownNode {

    /** How long the page waits for the status of another member. */
    Duration POLL_TIMEOUT = Duration.ofSeconds(1);

    StatusReply status();

    RecentHistory history();

    /** The address at which commands reach this node, {@code host:port}. */
    String endpoint();

    /** Requests the status of another member. It fails after {@link #POLL_TIMEOUT}. */
    CompletionStage<StatusReply> statusOf(int node, StatusRequest request);

    /** Runs a task that does not block after a delay, unless the node has stopped by then. */
    void runAfter(Duration delay, Runnable task);

    /** Waits for the outcome of an election that is in progress, for a few seconds at most. */
    default void awaitElection() {}

    /**
     * Why the node is not ready for reads, as a phrase that follows "the node"; empty if it is ready. It may not
     * complete while the node is catching up.
     */
    CompletionStage<Optional<String>> readProblem();

    /** Whether the reason of a failed probe may quote data, and so needs the role {@code read}. */
    default boolean hasPrivateReasons() {
        return false;
    }

    /** What stops writes at a node that is ready for reads; empty if nothing does. */
    CompletionStage<Optional<String>> writeProblem();

    /**
     * The command lines that the page offers.
     *
     * @param replies the statuses of the members that answer
     * @param isOperator whether the viewer may see paths on the node's machine
     */
    OperatorCommands commands(List<StatusReply> replies, boolean isOperator);
}
