package io.quorate.kv.resp.command;

import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.data.Denial;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;

/**
 * The commands of Redis's replication, as far as {@code redis-cli --rdb} uses them. Only a client that has said that it
 * wants no more than a file gets one: a replica would take it for the start of a stream of writes.
 */
final class SyncCommands {

    private static final String NO_REPLICAS =
            "ERR Quorate serves no Redis replicas, since it sends no stream of writes; for a copy, use 'redis-cli --rdb FILE' of version 6.2 or newer";

    /** What a client has said with REPLCONF. */
    record Options(boolean wantsOnlyFile, boolean knowsEndMark) {
        static final Options NONE = new Options(false, false);
    }

    private SyncCommands() {}

    static List<ClientCommand> all() {
        return List.of(
                LocalCommand.admin("replconf", -1, SyncCommands::configure),
                new ClientCommand.Control("sync", 1, ClientCommand.ADMIN, SyncCommands::sync),
                LocalCommand.admin("psync", -3, SyncCommands::refuse));
    }

    private static void configure(Client client, Request request, Reply reply) {
        boolean wantsOnlyFile = client.syncOptions().wantsOnlyFile();
        boolean knowsEndMark = client.syncOptions().knowsEndMark();
        for (int i = 1; i < request.size(); i += 2) {
            String value = request.word(i + 1);
            switch (request.word(i)) {
                case "capa" -> knowsEndMark |= value.equals("eof");
                case "rdb-only" -> wantsOnlyFile = request.integer(i + 1, 0, 1) == 1;
                case "rdb-filter-only" ->
                    throw new RespError("ERR functions are not supported, so there are none to copy");
                default -> throw new RespError(NO_REPLICAS);
            }
        }
        client.syncOptions(new Options(wantsOnlyFile, knowsEndMark));
        reply.ok();
    }

    private static void refuse(Client client, Request request, Reply reply) {
        throw new RespError(NO_REPLICAS);
    }

    private static Job sync(Client client, Request request) {
        client.transaction().requireClosed();
        if (!mayCopy(client.privileges())) {
            Denial denial = Denial.ofCommand("sync");
            client.audit().onDenial(denial, "");
            throw denial.error();
        } else if (!client.syncOptions().wantsOnlyFile()) {
            throw new RespError(NO_REPLICAS);
        } else if (!client.syncOptions().knowsEndMark()) {
            throw new RespError("ERR the size of the file is not known in advance; send 'REPLCONF capa eof' first");
        } else if (client.isListening() || client.trackingOptions().isPresent()) {
            throw new RespError("ERR SYNC needs a connection that gets no messages; open a new one");
        }
        return new RdbTransfer(client).firstJob();
    }

    static boolean mayCopy(Privileges user) {
        return user.isAdmin() && user.mayRun("sync") && user.mayReadAll();
    }
}
