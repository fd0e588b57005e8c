package io.quorate.client.group;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.FutureFailure;
import io.quorate.calls.Failure;
import io.quorate.group.v1.SubmitReply;
import io.quorate.support.ResultWindow;
import io.quorate.support.session.CallerFailure;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends the commands of one {@link Session} to one replica, each without waiting for those before.
 *
 * <p>The group refuses a command whose predecessor is missing. So after a failure, it waits for the attempts in flight,
 * retries the oldest command alone until a replica settles it, and sends the others again behind it.
 *
 * <p>An overload is no reason to look for another replica. The pipeline then stays, and goes on at a slower
 * {@link Pace}.
 */
final class Pipeline {

    /** Results above this size are acknowledged at once, and smaller ones with the next tick. */
    private static final long PROMPTLY_ACKNOWLEDGED_BYTES = 128 << 10;

    /**
     * Nothing follows an attempt that has waited for this part of the timeout. A replica that cannot even read its
     * requests in time cannot refuse them either.
     */
    private static final int WAIT_DIVISOR = 5;

    private enum State {
        /** Every unfinished command has an attempt in flight, or is among those to send again. */
        FLOWING,
        /** An attempt has failed, and the others have yet to end. */
        INTERRUPTED,
        /** The oldest command is being retried, or waits for the end of a pause. */
        SEARCHING,
        /** The session cannot be used any more. */
        ENDED
    }

    private final ClientHost host;
    private final PortCalls calls;
    private final Session session;
    private final Runnable onChange;
    private final Runnable onFailOver;
    private State state = State.FLOWING;

    /** Where the attempts in flight have gone. */
    private String endpoint = "";

    /** The commands with an attempt in flight, finished or not, and some behind the first whose attempt has ended. */
    private final ArrayDeque<Command> inFlight = new ArrayDeque<>();

    /** The commands to send again, in their order, before any new one. */
    private final ArrayDeque<Command> due = new ArrayDeque<>();

    private final Pace pace = new Pace();

    /** Whether a failure of this interruption suggests another replica. */
    private boolean needsSearch;

    /** The replica's last answer about an overload; null once the commands flow without one. */
    private @Nullable ConsensusException overload;

    /** Whether the replica has refused a command for good in this interruption. */
    private boolean isShedding;

    private boolean hasNewRefusal;

    private int succeeded;

    /** Whether an attempt was answered since the last tick, or sent while none was in flight. */
    private boolean hasProgressed;

    private long progressNanos;
    private String lastProblem = "";

    /**
     * @param onChange called when there may be room for further commands
     * @param onFailOver called when the commands flow again, perhaps under another leader
     */
    Pipeline(ClientHost host, PortCalls calls, Session session, Runnable onChange, Runnable onFailOver) {
        this.host = host;
        this.calls = calls;
        this.session = session;
        this.onChange = onChange;
        this.onFailOver = onFailOver;
    }

    String sessionId() {
        return session.id();
    }

    boolean hasEnded() {
        return state == State.ENDED;
    }

    boolean isIdle() {
        return session.first() == null && inFlight.isEmpty() && state == State.FLOWING;
    }

    boolean needsTicks() {
        return !isIdle() || session.keepsMoreThan(ResultWindow.IDLE_BYTES_MAX);
    }

    /** A command that an overload has kept from running until its deadline is refused. */
    ConsensusException whyOverdue(boolean mayHaveRun) {
        return overload != null && !mayHaveRun ? overload : calls.timedOut(problem());
    }

    /** Why commands do not complete, as far as that is known. */
    private String problem() {
        String replica = endpoint.isEmpty() ? calls.routes().target() : endpoint;
        return lastProblem.isEmpty() ? replica + " did not answer in time" : lastProblem;
    }

    /** The number of commands that have succeeded since the last call of this. */
    int takeSucceeded() {
        int count = succeeded;
        succeeded = 0;
        return count;
    }

    /** Whether the replica has refused a command as overloaded since the last call of this. */
    boolean takeRefusal() {
        boolean hasRefused = hasNewRefusal;
        hasNewRefusal = false;
        return hasRefused;
    }

    /** Whether a command may follow now. It would overtake those that have gone to another replica. */
    boolean hasRoom() {
        return due.isEmpty() && session.hasRoom() && maySend();
    }

