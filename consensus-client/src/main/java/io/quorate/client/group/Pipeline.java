package io.quorate.client.group;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.session.CallerFailure;
import io.quorate.api.support.FutureFailure;
import io.quorate.calls.Failure;
import io.quorate.group.v1.SubmitReply;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends the commands of one {@link Session} to one replica, each without waiting for those before.
 *
 * <p>The group refuses a command whose predecessor is missing. So after a failure, it waits for the
 * attempts in flight, retries the oldest command alone until a replica settles it, and sends the
 * others again behind it.
 */
final class Pipeline {

    private enum State {
        /** Every unfinished command has an attempt in flight. */
        FLOWING,
        /** An attempt has failed, and the others have yet to end. */
        INTERRUPTED,
        /** The oldest command is being retried. */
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

    /**
     * The commands with an attempt in flight, finished or not, and some behind the first whose
     * attempt has ended.
     */
    private final ArrayDeque<Command> inFlight = new ArrayDeque<>();

    private int succeeded;

    /** Whether an attempt was answered since the last tick, or sent while none was in flight. */
    private boolean hasProgressed;

    private long progressNanos;
    private String lastProblem = "";

    /**
     * @param onChange called when there may be room for further commands
     * @param onFailOver called when the commands flow again, perhaps under another leader
     */
    Pipeline(
            ClientHost host,
            PortCalls calls,
            Session session,
            Runnable onChange,
            Runnable onFailOver) {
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

    /** Why commands do not complete, as far as that is known. */
    String problem() {
        return lastProblem.isEmpty() ? endpoint + " did not answer in time" : lastProblem;
    }

    /** The number of commands that have succeeded since the last call of this. */
    int takeSucceeded() {
        int count = succeeded;
        succeeded = 0;
        return count;
    }

    /**
     * Whether a command may follow now. It would overtake those that have gone to another replica.
     */
    boolean hasRoom() {
        return state == State.FLOWING
                && session.hasRoom()
                && (inFlight.isEmpty() || endpoint.equals(calls.routes().target()));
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
        inFlight.add(command);
        send(command, node)
                .whenComplete((reply, thrown) -> {
                    Failure failure = onOutcome(command, reply, thrown);
                    hasProgressed = true;
                    while (!inFlight.isEmpty() && !inFlight.getFirst().isInFlight()) {
                        inFlight.removeFirst();
                    }
                    if (failure != null && state == State.FLOWING) {
                        state = State.INTERRUPTED;
                        calls.routes().avoidAfter(node.endpoint, failure);
                    }
                    onChange.run();
                });
    }

    private CompletableFuture<SubmitReply> send(Command command, PortNode node) {
        CompletableFuture<SubmitReply> attempt =
                calls.send(node, PortMethod.SUBMIT, session.requestOf(command));
        command.onSent(attempt);
        return attempt;
    }

    /** Finishes a command if this outcome is final, and otherwise returns the failure. */
    private @Nullable Failure onOutcome(
            Command command, SubmitReply reply, @Nullable Throwable thrown) {
        Failure failure = thrown == null ? null : PortCalls.failureOf(thrown);
        command.onAttemptEnded(failure != null && failure.isOutcomeUnknown());
        if (command.isFinished()) {
            return failure != null && failure.isRetryable() ? failure : null;
        }
        if (failure == null) {
            succeeded++;
            lastProblem = "";
            session.succeed(command, reply);
            return null;
        }

        if (is(failure, CallerFailure.Code.SESSION_EXPIRED)) {
            end(
                    new ConsensusError.LeadershipLost(
                                    "the client's session has ended; the command may have taken effect")
                            .asException());
            return null;
        }
        if (is(failure, CallerFailure.Code.KEY_REUSED)
                || is(failure, CallerFailure.Code.TOO_MANY_KEYS)) {
            command.onRefusalRecorded();
        }
        // A retry can still learn the outcome that an overload would leave unknown.
        if (failure.isRetryable()
                || failure.isTurnedAway()
                || (is(failure, CallerFailure.Code.OVERLOADED) && command.mayHaveRun())) {
            lastProblem =
                    is(failure, CallerFailure.Code.OUT_OF_ORDER) ? lastProblem : failure.message();
            return failure;
        }
        session.fail(command, calls.exceptionOf(failure));
        return null;
    }

    private static boolean is(Failure failure, CallerFailure.Code code) {
        return failure.cause() instanceof CallerFailure answer && answer.code() == code;
    }

    /** Goes on after a failure, once no attempt is in flight. */
    void resume() {
        if (state != State.INTERRUPTED || !inFlight.isEmpty()) {
            return;
        }
        state = State.SEARCHING;
        calls.retry(this::retryFirst)
                .whenComplete((settled, failure) -> {
                    if (state == State.SEARCHING) {
                        state = failure == null ? State.FLOWING : State.INTERRUPTED;
                        if (failure == null) {
                            sendAgain();
                            onFailOver.run();
                        } else {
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

    /**
     * The search outlives commands that time out, so that no attempt gets only the last of their
     * time.
     */
    private CompletableFuture<Boolean> retryFirst(PortNode node, long timeoutNanos) {
        dropOverdue();
        Command first = session.first();
        if (first == null) {
            return CompletableFuture.completedFuture(true);
        }
        endpoint = node.endpoint;
        return calls.limit(send(first, node), node, timeoutNanos)
                .handle((reply, thrown) -> {
                    Failure failure = onOutcome(first, reply, thrown);
                    if (failure != null) {
                        throw failure.isRetryable() || failure.isTurnedAway()
                                ? FutureFailure.unchecked(failure.cause())
                                : CallerFailure.refused(
                                        CallerFailure.Code.UNAVAILABLE, failure.message());
                    }
                    return true;
                });
    }

    private void sendAgain() {
        dropOverdue();
        session.unfinished().forEach(this::sendBehind);
    }

    /** Ends the commands that nobody waits for, and leaves a replica that has stopped answering. */
    void tick() {
        dropOverdue();
        long now = host.nanoTime();
        if (hasProgressed || inFlight.isEmpty()) {
            hasProgressed = false;
            progressNanos = now;
        } else if (now - progressNanos > calls.attemptTimeoutNanos()) {
            calls.routes().avoid(endpoint);
            endAttempts();
        }
    }

    private void endAttempts() {
        NoAnswer silence = NoAnswer.silent(endpoint);
        List.copyOf(inFlight).forEach(command -> command.endAttempt(silence));
    }

    private void dropOverdue() {
        long now = host.nanoTime();
        for (Command command : session.unfinished()) {
            if (command.isOver(now)) {
                session.fail(command, calls.timedOut(problem()));
            }
        }
    }

    /**
     * Fails the unfinished commands. They may have taken effect, so no other session may send them.
     */
    void end(ConsensusException why) {
        state = State.ENDED;
        session.unfinished().forEach(command -> session.fail(command, why));
        endAttempts();
    }
}
