package io.quorate.kv.resp.command;

import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.Optional;

/** A command that this node answers by itself, without the program. */
record LocalCommand(String name, int arity, Optional<Role> role, Handler handler) implements ClientCommand.Queueable {

    interface Handler {
        void run(Client client, Request request, Reply reply);
    }

    static LocalCommand local(String name, int arity, Handler handler) {
        return new LocalCommand(name, arity, KNOWN, handler);
    }

    static LocalCommand admin(String name, int arity, Handler handler) {
        return new LocalCommand(name, arity, ADMIN, handler);
    }

    @Override
    public Plan plan(Client client, Request request) {
        return Plan.local(() -> run(client, request));
    }

    private Bytes run(Client client, Request request) {
        Reply reply = client.newReply();
        try {
            handler.run(client, request, reply);
            return reply.bytes();
        } catch (RespError e) {
            return Reply.of(e);
        }
    }
}
