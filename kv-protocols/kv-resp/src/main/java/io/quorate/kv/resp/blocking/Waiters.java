package io.quorate.kv.resp.blocking;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.resp.batch.Batchers;
import io.quorate.kv.resp.enrolment.Enrolment;
import io.quorate.kv.resp.event.EventConsumer;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Runs the blocking requests of a node. Any thread may call its public methods, except those of {@link EventConsumer}
 * and {@link Enrolment.Tenant}.
 *
 * <p>A waiter is either in {@link Tickets} or in {@link Retries}. It waits without a ticket if it consumes nothing, if
 * its client polls keys that stay empty, or while tickets cannot be stored.
 */
public final class Waiters implements EventConsumer, Enrolment.Tenant {

    private static final long IDLE_POLL_MILLIS = 5;

    /** A write waits at most this long for {@link #whenSettled}. */
    private static final long SETTLING_MILLIS_MAX = 1_000;

    private final EventExecutor loop;
    private final Batchers batchers;
    private final Enrolment enrolment;
    private final Returns returns;
    private final Retries retries;
    private final Tickets tickets;
    private final UnsettledKeys unsettled;

    /** The waiters that consume elements and have no ticket, the oldest first. */
    private final Set<Waiter> unticketed = new LinkedHashSet<>();

    private final AtomicInteger active = new AtomicInteger();
    private final AtomicInteger blocked = new AtomicInteger();

    /** Creates the waiters of an event loop, which is that of the batchers and the enrolment. */
    public Waiters(KvNode node, EventExecutor loop, Batchers batchers, Enrolment enrolment) {
        this.loop = loop;
        this.batchers = batchers;
        this.enrolment = enrolment;
        this.unsettled = new UnsettledKeys(node.limits().keyBytesMax());
        this.returns = new Returns(batchers);
        this.retries = new Retries(this, batchers, returns);
        this.tickets = new Tickets(this, loop, enrolment, returns);
    }

    /** The number of clients that are blocked. */
    public int blocked() {
        return blocked.get();
    }

    /** Starts a blocking request of a client whose earlier ones have gone as {@code habit} says. */
    public void begin(Waiter waiter, Habit habit) {
        enrolment.execute(() -> {
            active.incrementAndGet();
            long millis = waiter.request.timeoutMillis();
            if (millis > 0) {
                waiter.timer = loop.schedule(() -> timeOut(waiter), millis, TimeUnit.MILLISECONDS);
            }
            waiter.isDozing = habit.isPolling() && millis > 0;
            if (waiter.consumes() && !waiter.isDozing && enrolment.isAvailable()) {
                tickets.take(waiter);
            } else {
                waitWithoutTicket(waiter, habit.findsData());
            }
        });
    }

    void waitWithoutTicket(Waiter waiter, boolean expectsData) {
        if (waiter.consumes() && unticketed.add(waiter)) {
            unsettled.add(waiter.request.keys());
        }
        retries.begin(waiter, expectsData);
    }

    /** Gives tickets to the chosen idle waiters. */
    private void ticket(Predicate<Waiter> chosen) {
        for (Waiter waiter : List.copyOf(unticketed)) {
            if (waiter.state == Waiter.State.IDLE && chosen.test(waiter)) {
                Runnable settle = unsettled.beginChange(waiter.request.keys());
                leaveRetries(waiter, Waiter.State.TRYING);
                tickets.take(waiter).thenRun(settle);
            }
        }
    }

    private void leaveRetries(Waiter waiter, Waiter.State next) {
        if (unticketed.remove(waiter)) {
            unsettled.remove(waiter.request.keys());
        }
        retries.leave(waiter, next);
    }

    /**
     * Completes once the tickets for the keys that a write names are those of this node's blocked clients: dozing ones
     * have got theirs, and those of closed connections are gone.
     */
    public CompletableFuture<?> whenSettled(List<Unit.Step> write) {
        if (!unsettled.isNamedIn(write) || !enrolment.isAvailable()) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> settled = new CompletableFuture<>();
        enrolment.execute(() -> {
            // All of them, since a move can pass the element on to any other key.
            ticket(each -> true);
            unsettled.whenChanged().thenRun(() -> settled.complete(true));
            loop.schedule(
                    () -> {
                        settled.complete(false);
                    },
                    SETTLING_MILLIS_MAX,
                    TimeUnit.MILLISECONDS);
        });
        return settled;
    }

