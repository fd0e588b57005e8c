package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.internal.OverloadDetector;
import io.quorate.runtime.admission.PendingLimit;
import io.quorate.runtime.admission.SendWindow;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.OrderedTasks;
import io.quorate.support.Burst;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends submitted commands to the leader within one session, and retries each until it has a result or times out, or
 * its caller gives up. A command is sent again after a refusal, to a new leader, or if an {@link OutcomeProbe} shows
 * its loss. Commands wait in a queue while there is no session, or the {@link SendWindow} is full. Only those are
 * refused in an overload, since no copy of them exists.
 *
 * <p>Commands are sent and completed in {@link Run}s, which share the cost of the clock, the locks and the engine's
 * bookkeeping. A run contains the commands of one {@link Burst}, or those that arrive before the loop lane's thread has
 * woken up. No timer delays a command to fill a run.
 *
 * <p>Invariant: a command belongs to one session and has one sequence number, in all its attempts. The numbers follow
 * the order of the calls.
 *
 * <p>Thread-safe. Methods that hold the lock only collect actions, which send commands and complete futures; the
 * actions run after the lock is released.
 */
final class Submitter {

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The time between ticks while commands are completing, since retries are rare then. */
    private static final long BUSY_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * With more pending commands than this, further commands are likely to follow at once. New commands are then left
     * for the loop lane to send as a batch, instead of each submitting thread sending its own command.
     */
    private static final int BUSY_PENDING = 16;

    private static final long SESSION_TIMEOUT_MILLIS_MIN = TimeUnit.HOURS.toMillis(1);

    /**
     * The placeholder session ID in a request to open a session. The sequence number of that request is
     * {@link #openRequest}.
     */
    private static final long NO_SESSION = 0;

    private final Route route;
    private final OutcomeProbe probe;
    private final Lanes lanes;
    private final PendingLimit pending;
    private final SendWindow window;
    private final OverloadDetector detector;
    private final OrderedTasks sends = new OrderedTasks();
    private final Duration timeout;
    private final long sessionTimeoutMillis;

    /** The commands that were submitted since the last {@link #flush}. */
    private final List<Submission> arrived = new ArrayList<>();

    /** The thread that will call {@link #flush} when its current {@link Burst} ends; null if there is none. */
    private @Nullable Thread burstThread;

    private boolean isFlushOnLane;

    private final ArrayDeque<Submission> queue = new ArrayDeque<>();
    private @Nullable ClientSession session;

    /** The last session in which a command has needed its position. */
    private volatile long positionedSession = NO_SESSION;

    /** The ID of the newest session. */
    private volatile long newestSession = NO_SESSION;

    /**
     * The sequence number of the request to open a session. It starts at a random value, so that a late reply to a
     * request from before a restart is not mistaken for the current reply.
     */
    private long openRequest;

    private RetryTimer openRetry = RetryTimer.UNSENT;

    private boolean isTicking;

    /** Whether a command has completed since the last tick was scheduled. */
    private boolean hasProgressed;

    private String lastRefusal = "";

    /** The error for new commands, once this submitter is draining or has failed. */
    private @Nullable ConsensusError refusal;

    private final CompletableFuture<Void> drained = new CompletableFuture<>();

    /** @param boot a random number that differs between boots; the requests to open a session are numbered from it */
    Submitter(Route route, Lanes lanes, PendingLimit pending, SendWindow window, Duration timeout, long boot) {
        this.route = route;
        this.probe = new OutcomeProbe(route);
        this.lanes = lanes;
        this.pending = pending;
        this.window = window;
        this.detector = new OverloadDetector(timeout, lanes::nanoTime);
        this.timeout = timeout;
        this.sessionTimeoutMillis =
                route.sessionTimeoutMillis(Math.max(SESSION_TIMEOUT_MILLIS_MIN, 8 * timeout.toMillis()));
        this.openRequest = boot;
    }

    void submit(Submission submission) {
        Bytes command = submission.command();
        Runnable next;
        synchronized (this) {
            ConsensusError error = admit(command);
            if (error != null) {
                submission.fail(error);
                return;
            }

            arrived.add(submission);
            next = arrangeFlush();
            scheduleTick();
        }
        if (next != null) {
            next.run();
        }
    }

