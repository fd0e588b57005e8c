package io.quorate.kv.resp.program.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.data.Loans;
import io.quorate.kv.resp.program.roster.Roster;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Serves blocked clients at the end of the command or transaction that has filled their keys.
 *
 * <p>Invariant: a {@link Parcel} is either collected or abandoned, once. And if a key has something for the first
 * ticket of a line, that ticket has been called.
 */
public final class Handover {

    private static final int DECODED_MAX = 64;

    /** What serving a ticket changes for each of its further keys. */
    private static final int LINK_BYTES = 512;

    private final Databases databases;
    private final Roster roster;
    private final StoredLines lines;
    private final Allowance allowance = new Allowance();

    /** The tickets that were read last. One with many keys is looked up for each of them. */
    private final Map<Bytes, Ticket> decoded = new HashMap<>();

    Handover(Databases databases) {
        this.databases = databases;
        this.roster = new Roster(databases.context());
        this.lines = new StoredLines(roster.rows());
    }

    /** Serves the lines of the keys that were signalled, and of those that this fills in turn. */
    public static void serveSignalled(Databases databases) {
        if (!databases.signals().isEmpty() && databases.has(Fix.HANDOVER)) {
            Handover handover = new Handover(databases);
            handover.forEachSignalled(handover::serveLine);
        }
    }

    /** Only calls the first tickets of the signalled keys, for a run that may not write. */
    public static void callSignalled(Databases databases) {
        if (databases.has(Fix.HANDOVER)) {
            Handover handover = new Handover(databases);
            handover.forEachSignalled((first, key) -> handover.find(first).ifPresent(handover::call));
        }
    }

    /** Runs a step of {@link Roster#sweep}, which holds the parcels, and later abandons them. */
    public static void sweep(Databases databases) {
        Handover handover = new Handover(databases);
        handover.roster.sweep(handover.isLasting() ? Optional.of(handover::hasParcel) : Optional.empty(), row -> {
            if (Ticket.isId(row)) {
                handover.find(row).ifPresent(handover::onSwept);
            }
        });
        serveSignalled(databases);
    }

    private void onSwept(Ticket ticket) {
        if (isLasting() && ticket.parcel() != null && !ticket.request().isPlainPop()) {
            roster.markLostReply(ticket.enrolment());
        }
        abandon(ticket);
    }

    private boolean isLasting() {
        return databases.has(Fix.LASTING_HANDOVER);
    }

    private boolean hasParcel(Bytes row) {
        return Ticket.isId(row) && find(row).map(Ticket::parcel).isPresent();
    }

    /** The id of the ticket that a command names. Throws if its enrolment was dropped, unless that holds its parcel. */
    Bytes idOf(Request command) {
        long enrolment = command.integer(2);
        if (isLasting() && !roster.isLive(enrolment)) {
            Bytes id = Ticket.idOf(enrolment, command.integer(3));
            if (hasParcel(id)) {
                return id;
            }
            if (roster.hasLostReply(enrolment)) {
                throw new RespError(Roster.LOST_REPLY);
            }
        }
        return Ticket.idOf(roster.require(command), command.integer(3));
    }

    /** Visits the first ticket of each line, with its key. */
    private void forEachSignalled(BiConsumer<Bytes, Bytes> visitor) {
        boolean mayHaveLines = !roster.live().isEmpty();
        while (!databases.signals().isEmpty()) {
            Event signal = databases.signals().take();
            if (mayHaveLines && signal instanceof Event.Ready ready) {
                lines.heads(ready.database(), ready.key()).forEach(first -> visitor.accept(first, ready.key()));
            } else if (mayHaveLines && signal instanceof Event.Replaced replaced) {
                lines.keys(replaced.database())
                        .forEach(key -> databases.signals().recheck(replaced.database(), key));
            }
        }
    }

    private void serveLine(Bytes first, Bytes key) {
        Optional<Bytes> next = Optional.of(first);
        while (next.isPresent()) {
            Ticket ticket = find(next.get()).orElseThrow();
            next = lines.behind(ticket.id(), key);
            boolean isLive = roster.isLive(ticket.enrolment());
            // The sweep of a dropped ticket signals its keys, so its line may stop here.
            if (isLive ? !serve(ticket, key) : !allowance.take(0)) {
                return;
            }
        }
    }

