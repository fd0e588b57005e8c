package io.quorate.runtime.session;

import io.quorate.api.Burst;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineLimits;
import io.quorate.runtime.host.Lanes;
import io.quorate.runtime.host.MemoryBudget;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends submitted commands to the leader within one session, and retries each until it has a result
 * or times out. Commands wait in a queue while there is no session, or its window is full.
 *
 * <p>Invariant: a command belongs to one session and has one sequence number, in all its attempts.
 *
 * <p>Thread-safe. Methods that hold the lock only collect actions, which send commands and complete
 * futures; the actions run after the lock is released.
 */
final class Submitter {

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The time between ticks while commands complete, so that hardly any needs a retry. */
    private static final long BUSY_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long SESSION_TIMEOUT_MILLIS_MIN = TimeUnit.HOURS.toMillis(1);

    /**
     * The session ID in the request for a session, whose sequence number is {@link #openRequest}.
     */
    private static final long NO_SESSION = 0;

    private final Route route;
    private final Lanes lanes;
    private final EngineLimits limits;
    private final MemoryBudget.Share memory;
    private final Duration timeout;
    private final long sessionTimeoutMillis;
    private final Deduplicator.Listener onOutcome = this::onOutcome;

    private final ArrayDeque<Submission> queue = new ArrayDeque<>();
    private @Nullable ClientSession session;

    /** Differs between boots, so that a late reply cannot hand this boot the session of another. */
    private long openRequest;

    private RetryTimer openRetry = new RetryTimer();
    private int pending;
    private long pendingBytes;
    private boolean isTicking;

    /** Whether a command has completed since the last tick was scheduled. */
    private boolean hasProgressed;

    private String lastRefusal = "";

    /** The error for new commands, once this submitter is draining or has failed. */
    private @Nullable ConsensusError refusal;

    private final CompletableFuture<Void> drained = new CompletableFuture<>();

    /**
     * @param boot a random number that differs between boots
     */
    Submitter(
            Route route,
            Lanes lanes,
            EngineLimits limits,
            Duration timeout,
            long boot,
            MemoryBudget.Share memory) {
        this.memory = memory;
        this.route = route;
        this.lanes = lanes;
        this.limits = limits;
        this.timeout = timeout;
        this.sessionTimeoutMillis = Math.max(SESSION_TIMEOUT_MILLIS_MIN, 8 * timeout.toMillis());
        this.openRequest = boot;
    }

    CompletionStage<Bytes> submit(SessionCommand.@Nullable Key key, Bytes command) {
        long now = lanes.nanoTime();
        Submission submission =
                new Submission(
                        key,
                        command,
                        now + timeout.toNanos(),
                        new RetryTimer(),
                        new CompletableFuture<>());
        Route.View view = route.view(now);
        List<Runnable> actions = new ArrayList<>(1);
        synchronized (this) {
            ConsensusError error = admit(command, view);
            if (error != null) {
                return CompletableFuture.failedFuture(error.asException());
            }
            pending++;
            pendingBytes += command.size();
            queue.addLast(submission);
            sendQueued(view, actions);
            scheduleTick();
        }
        actions.forEach(Runnable::run);
        return submission.result();
    }

    /** Why a command is refused; null if its memory is reserved. */
    private @Nullable ConsensusError admit(Bytes command, Route.View view) {
        if (refusal != null) {
            return refusal;
        }
        if (pending >= limits.pendingProposalsMax()) {
            return new ConsensusError.Overloaded(
                    "the number of submitted commands", limits.pendingProposalsMax());
        }
        if (pendingBytes + command.size() > limits.pendingBytesMax()) {
            return new ConsensusError.Overloaded(
                    "the size of submitted commands", limits.pendingBytesMax());
        }
        if (view.failure().isPresent()) {
            return view.failure().get();
        }
        return memory.tryAdd(command.size()) ? null : memory.overloaded();
    }

    private void sendQueued(Route.View view, List<Runnable> actions) {
        if (queue.isEmpty() || view.timestamp().isEmpty()) {
            return;
        }
        // A session that may expire soon is abandoned: its expiry would leave outcomes unknown.
        if (session != null
                && session.isIdle()
                && session.unconfirmedMillis(view.timestamp().getAsLong())
                        > sessionTimeoutMillis / 4) {
            session = null;
        }
        ClientSession open = session;
        if (open == null) {
            requestSession(view, actions);
            return;
        }
        while (!queue.isEmpty() && open.hasRoom()) {
            Submission next = queue.removeFirst();
            sendCall(open, open.add(next), next, view, actions);
        }
    }

    private void requestSession(Route.View view, List<Runnable> actions) {
        if (openRetry.isDue(view.leader(), view.atNanos())) {
            SessionCommand open =
                    new SessionCommand.Open(
                            view.timestamp().getAsLong(),
                            sessionTimeoutMillis + view.possibleJumpMillis());
            send(NO_SESSION, openRequest, open, openRetry, view, actions);
        }
    }

    private void sendCall(
            ClientSession open,
            long sequence,
            Submission submission,
            Route.View view,
            List<Runnable> actions) {
        SessionCommand.Key key = submission.key();
        SessionCommand call =
                new SessionCommand.Call(
                        view.timestamp().orElse(0),
                        open.id(),
                        sequence,
                        open.acknowledged(),
                        key == null ? null : key.extendedBy(view.possibleJumpMillis()),
                        submission.command());
        send(open.id(), sequence, call, submission.retry(), view, actions);
    }