    /**
     * Decides which thread sends the commands that have arrived.
     *
     * @return what the caller must run after it releases the lock; null if a flush is already due
     */
    private @Nullable Runnable arrangeFlush() {
        if (arrived.size() >= Run.LENGTH_MAX) {
            return this::flush;
        }
        if (isFlushOnLane || Thread.currentThread() == burstThread) {
            return null;
        }
        if (Burst.atEndInPass(this::flushInBurst)) {
            burstThread = Thread.currentThread();
            return null;
        }
        if (pending.count() <= BUSY_PENDING) {
            return this::flush;
        }
        isFlushOnLane = true;
        return () -> lanes.loop(this::flushInBurst);
    }

    /**
     * Flushes within a {@link Burst}, so that this thread can run the engine's batch itself if the engine is idle. That
     * saves a hand-off to another thread.
     */
    private void flushInBurst() {
        Burst.run(this::flush);
    }

    /** Starts the timeout of the commands that have arrived, and sends them. */
    void flush() {
        long now = lanes.nanoTime();
        long deadline = now + timeout.toNanos();
        Route.View view = route.view(now);
        List<Runnable> actions = new ArrayList<>(1);
        synchronized (this) {
            burstThread = null;
            isFlushOnLane = false;
            view.failure().ifPresent(error -> failUnsent(error, actions));
            for (Submission submission : arrived) {
                submission.setDeadline(deadline);
                queue.addLast(submission);
            }
            arrived.clear();
            sendQueued(view, actions);
        }
        actions.forEach(Runnable::run);
    }

    /** Checks the limits and reserves memory for a command. Returns the error, or null if the command is admitted. */
    private @Nullable ConsensusError admit(Bytes command) {
        if (refusal != null) {
            return refusal;
        }
        if (!detector.admits(queue.size() + arrived.size())) {
            return PendingLimit.overloaded(detector);
        }
        ConsensusError full = pending.add(command.size());
        if (full != null) {
            detector.onFull();
        }
        return full;
    }

    private void sendQueued(Route.View view, List<Runnable> actions) {
        if (session != null) {
            sendRetries(session, view, actions);
        }
        if (queue.isEmpty() || view.timestamp().isEmpty()) {
            return;
        }
        // Replace an idle session that may expire soon: if it expired with commands in flight,
        // their outcomes would be unknown.
        if (session != null
                && session.isIdle()
                && session.unconfirmedMillis(view.timestamp().getAsLong()) > sessionTimeoutMillis / 4) {
            session = null;
        }
        ClientSession open = session;
        if (open == null) {
            requestSession(view, actions);
            return;
        }
        RetryTimer retry = afterSending(RetryTimer.UNSENT, view);
        CallBatch batch = null;
        window.refresh();
        while (!queue.isEmpty() && !queue.getFirst().isHeld() && open.hasRoom() && window.hasRoom(view.atNanos())) {
            Submission next = queue.removeFirst();
            if (next.isOver(view.atNanos())) {
                timeOut(next, view, actions);
                continue;
            }
            Submission.Gate gate = next.closedGate();
            if (gate != null) {
                queue.addFirst(next);
                holdAt(gate, actions);
                return;
            }
            long sequence = open.add(next);
            if (next.lacksPosition()) {
                positionedSession = open.id();
            }
            next.setRetry(retry);
            if (batch == null || !batch.tryAdd(sequence, next)) {
                batch = send(new CallBatch(view, open, sequence, next), view, actions);
            }
        }
    }

    /** Holds all commands that the gate stops, so that one check answers them together. */
    private void holdAt(Submission.Gate gate, List<Runnable> actions) {
        List<Submission> held = new ArrayList<>();
        for (Submission submission : queue) {
            if (submission.hasGate()) {
                submission.setHeld(true);
                held.add(submission);
            }
        }
        actions.add(() -> gate.await(held));
    }

    private void sendRetries(ClientSession open, Route.View view, List<Runnable> actions) {
        CallBatch batch = null;
        for (long sequence = open.nextRetry(view); sequence != 0; sequence = open.nextRetry(view)) {
            Submission submission = Objects.requireNonNull(open.get(sequence));
            submission.setRetry(afterSending(submission.retry(), view));
            if (batch == null || !batch.tryAdd(sequence, submission)) {
                batch = send(new CallBatch(view, open, sequence, submission), view, actions);
            }
        }
    }