    private boolean maySend() {
        return state == State.FLOWING
                && pace.hasRoom(inFlight.size())
                && (inFlight.isEmpty()
                        || (endpoint.equals(calls.routes().target())
                                && host.nanoTime() - inFlight.getFirst().sentNanos
                                        < calls.timeout().toNanos() / WAIT_DIVISOR));
    }

    void add(Command command) {
        session.add(command);
        sendBehind(command);
    }

    private void sendBehind(Command command) {
        if (inFlight.isEmpty()) {
            endpoint = calls.routes().target();
            hasProgressed = true;
        }
        PortNode node = calls.routes().node(endpoint);
        command.sentNanos = host.nanoTime();
        inFlight.add(command);
        pace.onSent(inFlight.size());
        send(command, node).whenComplete((reply, thrown) -> {
            Failure failure = onOutcome(command, reply, thrown);
            hasProgressed = true;
            while (!inFlight.isEmpty() && !inFlight.getFirst().isInFlight()) {
                inFlight.removeFirst();
            }
            if (failure != null) {
                interrupt(failure, node);
            }
            onChange.run();
        });
    }

    private void interrupt(Failure failure, PortNode node) {
        if (state == State.FLOWING) {
            state = State.INTERRUPTED;
            pace.onInterrupted();
            overload = null;
            calls.routes().avoidAfter(node.endpoint, failure);
        }
        if (is(failure, CallerFailure.Code.OVERLOADED)) {
            overload = overload == null ? calls.exceptionOf(failure) : overload;
        } else if (!is(failure, CallerFailure.Code.OUT_OF_ORDER)) {
            needsSearch = true;
        }
    }

    private CompletableFuture<SubmitReply> send(Command command, PortNode node) {
        String cluster = calls.cluster().get();
        session.nameCluster(cluster);
        CompletableFuture<SubmitReply> attempt =
                calls.send(node, PortMethod.SUBMIT, session.requestOf(command), cluster);
        command.onSent(attempt, node.endpoint);
        return attempt;
    }

    /** Finishes a command if this outcome is final, and returns a failure that holds up later ones. */
    private @Nullable Failure onOutcome(Command command, SubmitReply reply, @Nullable Throwable thrown) {
        Failure failure = thrown == null ? null : PortCalls.failureOf(thrown);
        command.onAttemptEnded(failure != null && failure.isOutcomeUnknown());
        if (command.isFinished()) {
            return failure != null && failure.isRetryable() ? failure : null;
        }
        if (failure == null) {
            succeeded++;

            overload = state == State.FLOWING ? null : overload;
            pace.onSucceeded(Session.keptBytesOf(reply));
            lastProblem = "";
            session.succeed(command, reply);
            return null;
        }

        if (is(failure, CallerFailure.Code.SESSION_EXPIRED)) {
            end(new ConsensusError.LeadershipLost("the client's session has ended; the command may have taken effect")
                    .asException());
            return null;
        }
        if (is(failure, CallerFailure.Code.KEY_REUSED) || is(failure, CallerFailure.Code.TOO_MANY_KEYS)) {
            command.onRefusalRecorded();
        }
        if (!command.mayHaveRun() && refuses(command, failure)) {
            return failure;
        }
        // A retry can still learn the outcome that an overload would leave unknown.
        if (failure.isRetryable()
                || failure.isTurnedAway()
                || (is(failure, CallerFailure.Code.OVERLOADED) && command.mayHaveRun())) {
            lastProblem = is(failure, CallerFailure.Code.OUT_OF_ORDER) ? lastProblem : failure.message();
            return failure;
        }
        session.fail(command, calls.exceptionOf(failure));
        return null;
    }

    /** Fails a command that an overloaded replica has refused, or that has followed such a one. */
    private boolean refuses(Command command, Failure failure) {
        if (is(failure, CallerFailure.Code.OVERLOADED)) {
            isShedding = true;
            hasNewRefusal = true;
            session.fail(command, calls.exceptionOf(failure));
        } else if (isShedding && overload != null && is(failure, CallerFailure.Code.OUT_OF_ORDER)) {
            session.fail(command, overload);
        }
        return command.isFinished();
    }

    private static boolean is(Failure failure, CallerFailure.Code code) {
        return failure.cause() instanceof CallerFailure answer && answer.code() == code;
    }

