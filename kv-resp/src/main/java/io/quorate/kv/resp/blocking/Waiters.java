package io.quorate.kv.resp.blocking;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.resp.batch.Batchers;
import io.quorate.kv.resp.batch.DetachedJobs;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.event.EventConsumer;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Runs the blocking requests of a node. Any thread may call its public methods, except those of
 * {@link EventConsumer}.
 *
 * <p>A waiter joins the queue ({@link Line}) of each of its keys before its first attempt, so it
 * cannot miss an event. It usually begins with a probe, a read that checks for elements, so that
 * clients that poll an empty key write nothing to the log.
 */
public final class Waiters implements EventConsumer {

    private static final long IDLE_POLL_MILLIS = 5;

    private final EventExecutor loop;
    private final Batchers batchers;
    private final Returns returns;
    private final Lines lines = new Lines();
    private final AtomicInteger active = new AtomicInteger();
    private final AtomicInteger blocked = new AtomicInteger();

    public Waiters(KvNode node, EventExecutor loop) {
        this.loop = loop;
        this.batchers = Batchers.settling(node, loop);
        this.returns = new Returns(batchers);
    }

    /** The number of clients that are blocked. */
    public int blocked() {
        return blocked.get();
    }

    /**
     * Starts a blocking request.
     *
     * @param expectsData whether the request is likely to find elements, so that it need not first
     *     check for them with a read
     */
    public void begin(Waiter waiter, boolean expectsData) {
        execute(
                () -> {
                    active.incrementAndGet();
                    lines.join(waiter);
                    long millis = waiter.request.timeoutMillis();
                    if (millis > 0) {
                        waiter.timer =
                                loop.schedule(() -> timeOut(waiter), millis, TimeUnit.MILLISECONDS);
                    }
                    if (waiter.request.competition().isEmpty()
                            || (expectsData
                                    && waiter.lines.stream().noneMatch(Line::hasIdleWaiter))) {
                        attemptAll(waiter);
                    } else {
                        probe(waiter);
                    }
                });
    }

    /**
     * Ends a wait with {@code reply}. If an attempt of the waiter is in flight and finds elements,
     * the client gets those instead.
     */
    public void interrupt(Waiter waiter, Bytes reply) {
        execute(() -> end(waiter, () -> answer(waiter, reply)));
    }

    /** As {@link #interrupt}, but closes the connection. */
    public void dismiss(Waiter waiter) {
        execute(() -> end(waiter, () -> disconnect(waiter)));
    }

    /**
     * Removes a waiter whose client has disconnected. If a pop for that waiter is still in flight,
     * the elements that it takes are put back.
     */
    public void cancel(Waiter waiter) {
        execute(() -> remove(waiter));
    }

    /**
     * Succeeds once no pop is in flight, and no elements that were popped for a disconnected client
     * are left to put back.
     */
    public Future<?> whenIdle() {
        Promise<Boolean> idle = loop.newPromise();
        execute(() -> completeIfIdle(idle));
        return idle;
    }