    private void requestSession(Route.View view, List<Runnable> actions) {
        if (openRetry.isDue(view.leader(), view.atNanos()) || route.isLate(openRetry, view)) {
            openRetry = afterSending(openRetry, view);
            SessionCommand open = new SessionCommand.Open(
                    view.timestamp().getAsLong(), sessionTimeoutMillis + view.possibleJumpMillis());
            Run request = Run.of(NO_SESSION, openRequest, open.encode());
            send(request, view, actions);
        }
    }

    private RetryTimer afterSending(RetryTimer retry, Route.View view) {
        return retry.sent(view.leader(), view.atNanos());
    }

    /** Arranges to send {@code batch} behind all earlier ones. It can grow until the lock is released. */
    private CallBatch send(CallBatch batch, Route.View view, List<Runnable> actions) {
        sends.add(() -> route.send(view.leader(), whenFilled(batch).encode(route), batch.traced(), this::onOutcomes));
        actions.add(sends::run);
        return batch;
    }

    private void send(Run run, Route.View view, List<Runnable> actions) {
        sends.add(() -> route.send(view.leader(), run, this::onOutcomes));
        actions.add(sends::run);
    }

    /** The thread that sends a batch may be another than the one that holds the lock to fill it. */
    private synchronized CallBatch whenFilled(CallBatch batch) {
        return batch;
    }

    /** Receives the encoded outcomes of attempts. Outcomes of completed commands are ignored. */
    void onOutcomes(Run outcomes) {
        Route.View view = route.view(lanes.nanoTime());
        List<Runnable> actions = new ArrayList<>(1);
        synchronized (this) {
            ClientSession open = session;
            if (open != null && open.id() == outcomes.session()) {
                long acknowledged = open.acknowledged();
                onCallOutcomes(open, outcomes, view, actions);
                if (open.acknowledged() > acknowledged) {
                    probe.onProgress(view);
                }
            } else if (open != null && outcomes.session() == OutcomeProbe.SESSION) {
                probe.onOutcome(outcomes).ifPresent(sent -> retryLost(open, sent, view));
            } else if (open == null && outcomes.session() == NO_SESSION && outcomes.first() == openRequest) {
                onOpenOutcome(Outcome.decode(outcomes.bodies().get(0)), view);
            }
            sendQueued(view, actions);
        }
        actions.forEach(Runnable::run);
    }

    /**
     * Whether the outcomes of this session should come from this replica, which has them before the leader's arrive.
     */
    boolean takesOwnOutcomes(long sessionId) {
        return sessionId == newestSession && route.appliesFirst();
    }

    /** Whether {@link #onApplied} may need the commands of this session. */
    boolean needsPositions(long sessionId) {
        return sessionId == positionedSession;
    }

    /**
     * Gives a command that needs its position the one at which this replica has applied it. Outcomes carry none, so
     * this works with a leader of any release.
     *
     * @return whether the leader has already answered, so that the caller must pass on the outcome
     */
    synchronized boolean onApplied(long sessionId, long sequence, Bytes outcome, long position) {
        ClientSession open = session;
        if (open == null || open.id() != sessionId) {
            return false;
        }
        Submission submission = open.get(sequence);
        if (submission != null && submission.lacksPosition() && SubmittedCommands.isResultWithheld(outcome)) {
            submission.setPosition(position);
            // The leader's answer was dropped in favour of this one, so it is needed again.
            if (submission.isAnswered()) {
                submission.forgetAnswer();
                open.retry(sequence, lanes.nanoTime());
            }
            return false;
        }
        if (submission == null
                || !submission.lacksPosition()
                || Outcome.decode(outcome).kind() != Outcome.Kind.APPLIED) {
            return false;
        }
        submission.setPosition(position);
        return submission.isAnswered();
    }

    /**
     * A snapshot may cover commands that need their positions. Each is sent again once it has taken effect, and gets
     * the position of that copy.
     */
    synchronized void onRestored() {
        ClientSession open = session;
        if (open == null) {
            return;
        }
        open.forEach((submission, sequence) -> {
            if (submission.lacksPosition()) {
                boolean wasAnswered = submission.isAnswered();
                submission.onRestored();
                if (wasAnswered) {
                    open.retry(sequence, lanes.nanoTime());
                }
            }
        });
    }

