package io.quorate.kv.resp.command;

import io.quorate.admin.wire.Role;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.blocking.BlockingRequest;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.wire.Request;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A blocking command, such as BLPOP. Inside a transaction, it does not block. */
record BlockingCommand(ClientCommand.Replicated data) implements ClientCommand.Queueable {

    @Override
    public String name() {
        return data.name();
    }

    @Override
    public int arity() {
        return data.arity();
    }

    @Override
    public Optional<Role> role() {
        return data.role();
    }

    @Override
    public Access access() {
        return data.access();
    }

    @Override
    public List<String> flags() {
        return Stream.concat(data.flags().stream(), Stream.of("blocking")).toList();
    }

    @Override
    public Plan plan(Client client, Request request) {
        return data.plan(client, request);
    }

    @Override
    public Job start(Client client, Request request) {
        return BlockingRequest.of(request)
                .map(blocking -> new BlockedCall(client, this, blocking).job())
                .orElseGet(() -> data.start(client, request));
    }
}
