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

/** Asks all members whether they could change to an engine. Nothing has changed before all can. */
final class Inquiry {

    static final long PATIENCE_NANOS = 5_000_000_000L;
    private static final long REPEAT_NANOS = 200_000_000L;

    final Control.Question question;
    final List<NodeId> asked;
    final CompletableFuture<Generation> outcome;
    private final TreeSet<NodeId> silent;
    private final Map<NodeId, String> temporaryProblems = new TreeMap<>();
    private final long deadlineNanos;
    private long nextNanos;

    /**
     * @param gone members that are not asked
     * @param outcome of the whole change
     */
    Inquiry(
            Control.Question question,
            Set<NodeId> gone,
            long nowNanos,
            CompletableFuture<Generation> outcome) {
        this.question = question;
        this.outcome = outcome;
        this.asked = new ArrayList<>();
        question.members().members().forEach(member -> asked.add(member.id()));
        this.silent = new TreeSet<>(asked);

        silent.removeAll(gone);
        this.deadlineNanos = nowNanos + PATIENCE_NANOS;
        this.nextNanos = nowNanos;
    }

    boolean isAnswered() {
        return silent.isEmpty();
    }

    boolean isLate(long nowNanos) {
        return nowNanos - deadlineNanos >= 0;
    }

    void askAgain(long nowNanos, Consumer<NodeId> ask) {
        if (nowNanos - nextNanos >= 0) {
            nextNanos = nowNanos + REPEAT_NANOS;
            List.copyOf(silent).forEach(ask);
        }
    }

    /** A node can. */
    void agreed(NodeId node) {
        silent.remove(node);
    }

    /** A node cannot yet; it is asked again. */
    void notYet(NodeId node, String problem) {
        temporaryProblems.put(node, problem);
    }

    /** The nodes that have not agreed, each with the likely reason. */
    String whoIsSilent(List<PeerLink> links) {
        return silent.stream()
                .map(node -> "node " + node + " " + whySilent(node, links))
                .collect(Collectors.joining("; "));
    }

    private String whySilent(NodeId node, List<PeerLink> links) {
        if (temporaryProblems.containsKey(node)) {
            return temporaryProblems.get(node) + "; try again later";
        }
        return links.stream().anyMatch(link -> link.peer().equals(node) && link.connected())
                ? "is connected and does not answer: it runs an older build, or hangs; upgrade or restart it"
                : "cannot be reached; start it, or leave it out (--without)";
    }

    void refuse(String why) {
        outcome.completeExceptionally(refusal(question.engine(), why));
    }

    static ConsensusException refusal(String engine, String why) {
        return new ConsensusError.Invalid(
                        "the engine stays as it is, and cannot be changed to '"
                                + engine
                                + "': "
                                + why)
                .asException();
    }
}