    /** Schedules the commands that were late when a probe was sent, and that it has overtaken. */
    private static void retryLost(ClientSession open, long probedNanos, Route.View view) {
        open.forEach((submission, sequence) -> {
            if (submission.wasLate(view.leader(), probedNanos)) {
                open.retry(sequence, view.atNanos());
            }
        });
    }

    private void onOpenOutcome(Outcome outcome, Route.View view) {
        if (outcome.kind() == Outcome.Kind.OPENED) {
            session = new ClientSession(
                    Long.parseLong(outcome.detail().toUtf8()), view.timestamp().orElse(0), window);
            newestSession = session.id();
            openRequest++;
            openRetry = RetryTimer.UNSENT;
            lastRefusal = "";
        } else {
            lastRefusal = outcome.detail().toUtf8();
            openRetry = openRetry.refused(view.atNanos());
        }
    }

    private void onCallOutcomes(ClientSession open, Run outcomes, Route.View view, List<Runnable> actions) {
        @Nullable Submission[] finished = new Submission[outcomes.bodies().size()];
        actions.add(() -> complete(finished, outcomes.bodies()));
        int pendingBefore = pending.count();
        for (int i = 0; i < finished.length; i++) {
            long sequence = outcomes.first() + i;
            Submission submission = open.get(sequence);
            if (submission == null) {
                continue;
            }
            Outcome outcome = Outcome.decode(outcomes.bodies().get(i));
            if (outcome.kind() == Outcome.Kind.APPLIED && submission.lacksPosition()) {
                if (!submission.onAnswered()) {
                    open.retry(sequence, view.atNanos());
                }
                continue;
            }
            switch (outcome.kind()) {
                case RETRY, OPENED, TOO_MANY_SESSIONS -> {
                    lastRefusal = outcome.detail().toUtf8();
                    open.retry(sequence, view.atNanos());
                }
                case OUT_OF_ORDER -> open.retryUpTo(sequence, view.atNanos());
                case SESSION_EXPIRED -> {
                    endSession("this replica's session has expired, since the group's time jumped", actions);
                    return;
                }
                case APPLIED, KEY_REUSED, TOO_MANY_KEYS, SHED -> {
                    open.finish(sequence, outcome.detail().size(), view.atNanos());
                    open.confirm(view.timestamp().orElse(0));
                    lastRefusal = "";
                    hasProgressed = true;
                    finished[i] = submission;
                    release(submission, actions);
                }
            }
        }
        if (pending.count() < pendingBefore) {
            refuseExcess(pendingBefore - pending.count(), view.atNanos(), actions);
        }
    }

    private void refuseExcess(int succeeded, long now, List<Runnable> actions) {
        long waited =
                queue.isEmpty() ? 0 : now + timeout.toNanos() - queue.getFirst().deadlineNanos();
        for (int left = detector.onSucceeded(succeeded, queue.size(), waited, now); left > 0; left--) {
            Submission unsent = queue.removeLast();
            ConsensusError overloaded = PendingLimit.overloaded(detector);
            complete(unsent, () -> unsent.fail(overloaded), actions);
        }
    }

    private static void complete(@Nullable Submission[] finished, List<Bytes> outcomes) {
        for (int i = 0; i < finished.length; i++) {
            Submission submission = finished[i];
            if (submission != null) {
                submission.complete(Outcome.decode(outcomes.get(i)));
            }
        }
    }

    private void complete(Submission submission, Runnable completion, List<Runnable> actions) {
        actions.add(completion);
        release(submission, actions);
    }

    /**
     * Stops counting a command toward the limits. The caller must already have added the action that completes the
     * command's future.
     */
    private void release(Submission submission, List<Runnable> actions) {
        pending.remove(submission.command().size());
        if (pending.count() == 0 && refusal != null) {
            actions.add(() -> drained.complete(null));
        }
    }

    /** Fails the commands in flight. They may have taken effect, so no other session may send them. */
    private void endSession(String reason, List<Runnable> actions) {
        if (session != null) {
            failInFlight(session, unknownOutcome(reason), actions);
            session = null;
        }
    }

