package io.quorate.kv.resp.blocking;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.enrolment.Enrolment;
import io.quorate.kv.resp.program.blocking.TicketCommands;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The waiters that have a ticket in the replicated state, where the push itself serves them. The
 * reply stays there until a further write collects it, so it is not lost with a client or a node
 * that has left before. See {@link TicketCommands}.
 *
 * <p>Invariant: a ticket has at most one write in flight, and one that may be stored is abandoned
 * once its waiter has left.
 */
final class Tickets {

    /** A timeout is at most this late if the cluster does not answer. */
    private static final long WITHDRAWAL_MILLIS_MAX = 1_000;

    /** This node's side of a ticket. */
    static final class Ticket {

        private final Waiter waiter;
        private final long number;
        private boolean mayBeStored;
        private boolean isWriting;
        private boolean hasLeft;

        /** Whether it was called since its last write began. */
        private boolean isCalled;

        /** Completes once no write of this ticket is in flight. */
        private CompletableFuture<Boolean> settled = CompletableFuture.completedFuture(true);

        private Ticket(Waiter waiter, long number) {
            this.waiter = waiter;
            this.number = number;
        }
    }

    private final Waiters waiters;
    private final EventExecutor loop;
    private final Enrolment enrolment;
    private final Returns returns;
    private final Map<Long, Ticket> byNumber = new LinkedHashMap<>();

    /** The tickets that could not be abandoned yet. */
    private final List<Ticket> leftOver = new ArrayList<>();

    private long lastNumber;

    Tickets(Waiters waiters, EventExecutor loop, Enrolment enrolment, Returns returns) {
        this.waiters = waiters;
        this.loop = loop;
        this.enrolment = enrolment;
        this.returns = returns;
    }

    /** Runs a waiter's request, and stores a ticket if that finds nothing. */
    CompletableFuture<?> take(Waiter waiter) {
        Ticket ticket = new Ticket(waiter, ++lastNumber);
        waiter.ticket = ticket;
        byNumber.put(ticket.number, ticket);
        attempt(ticket);
        return ticket.settled;
    }

    CompletableFuture<?> whenSettled(Waiter waiter) {
        return waiter.ticket == null
                ? CompletableFuture.completedFuture(true)
                : waiter.ticket.settled;
    }

    void onCalled(Event.Called called) {
        Ticket ticket = byNumber.get(called.ticket());
        if (ticket != null && enrolment.hasId(called.enrolment())) {
            call(ticket);
        }
    }

    /** Asks for every ticket, and stores it again if it is gone. */
    void callAll() {
        List.copyOf(byNumber.values()).forEach(this::call);
    }

    private void call(Ticket ticket) {
        ticket.isCalled = true;
        if (!ticket.isWriting && !ticket.hasLeft) {
            attempt(ticket);
        }
    }

    private void attempt(Ticket ticket) {
        Waiter waiter = ticket.waiter;
        waiter.enter(Waiter.State.TRYING);
        ticket.isCalled = false;
        if (waiters.refuses(waiter)) {
            return;
        }
        List<Bytes> words = new ArrayList<>(waiter.request.request().parts());
        if (!waiter.caller.mayBeServedAhead()) {
            words.add(0, TicketCommands.ONLY_CALL);
        }
        write(
                ticket,
                waiter.hasWaited ? "resume" : "block",
                words,
                reply -> onAttempted(ticket, reply),
                refusal -> onRefused(ticket, refusal),
                () -> waiters.disconnect(waiter));
    }

    private void onAttempted(Ticket ticket, Bytes reply) {
        ticket.mayBeStored = Replies.isNil(reply);
        if (ticket.hasLeft) {
            returns.undo(ticket.waiter, reply);
        } else if (!ticket.mayBeStored) {
            waiters.answer(ticket.waiter, reply);
        } else if (ticket.waiter.ending != null) {
            withdraw(ticket);
        } else {
            ticket.waiter.enter(Waiter.State.IDLE);
            waiters.markBlocked(ticket.waiter);
            if (ticket.isCalled) {
                attempt(ticket);
            }
        }
    }

    private void onRefused(Ticket ticket, RespError refusal) {
        Waiter waiter = ticket.waiter;
        if (ticket.hasLeft) {
            return;
        }
        if (refusal.isOutage() && !waiter.hasWaited) {
            waiters.answer(waiter, Reply.of(refusal));
        } else {
            leave(ticket);
            waiter.ticket = null;
            waiters.waitWithoutTicket(waiter, false);
        }
    }

    /** Runs the waiter's {@link Waiter#ending}, unless it has been served. */
    void withdraw(Ticket ticket) {
        Runnable end =
                () -> {
                    if (!ticket.hasLeft) {
                        Objects.requireNonNull(ticket.waiter.ending).run();
                    }
                };
        Future<?> timer = loop.schedule(end, WITHDRAWAL_MILLIS_MAX, TimeUnit.MILLISECONDS);
        ticket.waiter.enter(Waiter.State.TRYING);
        write(
                ticket,
                "withdraw",
                List.of(),
                reply -> {
                    timer.cancel(false);
                    ticket.mayBeStored = !Replies.isNil(reply);
                    if (ticket.mayBeStored) {
                        call(ticket);
                    } else {
                        end.run();
                    }
                },
                refusal -> end.run(),
                end);
    }

    void leave(Ticket ticket) {
        ticket.hasLeft = true;
        byNumber.remove(ticket.number);
        abandonIfDue(ticket);
    }

    private void abandonIfDue(Ticket ticket) {
        if (ticket.hasLeft && ticket.mayBeStored && !ticket.isWriting) {
            Runnable retryLater =
                    () -> {
                        ticket.mayBeStored = false;
                        leftOver.add(ticket);
                    };
            write(
                    ticket,
                    "abandon",
                    List.of(),
                    reply -> ticket.mayBeStored = false,
                    refusal -> retryLater.run(),
                    retryLater);
        }
    }

    boolean hasLeftOvers() {
        return !leftOver.isEmpty();
    }

    void retryAbandoning() {
        List<Ticket> due = List.copyOf(leftOver);
        leftOver.clear();
        for (Ticket ticket : due) {
            ticket.mayBeStored = true;
            abandonIfDue(ticket);
        }
    }

    private void write(
            Ticket ticket,
            String verb,
            List<Bytes> request,
            Consumer<Bytes> onReply,
            Consumer<RespError> onRefusal,
            Runnable onUnknownOutcome) {
        List<Bytes> arguments = new ArrayList<>(List.of(Text.bytes(ticket.number)));
        arguments.addAll(request);
        ticket.isWriting = true;
        if (ticket.settled.isDone()) {
            ticket.settled = new CompletableFuture<>();
        }
        enrolment.write(
                new Enrolment.Write(
                        ticket.waiter.database,
                        ticket.waiter.resp3,
                        verb,
                        arguments,
                        reply -> endWrite(ticket, () -> onReply.accept(reply)),
                        refusal -> endWrite(ticket, () -> onRefusal.accept(refusal)),
                        () -> {
                            ticket.mayBeStored = true;
                            endWrite(ticket, onUnknownOutcome);
                        }));
    }

    private void endWrite(Ticket ticket, Runnable outcome) {
        ticket.isWriting = false;
        outcome.run();
        abandonIfDue(ticket);
        if (!ticket.isWriting) {
            ticket.settled.complete(true);
        }
    }
}
