package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * One EXEC. Its data commands run in the program as one {@link Unit}; the commands that this node answers by itself run
 * afterwards.
 */
final class ExecRequest {

    private record Planned(Request request, Plan plan) {

        boolean isSelect() {
            return request.word(0).equals("select");
        }
    }

    private final Client client;
    private final int database;
    private final boolean resp3;
    private final List<Planned> commands;

    ExecRequest(Client client, List<Transaction.Queued> queue) {
        this.client = client;
        this.database = client.database();
        this.resp3 = client.isResp3();
        authorize(queue);
        this.commands = queue.stream().map(queued -> plan(client, queued)).toList();
    }

    /** The user's rights may have changed since the commands were queued. */
    private void authorize(List<Transaction.Queued> queue) {
        int selected = database;
        for (Transaction.Queued queued : queue) {
            Authorization.require(client, client.privileges(), queued.command(), selected, queued.request());
            if (queued.command().name().equals("select")) {
                selected = selected(queued.request(), selected);
            }
        }
    }

    private static Planned plan(Client client, Transaction.Queued queued) {
        ClientCommand.Queueable command = queued.command();

        try {
            return new Planned(queued.request(), command.plan(client, queued.request()));
        } catch (RespError e) {
            return new Planned(queued.request(), Plan.local(() -> Reply.of(e)));
        }
    }

    Job job(List<Unit.Watch> watches) {
        watches.forEach(this::authorize);
        List<Unit.Step> steps = new ArrayList<>();
        Access access = Access.READ;
        int version = 1;
        int selected = database;
        boolean hasLocalPart = false;
        for (Planned command : commands) {
            Plan plan = command.plan();
            hasLocalPart |= plan.isLocal();
            version = Math.max(version, plan.version());
            if (plan.access().isPresent()) {
                access = access.and(plan.access().get());
                steps.add(new Unit.Step(selected, command.request()));
            } else if (command.isSelect()) {
                selected = selected(command.request(), selected);
            }
        }
        Job job = client.jobOf(access, new Unit(resp3, watches, steps).needing(version), this::reply);
        job.ifLarge(replies -> reply(replies.iterator()).pieces());
        return hasLocalPart ? job.asBarrier() : job;
    }

    private void authorize(Unit.Watch watch) {
        Privileges user = client.privileges();
        if (user.permit() != null) {
            Authorization.require(
                    client,
                    user,
                    Commands.TABLE.named("watch").orElseThrow(),
                    watch.database(),
                    Request.of("watch", watch.key()));
        }
    }

    private static int selected(Request request, int before) {
        try {
            return Databases.index(request.integer(1));
        } catch (RespError reportedWhenItRuns) {
            return before;
        }
    }

    private Bytes reply(UnitResult result) {
        return (result.ran() ? reply(result.replies().stream().map(List::of).iterator()) : new Reply(resp3).nilArray())
                .bytes();
    }

    /** Builds the reply from the pieces of each step's reply. */
    private Reply reply(Iterator<List<Bytes>> replies) {
        Reply reply = new Reply(resp3).array(commands.size());
        long localBytes = 0;
        for (Planned command : commands) {
            Plan plan = command.plan();
            List<Bytes> pieces = plan.access().isPresent() ? replies.next() : List.of(Bytes.EMPTY);
            // Once the reply is too large, the commands that use the state of the connection or the
            // node fail instead of running. SELECT still runs, since the transaction's later
            // commands have already used the database that it selects.
            boolean runs = !plan.isLocal() || localBytes < ProgramContext.REPLY_BYTES_MAX || command.isSelect();
            int before = reply.size();
            if (runs) {
                plan.finishLarge(pieces).forEach(reply::raw);
            } else {
                reply.error(new RespError("ERR the reply is too large; ask for less at once"));
            }
            localBytes += plan.isLocal() ? reply.size() - before : 0;
        }
        return reply;
    }
}
