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
import org.jspecify.annotations.Nullable;

/**
 * The waiters that have a ticket in the replicated state, where the push itself serves them. The reply stays there
 * until a further write collects it, so it is not lost with a client or a node that has left before. See
 * {@link TicketCommands}.
 *
 * <p>Invariant: a ticket has at most one write in flight, and one that may be stored is abandoned once its waiter has
 * left. A waiter keeps its ticket, under the enrolment that has stored it, until the cluster has said whether it was
 * served.
 */
final class Tickets {

    /** A timeout is at most this late if the cluster does not answer. */
    private static final int LATE_SECONDS_MAX = 5;

    /** The same for a request whose connection must then be closed. */
    private static final int LATE_SECONDS_TO_CLOSE = 10;

    /** This node's side of a ticket. */
    static final class Ticket {

        private final Waiter waiter;
        private final long number;
        private boolean mayBeStored;
        private boolean isWriting;
        private boolean hasLeft;

        /** The enrolment of its last write. */
        private long enrolment;

        private boolean mayRunAhead;

        /** Whether the write in flight runs its request, or collects its reply. */
        private boolean isAttempting;

        private @Nullable Future<?> lateTimer;

        /** Whether it was called since its last attempt began, or its last write was refused. */
        private boolean isCalled;

        /** Completes once no write of this ticket is in flight. */
        private CompletableFuture<Boolean> settled = CompletableFuture.completedFuture(true);

        private Ticket(Waiter waiter, long number) {
            this.waiter = waiter;
            this.number = number;
        }

        /** Whether a push may have run its request, and abandoning it would not undo that. */
        boolean mayHaveLastingEffect() {
            return mayBeStored && mayRunAhead && !waiter.request.isPlainPop();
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
        return waiter.ticket == null ? CompletableFuture.completedFuture(true) : waiter.ticket.settled;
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
        if (waiter.caller.mayBeServedAhead()) {
            ticket.mayRunAhead = true;
        } else {
            words.add(0, TicketCommands.ONLY_CALL);
        }
        ticket.isAttempting = true;
        write(
                ticket,
                waiter.hasWaited ? "resume" : "block",
                words,
                reply -> onAttempted(ticket, reply),
                refusal -> onRefused(ticket, refusal),
                () -> waiters.disconnect(waiter),
                () -> call(ticket));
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
        } else if (!ticket.mayBeStored) {
            waitWithout(ticket);
        } else if (refusal.isOutage()) {
            callLater(ticket);
        } else {
            withdraw(ticket, () -> waitWithout(ticket), () -> callLater(ticket));
        }
    }

    private void waitWithout(Ticket ticket) {
        leave(ticket);
        ticket.waiter.ticket = null;
        waiters.waitWithoutTicket(ticket.waiter, false);
    }

    private void callLater(Ticket ticket) {
        if (!ticket.hasLeft) {
            ticket.isCalled = true;
            ticket.waiter.enter(Waiter.State.IDLE);
            limitLateness(ticket);
        }
    }

    /** Runs the waiter's {@link Waiter#ending}, unless it has been served. */
    void withdraw(Ticket ticket) {
        limitLateness(ticket);
        withdraw(ticket, Objects.requireNonNull(ticket.waiter.ending), () -> call(ticket));
    }

    private void withdraw(Ticket ticket, Runnable ifUnserved, Runnable ifServed) {
        Runnable proceed = () -> {
            if (!ticket.hasLeft) {
                (ticket.mayBeStored ? ifServed : ifUnserved).run();
            }
        };
        ticket.waiter.enter(Waiter.State.TRYING);
        write(
                ticket,
                "withdraw",
                List.of(),
                reply -> {
                    ticket.mayBeStored = !Replies.isNil(reply);
                    proceed.run();
                },
                refusal -> callLater(ticket),
                () -> callLater(ticket),
                proceed);
    }

    private void limitLateness(Ticket ticket) {
        if (ticket.waiter.ending != null && ticket.lateTimer == null) {
            onLate(ticket, 0);
        }
    }

    /** The seconds are counted one by one, so that a pause of this node counts as one. */
    private void onLate(Ticket ticket, int seconds) {
        Waiter waiter = ticket.waiter;
        int secondsMax = ticket.mayHaveLastingEffect() ? LATE_SECONDS_TO_CLOSE : LATE_SECONDS_MAX;
        if (ticket.isAttempting || seconds < (waiter.isDismissed ? 1 : secondsMax)) {
            ticket.lateTimer = loop.schedule(() -> onLate(ticket, seconds + 1), 1, TimeUnit.SECONDS);
        } else {
            waiters.endUnsettled(waiter, Objects.requireNonNull(waiter.ending));
        }
    }

    void leave(Ticket ticket) {
        if (ticket.lateTimer != null) {
            ticket.lateTimer.cancel(false);
        }
        ticket.hasLeft = true;
        byNumber.remove(ticket.number);
        abandonIfDue(ticket);
    }

    private void abandonIfDue(Ticket ticket) {
        if (ticket.hasLeft && ticket.mayBeStored && !ticket.isWriting) {
            Runnable retryLater = () -> {
                ticket.mayBeStored = false;
                leftOver.add(ticket);
            };
            write(
                    ticket,
                    "abandon",
                    List.of(),
                    reply -> ticket.mayBeStored = false,
                    refusal -> retryLater.run(),
                    retryLater,
                    () -> {});
        }
    }

    boolean hasLeftOvers() {
        return !leftOver.isEmpty();
    }

    void retryRefused() {
        byNumber.values().stream().filter(ticket -> ticket.isCalled).toList().forEach(this::call);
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
            Runnable onUnknownOutcome,
            Runnable onGone) {
        List<Bytes> arguments = new ArrayList<>(List.of(Text.bytes(ticket.number)));
        arguments.addAll(request);
        ticket.isWriting = true;
        if (ticket.settled.isDone()) {
            ticket.settled = new CompletableFuture<>();
        }
        Enrolment.Write write = new Enrolment.Write(
                ticket.waiter.database,
                ticket.waiter.resp3,
                verb,
                arguments,
                reply -> endWrite(ticket, () -> onReply.accept(reply)),
                refusal -> endWrite(ticket, () -> onRefusal.accept(refusal)),
                () -> {
                    ticket.mayBeStored = true;
                    endWrite(ticket, onUnknownOutcome);
                });
        if (ticket.mayBeStored) {
            send(ticket, write, ticket.enrolment, onGone);
        } else {
            enrolment.withId(id -> send(ticket, write, id, onGone), write.onRefusal());
        }
    }

    /** Runs {@code onGone} if that enrolment was dropped, and the ticket has had no effect. */
    private void send(Ticket ticket, Enrolment.Write write, long under, Runnable onGone) {
        ticket.enrolment = under;
        enrolment.send(write, under, hasLostReply -> {
            boolean isInDoubt = hasLostReply && !ticket.hasLeft && ticket.mayHaveLastingEffect();
            ticket.mayBeStored = false;
            endWrite(ticket, isInDoubt ? () -> waiters.disconnect(ticket.waiter) : onGone);
        });
    }

    private void endWrite(Ticket ticket, Runnable outcome) {
        ticket.isWriting = false;
        ticket.isAttempting = false;
        outcome.run();
        abandonIfDue(ticket);
        if (!ticket.isWriting) {
            ticket.settled.complete(true);
        }
    }
}