    /** Goes on after a failure, once no attempt is in flight, and sends what is due again. */
    void resume() {
        acknowledgeAbove(PROMPTLY_ACKNOWLEDGED_BYTES);
        if (state == State.INTERRUPTED && inFlight.isEmpty()) {
            state = State.SEARCHING;
            if (needsSearch || overload == null) {
                search();
            } else {
                slowDown();
            }
        }
        while (!due.isEmpty() && maySend()) {
            Command next = due.removeFirst();
            failIfOver(next, host.nanoTime());
            if (!next.isFinished()) {
                sendBehind(next);
            }
        }
    }

    private void slowDown() {
        int fruitlessRounds = pace.onOverloaded();
        if (fruitlessRounds == 0) {
            flowAgain();
            return;
        }
        calls.backOff(fruitlessRounds).thenRun(() -> {
            if (state == State.SEARCHING) {
                flowAgain();
                onChange.run();
            }
        });
    }

    private void search() {
        overload = null;
        calls.retry(this::retryFirst).whenComplete((settled, failure) -> {
            if (state == State.SEARCHING) {
                if (failure == null) {
                    flowAgain();
                    onFailOver.run();
                } else {
                    state = State.INTERRUPTED;
                    failIfRefused(PortCalls.unwrap(failure));
                }
                onChange.run();
            }
        });
    }

    /** A search ends with an invalid call only if the group refuses the client's credentials. */
    private void failIfRefused(ConsensusException failure) {
        if (failure.error() instanceof ConsensusError.Invalid) {
            session.unfinished().forEach(command -> session.fail(command, failure));
        }
    }

    /** The search outlives commands that time out, so that no attempt gets only the last of their time. */
    private CompletableFuture<Boolean> retryFirst(PortNode node, long timeoutNanos) {
        dropOverdue();
        Command first = session.first();
        if (first == null) {
            return CompletableFuture.completedFuture(true);
        }
        endpoint = node.endpoint;
        return calls.limit(send(first, node), node, timeoutNanos).handle((reply, thrown) -> {
            Failure failure = onOutcome(first, reply, thrown);
            if (failure != null && !is(failure, CallerFailure.Code.OVERLOADED)) {
                throw failure.isRetryable() || failure.isTurnedAway()
                        ? FutureFailure.unchecked(failure.cause())
                        : CallerFailure.refused(CallerFailure.Code.UNAVAILABLE, failure.message());
            }
            return true;
        });
    }

    private void flowAgain() {
        state = State.FLOWING;
        needsSearch = false;
        isShedding = false;
        due.clear();
        due.addAll(session.unfinished());
    }

    /**
     * Ends the commands that nobody waits for, acknowledges large results, and leaves a replica that has fallen silent.
     * A busy one is left too once it has answered nothing for a whole timeout.
     */
    void tick() {
        dropOverdue();
        acknowledgeAbove(ResultWindow.IDLE_BYTES_MAX);
        long now = host.nanoTime();
        if (hasProgressed || inFlight.isEmpty()) {
            hasProgressed = false;
            progressNanos = now;
        } else if (calls.silence().hasLasted(calls.routes().node(endpoint), progressNanos)
                || now - progressNanos > calls.timeout().toNanos()) {
            calls.routes().avoid(endpoint);
            endAttempts();
        }
    }

    /** If this fails, a later command or acknowledgement does the same. */
    private void acknowledgeAbove(long resultBytes) {
        if (session.keepsMoreThan(resultBytes)) {
            calls.callOnce(calls.routes().target(), PortMethod.ACKNOWLEDGE, session.takeAcknowledgement());
        }
    }

    private void endAttempts() {
        NoAnswer silence = NoAnswer.silent(endpoint);
        List.copyOf(inFlight).forEach(command -> command.endAttempt(silence));
    }

    private void dropOverdue() {
        long now = host.nanoTime();
        for (Command command : session.unfinished()) {
            failIfOver(command, now);
        }
    }

    private void failIfOver(Command command, long nowNanos) {
        if (!command.isFinished() && command.isOver(nowNanos)) {
            session.fail(command, whyOverdue(command.mayHaveRun()));
        }
    }

    /** Fails the unfinished commands. They may have taken effect, so no other session may send them. */
    void end(ConsensusException why) {
        state = State.ENDED;
        session.unfinished().forEach(command -> session.fail(command, why));
        endAttempts();
    }
}