    /**
     * Ends a wait with {@code reply}. If the waiter has been served, or an attempt that is in flight finds elements,
     * the client gets those instead.
     */
    public void interrupt(Waiter waiter, Bytes reply) {
        enrolment.execute(() -> end(waiter, () -> answer(waiter, reply)));
    }

    /** As {@link #interrupt}, but closes the connection. */
    public void dismiss(Waiter waiter) {
        enrolment.execute(() -> {
            waiter.isDismissed = true;
            end(waiter, () -> disconnect(waiter));
        });
    }

    /** Removes a waiter whose client has disconnected. Elements that it has popped are put back. */
    public void cancel(Waiter waiter) {
        Runnable settle = unsettled.beginChange(waiter.request.keys());
        enrolment.execute(() -> {
            remove(waiter);
            tickets.whenSettled(waiter).thenRun(settle);
        });
    }

    /**
     * Succeeds once no pop is in flight, and no elements that were popped for a disconnected client are left to put
     * back.
     */
    public Future<?> whenIdle() {
        Promise<Boolean> idle = loop.newPromise();
        enrolment.execute(() -> completeIfIdle(idle));
        return idle;
    }

    private void completeIfIdle(Promise<Boolean> idle) {
        if (batchers.isWriting()) {
            loop.schedule(() -> completeIfIdle(idle), IDLE_POLL_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            idle.setSuccess(true);
        }
    }

    @Override
    public boolean isListening() {
        return active.get() > 0;
    }

    @Override
    public void onEvent(long version, Event event) {
        if (event instanceof Event.Called called) {
            tickets.onCalled(called);
        } else {
            retries.onEvent(event);
        }
    }

    @Override
    public void onGap(long version) {
        tickets.callAll();
        retries.signalAll();
    }

    @Override
    public void onDropped() {
        tickets.callAll();
    }

    @Override
    public void onCheck() {
        if (enrolment.isAvailable()) {
            tickets.retryRefused();
            ticket(each -> !each.isDozing);
        }
    }

    @Override
    public boolean isIdle() {
        return active.get() == 0 && !tickets.hasLeftOvers() && !batchers.isWriting();
    }

    /** Gives up the writes that are still being retried. */
    public void stop() {
        batchers.stop();
    }

    /** Counts a waiter as blocked, unless it is already. */
    void markBlocked(Waiter waiter) {
        if (!waiter.hasWaited) {
            waiter.hasWaited = true;
            blocked.incrementAndGet();
        }
    }

    /** Ends the wait of a client that has lost a right, in place of an attempt. Returns whether that is so. */
    boolean refuses(Waiter waiter) {
        Optional<RespError> refusal = waiter.caller.refusal();
        refusal.ifPresent(error -> enrolment.execute(() -> {
            if (waiter.state != Waiter.State.DONE) {
                endUnsettled(waiter, () -> answer(waiter, Reply.of(error)));
            }
        }));
        return refusal.isPresent();
    }

    /**
     * Ends a wait whose ticket may have been served. The ending tells the client that it has got nothing, so the
     * connection is closed instead where that could be false.
     */
    void endUnsettled(Waiter waiter, Runnable ending) {
        if (waiter.ticket != null && waiter.ticket.mayHaveLastingEffect()) {
            disconnect(waiter);
        } else {
            ending.run();
        }
    }

    private void timeOut(Waiter waiter) {
        retries.beforeTimeout(waiter);
        end(waiter, () -> answer(waiter, new Reply(waiter.resp3).nilArray().bytes()));
    }

    private void end(Waiter waiter, Runnable ending) {
        if (waiter.ending == null) {
            waiter.ending = ending;
        }
        if (waiter.state == Waiter.State.IDLE && waiter.ticket != null) {
            tickets.withdraw(waiter.ticket);
        } else if (waiter.state == Waiter.State.IDLE) {
            ending.run();
        }
    }

    void answer(Waiter waiter, Bytes reply) {
        remove(waiter);
        waiter.caller.answer(reply, waiter.hasWaited, () -> enrolment.execute(() -> returns.undo(waiter, reply)));
    }

    void disconnect(Waiter waiter) {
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
        leaveRetries(waiter, Waiter.State.DONE);
        if (waiter.ticket != null) {
            tickets.leave(waiter.ticket);
        }
        active.decrementAndGet();
        if (waiter.hasWaited) {
            blocked.decrementAndGet();
        }
    }
}
