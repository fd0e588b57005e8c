package io.quorate.kv.resp.program.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Optional;

/**
 * The commands with which a front end keeps the {@link Ticket}s of its blocked clients. Each begins with {@code CLIENT
 * verb enrolment number}.
 */
public final class TicketCommands {

    /** Before a blocking request, says that no push may run it: its front end checks rights first. */
    public static final Bytes ONLY_CALL = Text.bytes("onlycall");

    private TicketCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                DataCommand.write("client|block", -5, TicketCommands::block),
                DataCommand.write("client|resume", -5, TicketCommands::block),
                DataCommand.write("client|withdraw", 4, TicketCommands::withdraw),
                DataCommand.write("client|abandon", 4, TicketCommands::abandon));
    }

    /**
     * BLOCK and RESUME answer the blocking request that follows the number, from its parcel or by running it. If that
     * finds nothing, they answer nil, and the ticket is in its lines. RESUME is for a client that has waited already,
     * and so is not disturbed by a key of another type.
     */
    private static void block(Database db, Request request, Reply reply) {
        Handover handover = new Handover(db.all());
        Bytes id = handover.idOf(request);
        Optional<Ticket> stored = handover.find(id);
        Ticket ticket = stored.orElseGet(() -> newTicket(id, db, request, reply.isResp3()));
        Optional<Bytes> answer = Optional.ofNullable(ticket.parcel())
                .map(Parcel::reply)
                .or(() -> request.word(1).equals("block") ? run(db, ticket) : retry(handover, ticket));
        if (answer.isPresent()) {
            stored.ifPresent(handover::remove);
        } else if (stored.isEmpty()) {
            handover.add(ticket);
        }
        answer.ifPresentOrElse(reply::raw, reply::nil);
    }

    private static Ticket newTicket(Bytes id, Database db, Request request, boolean resp3) {
        boolean isOnlyCalled =
                db.all().has(Fix.RIGHTS) && request.size() > 5 && request.get(4).equals(ONLY_CALL);
        Request inner = new Request(request.from(isOnlyCalled ? 5 : 4));
        return new Ticket(id, db.index(), resp3, blockingRequest(db, inner), isOnlyCalled, null);
    }

    private static BlockingRequest blockingRequest(Database db, Request inner) {
        return Optional.of(inner)
                .filter(named -> BlockingRequest.COMMANDS.contains(
                        db.all().commands().of(named).name()))
                .flatMap(BlockingRequest::of)
                .filter(parsed -> parsed.competition().isPresent())
                .orElseThrow(RespError::syntax);
    }

    private static Optional<Bytes> run(Database db, Ticket ticket) {
        return Optional.of(db.all()
                        .execute(ticket.database(), ticket.request().request(), ticket.resp3())
                        .bytes())
                .filter(reply -> !Replies.isNil(reply));
    }

    private static Optional<Bytes> retry(Handover handover, Ticket ticket) {
        for (Bytes key : ticket.keys()) {
            Optional<Bytes> reply = handover.retry(ticket, key);
            if (reply.isPresent()) {
                return reply;
            }
        }
        return Optional.empty();
    }

    /** WITHDRAW deletes a ticket and answers nil, unless it has a parcel. */
    private static void withdraw(Database db, Request request, Reply reply) {
        Handover handover = new Handover(db.all());
        Optional<Ticket> stored = handover.find(handover.idOf(request));
        if (stored.map(Ticket::parcel).isPresent()) {
            reply.ok();
        } else {
            stored.ifPresent(handover::remove);
            reply.nil();
        }
    }

    /** ABANDON deletes a ticket, and puts back what it has popped. */
    private static void abandon(Database db, Request request, Reply reply) {
        Handover handover = new Handover(db.all());
        handover.find(handover.idOf(request)).ifPresent(handover::abandon);
        reply.nil();
    }
}
