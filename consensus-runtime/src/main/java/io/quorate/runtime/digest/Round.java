package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.runtime.digest.DigestMessages.Answer;
import io.quorate.runtime.digest.DigestMessages.Request;
import io.quorate.runtime.digest.DigestMessages.Stage;
import io.quorate.runtime.host.Lanes;
import io.quorate.runtime.peer.PeerCalls;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Asks members for their samples at one position, until each has given its last answer or is given
 * up. Asking again tells a member that works for minutes from one that is down.
 */
final class Round {

    static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long WORK_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    /** Once a member is done, the others have this long, and three times what it has needed. */
    private static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * What a round has collected.
     *
     * @param answers the last answer of each member that has not fallen silent
     */
    record Outcome(Request request, Map<NodeId, Answer> answers) {
        boolean hasAny(Stage stage) {
            return answers.values().stream().anyMatch(answer -> answer.stage() == stage);
        }

        Optional<Sample> sampleOf(NodeId node) {
            return Optional.ofNullable(answers.get(node)).flatMap(Answer::sample);
        }
    }

    private final PeerCalls calls;
    private final Lanes lanes;
    private final Request request;
    private final long startNanos;
    private final Map<NodeId, Answer> answers = new TreeMap<>();
    private final Set<NodeId> open = new TreeSet<>();
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

    /** How long the round may take, as far as the answers so far say. */
    private long limitNanos;

    private boolean isAnyDone;

    /**
     * @param patienceNanos how long to wait for the first member to reach the position
     */
    Round(PeerCalls calls, Lanes lanes, Request request, long patienceNanos) {
        this.calls = calls;
        this.lanes = lanes;
        this.request = request;
        this.startNanos = lanes.nanoTime();
        this.limitNanos = patienceNanos;
    }

    /** Runs the round. Call it on the loop lane, where it also completes. */
    CompletableFuture<Outcome> ask(Collection<NodeId> members) {
        open.addAll(members);
        members.forEach(this::poll);
        completeIfOver();
        return outcome;
    }

    private void poll(NodeId member) {
        Bytes asked = request.encode();
        calls.call(member, DigestMessages.SAMPLE, asked, CALL_TIMEOUT)
                .thenApply(bytes -> Optional.of(Answer.decode(bytes)))
                .exceptionally(failure -> Optional.empty())
                .thenAccept(answer -> lanes.loop(() -> onAnswer(member, answer)));
    }

    private void onAnswer(NodeId member, Optional<Answer> answer) {
        long elapsed = lanes.nanoTime() - startNanos;
        answers.remove(member);
        answer.ifPresent(given -> record(member, given, elapsed));
        boolean isFinal =
                answer.map(Answer::stage)
                        .map(stage -> stage == Stage.DONE || stage == Stage.MISSED)
                        .orElse(true);
        if (isFinal || elapsed >= limitNanos) {
            open.remove(member);
            completeIfOver();
        } else {
            long pause = Math.min(PAUSE_NANOS_MAX, Math.max(PAUSE_NANOS_MIN, elapsed / 4));
            lanes.loopAfter(pause, () -> poll(member));
        }
    }

    private void record(NodeId member, Answer answer, long elapsed) {
        answers.put(member, answer);
        if (!isAnyDone && answer.stage() == Stage.DONE) {
            isAnyDone = true;
            limitNanos = LAG_NANOS + 4 * elapsed;
        } else if (!isAnyDone && answer.stage() == Stage.WORKING) {
            limitNanos = WORK_NANOS_MAX;
        }
    }

    private void completeIfOver() {
        if (open.isEmpty()) {
            outcome.complete(new Outcome(request, answers));
        }
    }
}