    private void completeIfIdle(Promise<Boolean> idle) {
        if (batchers.isWriting()) {
            loop.schedule(() -> completeIfIdle(idle), IDLE_POLL_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            idle.setSuccess(true);
        }
    }

    private void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException stopped) {
            // The front end has stopped, and closed all connections.
        }
    }

    @Override
    public boolean isListening() {
        return active.get() > 0;
    }

    @Override
    public void onEvent(long version, Event event) {
        if (event instanceof Event.Ready ready) {
            signal(lines.ofKey(ready.database(), ready.key()));
        } else if (event instanceof Event.Replaced replaced) {
            signal(lines.ofDatabases(database -> database == replaced.database()));
        }
    }

    @Override
    public void onGap(long version) {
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
                waiter.lines.stream().map(line -> waiter.request.probe(line.key())).toList(),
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

    /**
     * Tries the request on all its keys, as the client sent it, so that the keys are checked in the
     * client's order.
     */
    private void attemptAll(Waiter waiter) {
        List<Request> steps = new ArrayList<>(waiter.request.attempt());
        if (waiter.turn != null) {
            steps.add(waiter.request.probe(waiter.turn.key()));
        }
        send(
                waiter,
                access(waiter),
                steps,
                replies -> {
                    waiter.isOwedAttempt = false;
                    endTurn(waiter, replies.get(0), replies.get(replies.size() - 1));
                    if (Replies.isNil(replies.get(0))) {
                        waiter.request = waiter.request.afterNil(replies);
                        park(waiter);
                    } else {
                        answer(waiter, replies.get(0));
                    }
                });
    }

    private void retry(Waiter waiter, Line line) {
        send(
                waiter,
                access(waiter),
                waiter.request.retry(line.key()),
                replies -> {
                    endTurn(waiter, replies.get(0), replies.get(Math.min(1, replies.size() - 1)));
                    Optional<Bytes> reply =
                            Replies.isNil(replies.get(0))
                                    ? Optional.empty()
                                    : waiter.request.answerToRetry(replies);
                    reply.ifPresentOrElse(known -> answer(waiter, known), () -> park(waiter));
                });
    }

    private static Access access(Waiter waiter) {
        return waiter.request.competition().isPresent() ? Access.WRITE : Access.READ;
    }

    /**
     * Ends the waiter's turn in a {@link Line}'s round of retries, if it has one. The reply to its
     * attempt and {@code probed}, the reply to the read of the key that followed, determine how
     * many waiters retry in the next round.
     */
    private static void endTurn(Waiter waiter, Bytes reply, Bytes probed) {
        Line line = waiter.endTurn();
        if (line == null) {
            return;
        }
        if (Replies.isNil(reply) || waiter.request.competition().isEmpty()) {
            line.found(waiter.request, 0);
        } else {
            line.found(
                    waiter.request,
                    Replies.isError(probed)
                            ? waiter.request.amountAfterError()
                            : Replies.integer(probed));
        }
    }

    /**
     * Ends the waiter's turn in a {@link Line}'s round of retries without a result: its attempt was
     * refused, or the waiter is being removed. The key may still have elements, so another round
     * becomes due.
     */
    private static void passTurn(Waiter waiter) {
        Line line = waiter.endTurn();
        if (line != null) {
            line.signal();
        }
    }

    private void send(
            Waiter waiter, Access access, List<Request> steps, Consumer<List<Bytes>> onReplies) {
        waiter.enter(Waiter.State.TRYING);
        Job job =
                Job.of(
                                access,
                                waiter.unitOf(steps),
                                result -> {
                                    if (waiter.state != Waiter.State.DONE) {
                                        onReplies.accept(result.replies());
                                    } else if (access == Access.WRITE) {
                                        returns.undo(waiter, result.replies().get(0));
                                    }
                                    return Bytes.EMPTY;
                                })
                        .ifRefused(
                                error -> {
                                    onRefused(waiter, error);
                                    return Bytes.EMPTY;
                                });
        waiter.attempt = new DetachedJobs(batchers, List.of(job), () -> disconnect(waiter));
    }

    /**
     * Handles a refused attempt. A client that is already blocked keeps waiting during an outage.
     * Its retries do not spin, since each refusal comes only after a timeout.
     */
    private void onRefused(Waiter waiter, RespError error) {
        if (waiter.state == Waiter.State.DONE) {
            return;
        }
        passTurn(waiter);
        if (waiter.hasWaited && error.isOutage()) {
            park(waiter);
        } else {
            answer(waiter, Reply.of(error));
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
        if (!waiter.hasWaited && !isServedAtOnce) {
            waiter.hasWaited = true;
            blocked.incrementAndGet();
        }
    }

    /**
     * Ends the wait with nil. If an earlier read of its keys has found elements, the request first
     * gets one more attempt.
     */
    private void timeOut(Waiter waiter) {
        if (waiter.state == Waiter.State.IDLE && waiter.isOwedAttempt) {
            attemptAll(waiter);
        }
        end(waiter, () -> answer(waiter, new Reply(waiter.resp3).nilArray().bytes()));
    }

    private void end(Waiter waiter, Runnable ending) {
        if (waiter.state == Waiter.State.IDLE) {
            ending.run();
        } else if (waiter.ending == null) {
            waiter.ending = ending;
        }
    }

    private void answer(Waiter waiter, Bytes reply) {
        remove(waiter);
        waiter.caller.answer(
                reply, waiter.hasWaited, () -> execute(() -> returns.undo(waiter, reply)));
    }

    private void disconnect(Waiter waiter) {
        remove(waiter);
        waiter.caller.disconnect();
    }

    private void remove(Waiter waiter) {
        if (waiter.state == Waiter.State.DONE) {
            return;
        }
        if (waiter.timer != null) {
            waiter.timer.cancel(false);
        }
        if (waiter.attempt != null) {
            waiter.attempt.cancel();
        }
        passTurn(waiter);
        waiter.enter(Waiter.State.DONE);
        lines.leave(waiter);
        active.decrementAndGet();
        if (waiter.hasWaited) {
            blocked.decrementAndGet();
        }
        beginRounds(waiter.lines);
    }
}