    private void send(
            long id,
            long sequence,
            SessionCommand command,
            RetryTimer retry,
            Route.View view,
            List<Runnable> actions) {
        retry.onSent(view.leader(), route.isLocal(view.leader()), view.atNanos());
        actions.add(
                () ->
                        route.send(
                                view.leader(),
                                new SubmitLink.Item(id, sequence, command.encode()),
                                onOutcome));
    }

    /** Receives the encoded outcome of an attempt. Outcomes of completed commands are ignored. */
    void onOutcome(long id, long sequence, Bytes encoded) {
        Outcome outcome = Outcome.decode(encoded);
        Route.View view = route.view(lanes.nanoTime());
        List<Runnable> actions = new ArrayList<>(1);
        synchronized (this) {
            ClientSession open = session;
            if (open == null && id == NO_SESSION && sequence == openRequest) {
                onOpenOutcome(outcome, view);
            } else if (open != null && open.id() == id) {
                onCallOutcome(open, sequence, outcome, view, actions);
            }
            sendQueued(view, actions);
        }
        actions.forEach(Runnable::run);
    }

    private void onOpenOutcome(Outcome outcome, Route.View view) {
        if (outcome.kind() == Outcome.Kind.OPENED) {
            session =
                    new ClientSession(
                            Long.parseLong(outcome.detail().toUtf8()), view.timestamp().orElse(0));
            openRequest++;
            openRetry = new RetryTimer();
            lastRefusal = "";
        } else {
            onRefused(openRetry, outcome, view);
        }
    }

    private void onRefused(RetryTimer retry, Outcome outcome, Route.View view) {
        retry.onRefused(view.atNanos());
        lastRefusal = outcome.detail().toUtf8();
    }

    private void onCallOutcome(
            ClientSession open,
            long sequence,
            Outcome outcome,
            Route.View view,
            List<Runnable> actions) {
        Submission submission = open.get(sequence);
        if (submission == null) {
            return;
        }
        switch (outcome.kind()) {
            case RETRY, OPENED -> onRefused(submission.retry(), outcome, view);
            case SESSION_EXPIRED ->
                    endSession(
                            "this replica's session has expired, since the group's time jumped",
                            actions);
            case APPLIED, KEY_REUSED, TOO_MANY_KEYS -> {
                open.remove(sequence);
                open.confirm(view.timestamp().orElse(0));
                lastRefusal = "";
                hasProgressed = true;
                complete(submission, () -> submission.complete(outcome), actions);
            }
        }
    }

    private void complete(Submission submission, Runnable completion, List<Runnable> actions) {
        pending--;
        memory.remove(submission.command().size());
        pendingBytes -= submission.command().size();
        actions.add(completion);
        if (pending == 0 && refusal != null) {
            actions.add(() -> drained.complete(null));
        }
    }

    /**
     * Fails the commands in flight. They may have taken effect, so no other session may send them.
     */
    private void endSession(String reason, List<Runnable> actions) {
        if (session != null) {
            ConsensusError unknown =
                    new ConsensusError.LeadershipLost(
                            reason + "; the command may have taken effect");
            session.forEach(
                    (submission, sequence) ->
                            complete(submission, () -> submission.fail(unknown), actions));
            session = null;
        }
    }

    private void scheduleTick() {
        if (!isTicking && pending > 0) {
            isTicking = true;
            lanes.loopAfter(hasProgressed ? BUSY_TICK_NANOS : TICK_NANOS, this::tick);
            hasProgressed = false;
        }
    }

    private void tick() {
        Route.View view = route.view(lanes.nanoTime());
        view.failure().ifPresent(this::fail);
        List<Runnable> actions = new ArrayList<>();
        synchronized (this) {
            while (!queue.isEmpty() && queue.getFirst().isLate(view.atNanos())) {
                timeOut(queue.removeFirst(), view, actions);
            }
            if (session != null) {
                retryInFlight(session, view, actions);
            }
            sendQueued(view, actions);
            isTicking = false;
            scheduleTick();
        }
        Burst.run(() -> actions.forEach(Runnable::run));
    }

    private void retryInFlight(ClientSession open, Route.View view, List<Runnable> actions) {
        open.forEach(
                (submission, sequence) -> {
                    if (submission.isLate(view.atNanos())) {
                        open.remove(sequence);
                        timeOut(submission, view, actions);
                    } else if (submission.retry().isDue(view.leader(), view.atNanos())) {
                        sendCall(open, sequence, submission, view, actions);
                    }
                });
    }

    private void timeOut(Submission submission, Route.View view, List<Runnable> actions) {
        String refused =
                view.timestamp().isEmpty()
                        ? "no other member has answered; check that they run this group, with a version that supports submit"
                        : lastRefusal;
        complete(submission, () -> submission.timeOut(timeout, route.explain(refused)), actions);
    }

    /** Refuses new commands, and completes when none is pending. */
    synchronized CompletionStage<Void> drain() {
        if (refusal == null) {
            refusal = new ConsensusError.Closed();
        }
        return pending == 0 ? CompletableFuture.allOf() : drained;
    }

    /** Fails the pending commands and all later ones. */
    void fail(ConsensusError error) {
        List<Runnable> actions = new ArrayList<>();
        synchronized (this) {
            if (refusal == null) {
                refusal = error;
            }
            endSession("this replica has stopped (" + error.message() + ")", actions);
            queue.forEach(unsent -> complete(unsent, () -> unsent.fail(error), actions));
            queue.clear();
        }
        actions.forEach(Runnable::run);
    }
}