    private void scheduleTick() {
        if (!isTicking && pending.count() > 0) {
            isTicking = true;
            lanes.loopAfter(hasProgressed ? BUSY_TICK_NANOS : TICK_NANOS, this::tick);
            hasProgressed = false;
        }
    }

    private void tick() {
        synchronized (this) {
            if (pending.count() == 0 && (session == null || !session.needsAcknowledgement())) {
                isTicking = false;
                return;
            }
        }

        Route.View view = route.view(lanes.nanoTime());
        view.failure().ifPresent(this::fail);
        List<Runnable> actions = new ArrayList<>();
        synchronized (this) {
            while (!queue.isEmpty() && queue.getFirst().isOver(view.atNanos())) {
                timeOut(queue.removeFirst(), view, actions);
            }
            if (session != null) {
                checkInFlight(session, view, actions);
            }
            sendQueued(view, actions);
            isTicking = false;
            scheduleTick();
        }
        // Flush on each tick too: a caller that blocks on its result inside a Burst never reaches
        // the flush at the end of that Burst, and would wait forever.
        actions.add(this::flush);
        Burst.run(() -> actions.forEach(Runnable::run));
    }

    /** Ends the commands that nobody waits for, and asks after those that are late. */
    private void checkInFlight(ClientSession open, Route.View view, List<Runnable> actions) {
        RetryTimer late = null;
        for (long sequence = open.acknowledged() + 1; sequence <= open.last(); sequence++) {
            Submission submission = open.get(sequence);
            if (submission == null) {
                continue;
            }
            if (submission.isOver(view.atNanos())) {
                open.remove(sequence);
                timeOut(submission, view, actions);
            } else if (late == null && submission.wasLate(view.leader(), view.atNanos())) {
                late = submission.retry();
            }
        }
        if (late != null) {
            probe.next(late, view).ifPresent(run -> send(run, view, actions));
        }
        open.takeAcknowledgement().ifPresent(run -> send(run, view, actions));
    }

    private void timeOut(Submission submission, Route.View view, List<Runnable> actions) {
        String refused = view.timestamp().isEmpty()
                ? "no other member has answered; check that they run this group, with a version that supports submit"
                : lastRefusal;
        complete(submission, () -> submission.timeOut(timeout, route.explain(refused)), actions);
    }

    /** Refuses new commands, and completes when none is pending. */
    synchronized CompletionStage<Void> drain() {
        if (refusal == null) {
            refusal = new ConsensusError.Closed();
        }
        return pending.count() == 0 ? CompletableFuture.allOf() : drained;
    }

    /** Fails the pending commands and all later ones. */
    void fail(ConsensusError error) {
        List<Runnable> actions = new ArrayList<>();
        synchronized (this) {
            if (refusal == null) {
                refusal = error;
            }
            endSession("this replica has stopped (" + error.message() + ")", actions);
            failUnsent(error, actions);
        }
        actions.forEach(Runnable::run);
    }

    /**
     * Fails the pending commands. The session stays, as after a timeout, so that none of them takes effect after a
     * later command.
     */
    void giveUp(ConsensusError why) {
        List<Runnable> actions = new ArrayList<>();
        synchronized (this) {
            ClientSession open = session;
            if (open != null) {
                failInFlight(open, unknownOutcome(why.message()), actions);
            }
            failUnsent(why, actions);
        }
        actions.forEach(Runnable::run);
    }

    private void failInFlight(ClientSession open, ConsensusError error, List<Runnable> actions) {
        for (long sequence = open.acknowledged() + 1; sequence <= open.last(); sequence++) {
            Submission submission = open.get(sequence);
            if (submission != null) {
                open.remove(sequence);
                complete(submission, () -> submission.fail(error), actions);
            }
        }
    }

    private static ConsensusError unknownOutcome(String reason) {
        return new ConsensusError.LeadershipLost(reason + "; the command may have taken effect");
    }

    private void failUnsent(ConsensusError error, List<Runnable> actions) {
        queue.addAll(arrived);
        arrived.clear();
        queue.forEach(unsent -> complete(unsent, () -> unsent.fail(error), actions));
        queue.clear();
    }
}
