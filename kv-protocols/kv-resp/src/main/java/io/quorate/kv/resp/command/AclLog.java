package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.AclCommands.wire;

import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** ACL LOG, from the refusals that this node's audit log keeps of all protocols. */
final class AclLog {

    private static final int COUNT_DEFAULT = 10;

    /** The fields of CLIENT LIST that are not kept, but that client libraries fail without. */
    private static final String PADDING =
            " age=0 idle=0 db=0 sub=0 psub=0 ssub=0 multi=-1 qbuf=0 qbuf-free=0 argv-mem=0 obl=0 oll=0 omem=0 tot-mem=0";

    private AclLog() {}

    static void run(Client client, Request request, Reply reply) {
        AuditLog log = client.server().access().audit();
        if (request.size() > 3) {
            throw RespError.arity("acl|log");
        } else if (request.size() == 3 && request.word(2).equals("reset")) {
            log.clearRefusals();
            client.audit().onAdministration("acl|log", "reset");
            reply.ok();
            return;
        }
        long count = request.size() == 2 ? COUNT_DEFAULT : Math.max(0, request.integer(2));
        List<Refusal> newest = log.refusals().stream().limit(count).toList();
        reply.array(newest.size());
        newest.forEach(refusal -> write(refusal, reply));
    }

    private static void write(Refusal refusal, Reply reply) {
        boolean isLogin = refusal.reason() == Refusal.Reason.LOGIN;
        Requester who = refusal.who();
        reply.map(10).bulk("count").integer(refusal.count());
        reply.bulk("reason").bulk(isLogin ? "auth" : refusal.reason().name().toLowerCase(Locale.ROOT));
        reply.bulk("context").bulk(refusal.action().endsWith(ClientAudit.IN_SCRIPT) ? "lua" : "toplevel");
        reply.bulk("object").bulk(isLogin ? "AUTH" : wire(refusal.object()));
        reply.bulk("username").bulk(wire(who.user()));
        reply.bulk("age-seconds").real(Math.max(0, Instant.now().toEpochMilli() - refusal.lastMillis()) / 1e3);
        reply.bulk("client-info")
                .bulk("id=0 addr="
                        + who.address()
                        + " name="
                        + wire(who.client()).replace(' ', '_')
                        + PADDING
                        + " user="
                        + wire(who.user())
                        + " protocol="
                        + who.protocol());
        reply.bulk("entry-id").integer(refusal.id());
        reply.bulk("timestamp-created").integer(refusal.firstMillis());
        reply.bulk("timestamp-last-updated").integer(refusal.lastMillis());
    }
}
