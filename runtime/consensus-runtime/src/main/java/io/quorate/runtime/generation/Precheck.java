package io.quorate.runtime.generation;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The leader's round of {@link ControlMessage.PrecheckRequest}s before an engine change. The change starts only after
 * every member has confirmed that it can run the new engine.
 */
final class Precheck {

    static final long TIMEOUT_NANOS = 5_000_000_000L;
    private static final long RETRY_NANOS = 200_000_000L;

    final ControlMessage.PrecheckRequest request;
    final List<NodeId> asked;
    final CompletableFuture<Generation> outcome;
    private final TreeSet<NodeId> unconfirmed;
    private final Map<NodeId, String> temporaryProblems = new TreeMap<>();
    private final long deadlineNanos;
    private long nextSendNanos;

    /**
     * @param gone the members whose confirmation is not required
     * @param outcome the result of the entire engine change
     */
    Precheck(
            ControlMessage.PrecheckRequest request,
            Set<NodeId> gone,
            long nowNanos,
            CompletableFuture<Generation> outcome) {
        this.request = request;
        this.outcome = outcome;
        this.asked = new ArrayList<>();
        request.members().members().forEach(member -> asked.add(member.id()));
        this.unconfirmed = new TreeSet<>(asked);

        unconfirmed.removeAll(gone);
        this.deadlineNanos = nowNanos + TIMEOUT_NANOS;
        this.nextSendNanos = nowNanos;
    }

    boolean isConfirmed() {
        return unconfirmed.isEmpty();
    }

    boolean isTimedOut(long nowNanos) {
        return nowNanos - deadlineNanos >= 0;
    }

    void sendIfDue(long nowNanos, Consumer<NodeId> send) {
        if (nowNanos - nextSendNanos >= 0) {
            nextSendNanos = nowNanos + RETRY_NANOS;
            List.copyOf(unconfirmed).forEach(send);
        }
    }

    /** Records that a member can run the engine. */
    void onConfirmed(NodeId node) {
        unconfirmed.remove(node);
    }

    /** Records a member's temporary problem. The request to that member is retried. */
    void onTemporaryProblem(NodeId node, String problem) {
        temporaryProblems.put(node, problem);
    }

    /** Lists the members that have not confirmed, each with the likely reason. */
    String describeUnconfirmed(List<PeerLink> links) {
        return unconfirmed.stream()
                .map(node -> "node " + node + " " + likelyReason(node, links))
                .collect(Collectors.joining("; "));
    }

    private String likelyReason(NodeId node, List<PeerLink> links) {
        if (temporaryProblems.containsKey(node)) {
            return temporaryProblems.get(node) + "; try again later";
        }
        return links.stream().anyMatch(link -> link.peer().equals(node) && link.connected())
                ? "is connected and does not answer: it runs an older build, or hangs; upgrade or restart it"
                : "cannot be reached; start it, or leave it out (--without)";
    }

    void refuse(String why) {
        outcome.completeExceptionally(refusal(request.engine(), why));
    }

    static ConsensusException refusal(String engine, String why) {
        return new ConsensusError.Invalid(
                        "the engine stays as it is, and cannot be changed to '" + engine + "': " + why)
                .asException();
    }
}
