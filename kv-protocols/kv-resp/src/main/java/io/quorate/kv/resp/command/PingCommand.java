package io.quorate.kv.resp.command;

import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * PING. Load balancers use it as their health check, so only a node that takes writes answers it. Connection pools use
 * it too, so during an election it waits for the new leader, as other commands do.
 */
final class PingCommand implements ClientCommand.Queueable {

    @Override
    public String name() {
        return "ping";
    }

    @Override
    public int arity() {
        return -1;
    }

    @Override
    public Optional<Role> role() {
        return KNOWN;
    }

    @Override
    public Job start(Client client, Request request) {
        ServingState state = client.server().node().servingState();
        if (state != ServingState.ELECTING) {
            CompletableFuture<Optional<WriteObstacle>> obstacle =
                    client.server().node().writeObstacle();
            return state.isServing() && !obstacle.isDone() && !client.isSubscribed()
                    ? afterFirstCheck(client, request, obstacle)
                    : Job.answered(reply(client, request, state));
        }
        Bytes pong = reply(client, request, ServingState.SERVING);
        return Job.of(Access.READ, new Unit(client.isResp3(), List.of(), List.of()), result -> pong);
    }

    private static Job afterFirstCheck(
            Client client, Request request, CompletableFuture<Optional<WriteObstacle>> obstacle) {
        Job job = Job.deferred(() -> {}).brief();
        obstacle.thenAcceptAsync(
                found -> {
                    job.answer(found.map(PingCommand::refusal)
                            .orElseGet(() -> reply(client, request, ServingState.SERVING)));
                    client.link().advance();
                },
                client.channel().eventLoop());
        return job;
    }

    private static Bytes refusal(WriteObstacle obstacle) {
        return Reply.of(RespError.outage(Text.of(Bytes.utf8(obstacle.text()))));
    }

    @Override
    public Plan plan(Client client, Request request) {
        return Plan.local(() -> reply(client, request, client.server().node().servingState()));
    }

    private static Bytes reply(Client client, Request request, ServingState state) {
        if (request.size() > 2) {
            return Reply.of(RespError.arity("ping"));
        }
        if (!state.isServing()) {
            return Reply.of(Topology.unavailable(state));
        }
        Optional<WriteObstacle> obstacle =
                client.server().node().writeObstacle().getNow(Optional.empty());
        // A subscriber's PING only checks its connection.
        if (obstacle.isPresent() && !client.isSubscribed()) {
            return refusal(obstacle.get());
        }
        Reply reply = client.newReply();
        if (client.isRestricted()) {
            return reply.array(2)
                    .bulk("pong")
                    .bulk(request.size() == 1 ? Bytes.EMPTY : request.get(1))
                    .bytes();
        }
        return (request.size() == 1 ? reply.simple("PONG") : reply.bulk(request.get(1))).bytes();
    }
}
