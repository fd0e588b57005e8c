package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.ClientCommand.KNOWN;
import static io.quorate.kv.resp.command.LocalCommand.local;

import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.command.ClientCommand.Control;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;

/** MULTI, EXEC and WATCH. */
final class TransactionCommands {

    private TransactionCommands() {}

    static List<ClientCommand> all() {
        return List.of(
                new Control("multi", 1, KNOWN, (client, request) -> multi(client)),
                new Control(
                        "exec",
                        1,
                        KNOWN,
                        (client, request) -> opened(client, "EXEC").execute(client)),
                new Control("discard", 1, KNOWN, (client, request) -> discard(client)),
                new Control("watch", -2, ClientCommand.READER, TransactionCommands::watch),
                local("unwatch", 1, TransactionCommands::unwatch));
    }

    private static Job multi(Client client) {
        if (client.transaction().isOpen()) {
            throw new RespError("ERR MULTI calls can not be nested");
        }
        client.transaction().open();
        return Job.answered(Reply.OK);
    }

    private static Job discard(Client client) {
        opened(client, "DISCARD").clear();
        return Job.answered(Reply.OK);
    }

    private static Transaction opened(Client client, String command) {
        if (!client.transaction().isOpen()) {
            throw new RespError("ERR " + command + " without MULTI");
        }
        return client.transaction();
    }

    /**
     * Handles WATCH. All writes of one batch have the same version, so a key's stamp cannot show whether a write came
     * before or after the WATCH. WATCH therefore takes effect at the end of its batch, and the connection's later
     * requests wait for it.
     */
    private static Job watch(Client client, Request request) {
        Transaction transaction = client.transaction();
        if (transaction.isOpen()) {
            throw new RespError("ERR WATCH inside MULTI is not allowed");
        }
        return Job.of(
                        Access.READ,
                        client.unitOf(request),
                        result -> transaction.watch(
                                client.database(),
                                request.from(1),
                                result.replies().get(0)))
                .ifRefused(transaction::watchFailed)
                .asBarrier();
    }

    private static void unwatch(Client client, Request request, Reply reply) {
        client.transaction().clear();
        reply.ok();
    }
}
