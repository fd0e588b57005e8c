package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.runtime.digest.DigestMessages.Answer;
import io.quorate.runtime.digest.DigestMessages.Request;
import io.quorate.runtime.digest.DigestMessages.Stage;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Asks members for their samples at one position, until each has given its last answer or is given up. Asking again
 * tells a member that works for minutes from one that is down, and its progress from one that hangs.
 */
final class Round {

    static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long STANDSTILL_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** How long a member that was at work may not answer, as in a pause of its collector. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A round that is over sooner needs no messages about progress. */
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Once a member is done, others may stand still this long, and four times what it has needed. */
    private static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * What a round has collected.
     *
     * @param answers the last answer of each member that has not fallen silent
     * @param steps what each member did last, if it has said so
     */
    record Outcome(Request request, Map<NodeId, Answer> answers, Map<NodeId, String> steps) {

        boolean hasAny(Stage stage) {
            return answers.values().stream().anyMatch(answer -> answer.stage() == stage);
        }

        Optional<Sample> sampleOf(NodeId node) {
            return Optional.ofNullable(answers.get(node)).flatMap(Answer::sample);
        }
    }

    /**
     * What a member does.
     *
     * @param sinceNanos how long the round had run when that last changed
     */
    private record Work(OperationProgress progress, long sinceNanos) {

        static final Work UNKNOWN =
                new Work(new OperationProgress(OperationProgress.Kind.DIGEST, "shows no progress", 0, 0), 0);
    }

    private final PeerCalls calls;
    private final Lanes lanes;
    private final Request request;
    private final long startNanos;
    private final Map<NodeId, Answer> answers = new TreeMap<>();
    private final Set<NodeId> open = new TreeSet<>();
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final Map<NodeId, Work> works = new TreeMap<>();

    /** For the members whose last answer was that they work, how long the round had run then. */
    private final Map<NodeId, Long> workingNanos = new TreeMap<>();

    private long ticks;
    private volatile Optional<OperationProgress> progress = Optional.empty();

    /** How long a member may show no progress, as far as the answers so far say. */
    private long limitNanos;

    private boolean isAnyDone;

    /** @param patienceNanos how long to wait for the first member to reach the position */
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

    /** What the member does that has stood still longest; empty at first. Any thread may ask. */
    Optional<OperationProgress> progress() {
        return progress;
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
        boolean isFinal = answer.map(Answer::stage)
                .map(stage -> stage == Stage.DONE || stage == Stage.MISSED)
                .orElseGet(() -> !mayBePaused(member, elapsed));
        if (isFinal || elapsed - workOf(member).sinceNanos >= limitNanos) {
            open.remove(member);
            showProgress();
            completeIfOver();
        } else {
            if (elapsed >= QUICK_NANOS && workingNanos.containsKey(member)) {
                askProgress(member);
            }
            long pause = Math.min(PAUSE_NANOS_MAX, Math.max(PAUSE_NANOS_MIN, elapsed / 4));
            lanes.loopAfter(pause, () -> poll(member));
        }
    }

    private boolean mayBePaused(NodeId member, long elapsed) {
        Long last = workingNanos.get(member);
        return last != null && elapsed - last < SILENCE_NANOS;
    }

    private void askProgress(NodeId member) {
        calls.call(member, DigestMessages.PROGRESS, Bytes.EMPTY, CALL_TIMEOUT)
                .thenApply(DigestMessages::decodeProgress)
                .thenAccept(reported -> lanes.loop(() -> onProgress(member, reported)));
    }

    private void onProgress(NodeId member, OperationProgress reported) {
        if (open.contains(member) && !workOf(member).progress.equals(reported)) {
            works.put(member, new Work(reported, lanes.nanoTime() - startNanos));
            showProgress();
        }
    }

    private void showProgress() {
        ticks++;
        progress = open.stream()
                .min(Comparator.comparingLong(member -> workOf(member).sinceNanos))
                .map(this::waitingFor);
    }

    private Work workOf(NodeId member) {
        return works.getOrDefault(member, Work.UNKNOWN);
    }

    private OperationProgress waitingFor(NodeId member) {
        OperationProgress its = workOf(member).progress;
        return new OperationProgress(
                its.kind(), "waits for node " + member + ", which " + its.step(), its.bytes(), ticks);
    }

    private void record(NodeId member, Answer answer, long elapsed) {
        answers.put(member, answer);
        if (answer.stage() == Stage.WORKING) {
            workingNanos.put(member, elapsed);
        } else {
            workingNanos.remove(member);
        }
        if (!isAnyDone && answer.stage() == Stage.DONE) {
            isAnyDone = true;
            limitNanos = Math.min(STANDSTILL_NANOS, LAG_NANOS + 4 * elapsed);
        } else if (!isAnyDone && answer.stage() == Stage.WORKING) {
            limitNanos = STANDSTILL_NANOS;
        }
    }

    private void completeIfOver() {
        if (open.isEmpty()) {
            Map<NodeId, String> steps = new TreeMap<>();
            works.forEach((member, work) -> steps.put(member, work.progress.step()));
            outcome.complete(new Outcome(request, answers, steps));
        }
    }
}
