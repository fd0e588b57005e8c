package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.LocalCommand.admin;
import static io.quorate.kv.resp.command.LocalCommand.local;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.meter.SlowLog;
import io.quorate.kv.protocol.meter.SlowRequest;
import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** SLOWLOG, from the slow requests that the node's meter keeps. */
final class SlowLogCommands {

    private static final int COUNT_DEFAULT = 10;

    private SlowLogCommands() {}

    static List<ClientCommand> all() {
        return List.of(
                local("slowlog|get", -2, SlowLogCommands::get),
                local(
                        "slowlog|len",
                        2,
                        (client, request, reply) ->
                                reply.integer(log(client).entries().size())),
                admin("slowlog|reset", 2, SlowLogCommands::reset));
    }

    private static SlowLog log(Client client) {
        return client.server().meter().slowLog();
    }

    private static void get(Client client, Request request, Reply reply) {
        if (request.size() > 3) {
            throw RespError.arity("slowlog|get");
        }
        long count = request.size() == 2
                ? COUNT_DEFAULT
                : request.integer(2, -1, Long.MAX_VALUE, "ERR count should be greater than or equal to -1");
        Privileges user = client.privileges();
        List<SlowRequest> shown = log(client).entries().stream()
                .filter(entry -> user.isAdmin() || isOwn(user, entry))
                .limit(count < 0 ? Long.MAX_VALUE : count)
                .toList();
        reply.array(shown.size());
        shown.forEach(entry -> write(entry, user.isAdmin(), reply));
    }

    private static boolean isOwn(Privileges user, SlowRequest entry) {
        return entry.requester()
                        .filter(who -> who.user().equals(user.rights().user()))
                        .isPresent()
                && (entry.key().key().isEmpty() || user.mayRead(entry.key().key()));
    }

    private static void write(SlowRequest entry, boolean showsValues, Reply reply) {
        List<Bytes> words = new ArrayList<>(showsValues ? entry.arguments() : List.of());
        if (words.isEmpty()) {
            Stream.of(entry.command().split("\\|", -1)).map(Text::bytes).forEach(words::add);
            Stream.of(entry.key().key()).filter(key -> !key.isEmpty()).forEach(words::add);
        }
        reply.array(6).integer(entry.id()).integer(entry.endMillis() / 1_000).integer(entry.nanos() / 1_000);
        reply.array(words.size());
        words.forEach(reply::bulk);
        reply.bulk(entry.requester().map(Requester::address).orElse(""));
        reply.bulk(entry.requester().map(Requester::client).orElse(""));
    }

    private static void reset(Client client, Request request, Reply reply) {
        log(client).reset();
        client.audit().onAdministration("slowlog|reset", "");
        reply.ok();
    }
}