    /**
     * Returns whether the ticket was served. One that may not run ahead is only called; its line goes on once its front
     * end has run the request.
     */
    private boolean serve(Ticket ticket, Bytes key) {
        BlockingRequest request = ticket.request();
        Database db = databases.get(ticket.database());
        if (!hasNews(ticket, key)) {
            return false;
        }
        long links = request.keys().size() - 1L;
        if (ticket.isOnlyCalled()
                || !allowance.isLeft()
                || !allowance.take(request.request().bytes() + LINK_BYTES * links)
                || !request.mayRunAhead(db, key, allowance)) {
            call(ticket);
            return false;
        }
        Bytes before = isLasting() && request.isPlainPop() ? new Loans(db, key).open() : request.position(db, key);
        Optional<Bytes> reply = retry(ticket, key);
        if (reply.isPresent()) {
            lines.remove(ticket);
            Bytes after = request.position(db, key);
            store(ticket.with(new Parcel(reply.get(), key, before, after, databases.resets(db.index()))));
            call(ticket);
            recheckKeys(ticket);
        }
        return reply.isPresent();
    }

    private boolean hasNews(Ticket ticket, Bytes key) {
        Bytes probed = databases
                .execute(ticket.database(), ticket.request().probe(key), false)
                .bytes();
        return (Replies.isError(probed) ? ticket.request().amountAfterError() : Replies.integer(probed)) > 0;
    }

    /** Runs a request on one of its keys, and returns the reply; empty if it has to wait on. */
    Optional<Bytes> retry(Ticket ticket, Bytes key) {
        List<Bytes> replies = new ArrayList<>();
        for (Request step : ticket.request().retry(key)) {
            replies.add(
                    databases.execute(ticket.database(), step, ticket.resp3()).bytes());
        }
        return Replies.isNil(replies.get(0))
                ? Optional.empty()
                : ticket.request().answerToRetry(replies);
    }

    private void call(Ticket ticket) {
        databases.context().emit(ticket.call().encode());
    }

    Optional<Ticket> find(Bytes id) {
        if (decoded.size() > DECODED_MAX) {
            decoded.clear();
        }
        return Optional.ofNullable(decoded.computeIfAbsent(
                id,
                absent ->
                        roster.rows().get(id).map(row -> Ticket.decode(id, row)).orElse(null)));
    }

    void add(Ticket ticket) {
        store(ticket);
        lines.append(ticket);
    }

    private void store(Ticket ticket) {
        Bytes row = ticket.encode();
        databases.budget().changed(row.size());
        roster.rows().put(ticket.id(), row);
        decoded.remove(ticket.id());
    }

    /** Deletes a ticket with its parcel, and returns whether it had one that may be taken back. */
    boolean remove(Ticket ticket) {
        roster.rows().delete(ticket.id());
        decoded.remove(ticket.id());
        Parcel parcel = ticket.parcel();
        if (parcel == null) {
            lines.remove(ticket);
            recheckKeys(ticket);
            return false;
        }
        if (!ticket.request().isPlainPop()) {
            return !isLasting();
        }
        return parcel.before().isEmpty()
                || new Loans(databases.get(ticket.database()), parcel.key()).close(parcel.before());
    }

    /** A ticket that leaves its lines may have been called, and may have held up others. */
    private void recheckKeys(Ticket ticket) {
        ticket.keys().forEach(key -> databases.signals().recheck(ticket.database(), key));
    }

    /**
     * Deletes the ticket of a client that is gone, and takes back what would be lost with its parcel, unless a deletion
     * or a flush has followed.
     */
    void abandon(Ticket ticket) {
        Parcel parcel = ticket.parcel();
        if (remove(ticket)
                && parcel != null
                && !Replies.isError(parcel.reply())
                && parcel.resets() == databases.resets(ticket.database())) {
            ticket.request().takeBack(databases.get(ticket.database()), parcel);
        }
    }
}
