package io.quorate.kv.resp.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.batch.Batchers;
import io.quorate.kv.resp.batch.DetachedJobs;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The waiters without a ticket. The program answers their requests with nil, and they are tried again when an event
 * says that a key may have something.
 *
 * <p>A waiter joins the queue ({@link Line}) of each of its keys before its first attempt, so it cannot miss an event.
 * It usually begins with a probe, a read that checks for elements, so that clients that poll an empty key write nothing
 * to the log.
 */
final class Retries {

    private final Waiters waiters;
    private final Batchers batchers;
    private final Returns returns;
    private final Lines lines = new Lines();

    Retries(Waiters waiters, Batchers batchers, Returns returns) {
        this.waiters = waiters;
        this.batchers = batchers;
        this.returns = returns;
    }

    /**
     * Takes a new waiter, or one that has lost its ticket.
     *
     * @param expectsData whether the request is likely to find elements, so that it need not first check for them with
     *     a read
     */
    void begin(Waiter waiter, boolean expectsData) {
        lines.join(waiter);
        if (waiter.hasWaited) {
            waiter.lines.forEach(Line::signal);
            park(waiter);
        } else if (!waiter.consumes() || (expectsData && waiter.lines.stream().noneMatch(Line::hasIdleWaiter))) {
            attemptAll(waiter);
        } else {
            probe(waiter);
        }
    }

    /** Takes a waiter out of its lines, if it is in any, and puts it into another state. */
    void leave(Waiter waiter, Waiter.State next) {
        if (waiter.attempt != null) {
            waiter.attempt.cancel();
        }
        passTurn(waiter);
        waiter.enter(next);
        waiter.isOwedAttempt = false;
        lines.leave(waiter);
        List<Line> left = List.copyOf(waiter.lines);
        waiter.lines.clear();
        beginRounds(left);
    }

    /** If an earlier read of its keys has found elements, the request gets one more attempt. */
    void beforeTimeout(Waiter waiter) {
        if (waiter.state == Waiter.State.IDLE && waiter.isOwedAttempt) {
            attemptAll(waiter);
        }
    }

    void onEvent(Event event) {
        if (event instanceof Event.Ready ready) {
            signal(lines.ofKey(ready.database(), ready.key()));
        } else if (event instanceof Event.Replaced replaced) {
            signal(lines.ofDatabases(database -> database == replaced.database()));
        }
    }

    void signalAll() {
        signal(lines.ofDatabases(database -> true));
    }

    private void signal(List<Line> changed) {
        changed.forEach(Line::signal);
        beginRounds(changed);
    }

    private void beginRounds(List<Line> due) {
        for (Line line : due) {
            for (Waiter waiter : line.beginRound()) {
                waiter.turn = line;
                if (waiter.isOwedAttempt) {
                    attemptAll(waiter);
                } else {
                    retry(waiter, line);
                }
            }
        }
    }

    private void probe(Waiter waiter) {
        send(
                waiter,
                Access.READ,
                waiter.lines.stream()
                        .map(line -> waiter.request.probe(line.key()))
                        .toList(),
                replies -> onProbed(waiter, replies));
    }

    private void onProbed(Waiter waiter, List<Bytes> replies) {
        if (replies.stream().anyMatch(Replies::isError)) {
            attemptAll(waiter);
            return;
        }
        for (int i = 0; i < replies.size(); i++) {
            long amount = Replies.integer(replies.get(i));
            if (amount > 0) {
                waiter.isOwedAttempt = true;
                waiter.lines.get(i).found(waiter.request, amount);
                waiter.lines.get(i).signal();
            }
        }
        if (waiter.isOwedAttempt && waiter.ending != null) {
            attemptAll(waiter);
        } else {
            park(waiter);
        }
    }

    /** Tries the request on all its keys, as the client sent it, so that the keys are checked in the client's order. */
    private void attemptAll(Waiter waiter) {
        List<Request> steps = new ArrayList<>(waiter.request.attempt());
        if (waiter.turn != null) {
            steps.add(waiter.request.probe(waiter.turn.key()));
        }
        send(waiter, access(waiter), steps, replies -> {
            waiter.isOwedAttempt = false;
            endTurn(waiter, replies.get(0), replies.get(replies.size() - 1));
            if (Replies.isNil(replies.get(0))) {
                waiter.request = waiter.request.afterNil(replies);
                park(waiter);
            } else {
                waiters.answer(waiter, replies.get(0));
            }
        });
    }

    private void retry(Waiter waiter, Line line) {
        send(waiter, access(waiter), waiter.request.retry(line.key()), replies -> {
            endTurn(waiter, replies.get(0), replies.get(Math.min(1, replies.size() - 1)));
            Optional<Bytes> reply =
                    Replies.isNil(replies.get(0)) ? Optional.empty() : waiter.request.answerToRetry(replies);
            reply.ifPresentOrElse(known -> waiters.answer(waiter, known), () -> park(waiter));
        });
    }

    private static Access access(Waiter waiter) {
        return waiter.consumes() ? Access.WRITE : Access.READ;
    }

    /**
     * Ends the waiter's turn in a {@link Line}'s round of retries, if it has one. The reply to its attempt and
     * {@code probed}, the reply to the read of the key that followed, determine how many waiters retry in the next
     * round.
     */
    private static void endTurn(Waiter waiter, Bytes reply, Bytes probed) {
        Line line = waiter.endTurn();
        if (line == null) {
            return;
        }
        if (Replies.isNil(reply) || !waiter.consumes()) {
            line.found(waiter.request, 0);
        } else {
            line.found(
                    waiter.request,
                    Replies.isError(probed) ? waiter.request.amountAfterError() : Replies.integer(probed));
        }
    }

    /**
     * Ends the waiter's turn in a {@link Line}'s round of retries without a result: its attempt was refused, or the
     * waiter is being removed. The key may still have elements, so another round becomes due.
     */
    private static void passTurn(Waiter waiter) {
        Line line = waiter.endTurn();
        if (line != null) {
            line.signal();
        }
    }

    private void send(Waiter waiter, Access access, List<Request> steps, Consumer<List<Bytes>> onReplies) {
        waiter.enter(Waiter.State.TRYING);
        if (waiters.refuses(waiter)) {
            return;
        }
        waiter.attempt = DetachedJobs.run(
                batchers,
                access,
                waiter.unitOf(steps),
                replies -> {
                    if (waiter.state != Waiter.State.DONE) {
                        onReplies.accept(replies);
                    } else if (access == Access.WRITE) {
                        returns.undo(waiter, replies.get(0));
                    }
                },
                error -> onRefused(waiter, error),
                () -> waiters.disconnect(waiter));
    }

    /**
     * Handles a refused attempt. A client that is already blocked keeps waiting during an outage. Its retries do not
     * spin, since each refusal comes only after a timeout.
     */
    private void onRefused(Waiter waiter, RespError error) {
        if (waiter.state == Waiter.State.DONE) {
            return;
        }
        passTurn(waiter);
        if (waiter.hasWaited && error.isOutage()) {
            park(waiter);
        } else {
            waiters.answer(waiter, Reply.of(error));
        }
    }

    private void park(Waiter waiter) {
        if (waiter.ending != null) {
            waiter.ending.run();
            return;
        }
        waiter.enter(Waiter.State.IDLE);
        beginRounds(waiter.lines);
        boolean isServedAtOnce = waiter.isOwedAttempt && waiter.state == Waiter.State.TRYING;
        if (!isServedAtOnce) {
            waiters.markBlocked(waiter);
        }
    }
}
