package io.quorate.runtime.rejoin;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.runtime.history.HistoryQuestion;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.rejoin.RejoinMessages.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Asks the peers that are up, and each leader that they name, whether this replica is a learner, and who leads. Loop
 * lane only.
 */
final class Survey {

    private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();

    /**
     * @param standing the leader's answer, or else the most hopeful one
     * @param isFinal whether the answer is the leader's
     */
    record Result(Standing standing, boolean isFinal) {}

    private final List<Member> members;
    private final Transport transport;
    private final PeerCalls calls;
    private final Lanes lanes;
    private final HistoryQuestion history;
    private final long startNanos;
    private final Map<NodeId, CompletableFuture<Bytes>> asked = new TreeMap<>();
    private final Map<NodeId, Standing> answers = new TreeMap<>();
    private final CompletableFuture<Result> result = new CompletableFuture<>();

    Survey(List<Member> members, Transport transport, PeerCalls calls, Lanes lanes, HistoryQuestion history) {
        this.members = new ArrayList<>(members);
        this.transport = transport;
        this.calls = calls;
        this.lanes = lanes;
        this.history = history;
        this.startNanos = lanes.nanoTime();
    }

    CompletionStage<Result> start() {
        transport.updatePeers(List.copyOf(members));
        poll();
        return result;
    }

    private void poll() {
        List<PeerLink> open = transport.links().stream()
                .filter(link -> link.connected() || link.problem().isEmpty())
                .filter(link -> !hasAnswered(link.peer()))
                .toList();
        boolean isLate = lanes.nanoTime() - startNanos > RejoinMessages.ANSWER_TIMEOUT.toNanos();
        if (ofLeader().isPresent() || open.isEmpty() || isLate) {
            List.copyOf(asked.values()).forEach(call -> call.cancel(false));
            result.complete(new Result(
                    ofLeader().orElseGet(this::mostHopeful), ofLeader().isPresent()));
            return;
        }
        open.forEach(link -> ask(link.peer()));
        lanes.loopAfter(POLL_NANOS, this::poll);
    }

    private boolean hasAnswered(NodeId peer) {
        return asked.containsKey(peer) ? asked.get(peer).isDone() : history.isUnknownTo(peer);
    }

    private void ask(NodeId peer) {
        Optional<String> id = history.answer();
        if (id.isEmpty()) {
            history.ask(peer);
        } else if (!asked.containsKey(peer)) {
            // The survey ends before the call does, so that a timeout is not taken for an answer.
            CompletableFuture<Bytes> call = calls.call(
                    peer, RejoinMessages.STANDING, Bytes.utf8(id.get()), RejoinMessages.ANSWER_TIMEOUT.multipliedBy(2));
            asked.put(peer, call);
            call.thenAccept(answer -> onAnswer(peer, Standing.decode(answer)));
        }
    }

    private void onAnswer(NodeId peer, Standing answer) {
        answers.put(peer, answer);
        answer.leader().ifPresent(this::add);
    }

    private void add(Member leader) {
        if (members.stream().noneMatch(known -> known.id().equals(leader.id()))) {
            members.add(leader);
            transport.updatePeers(List.copyOf(members));
        }
    }

    private Optional<Standing> ofLeader() {
        return answers.entrySet().stream()
                .filter(each -> each.getValue().leader().map(Member::id).equals(Optional.of(each.getKey())))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private Standing mostHopeful() {
        return answers.values().stream()
                .filter(Standing::isLearner)
                .max(Comparator.comparing(answer -> answer.leader().isPresent()))
                .orElse(new Standing(false, Optional.empty()));
    }
}
