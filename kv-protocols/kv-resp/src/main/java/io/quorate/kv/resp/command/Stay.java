package io.quorate.kv.resp.command;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The time that a connection spends in one namespace. It ends when the connection closes, or sends a login for another
 * namespace. That login is then the first request there.
 *
 * <p>Invariant: a connection that has changed its namespace is never anonymous. So after a refused login or a RESET,
 * its requests run in neither namespace.
 */
public final class Stay {

    private final Client client;
    private final Arrival arrival;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final ChannelFutureListener onClose = closed -> ended.complete(true);
    private boolean hasSeenLogin;

    Stay(Client client, Arrival arrival) {
        this.client = client;
        this.arrival = arrival;
    }

    /** Restores what the client has set before it arrived. */
    void begin() {
        client.useResp3(arrival.resp3());
        client.select(arrival.database());
        client.dispatcher().setReplies(arrival.replies());
        client.labels().putAll(arrival.labels());
        client.channel().closeFuture().addListener(onClose);
    }

    /** Completes on the connection's event loop. */
    public CompletableFuture<?> whenEnded() {
        return ended;
    }

    boolean needsLogin() {
        return arrival.reason() == Arrival.Reason.LOGIN || arrival.reason() == Arrival.Reason.UNKNOWN_LOGIN;
    }

    /** The job of a login that is not for this namespace; empty if it is. */
    Optional<Job> divert(Request login, String user, Bytes password) {
        boolean hasBroughtClient = needsLogin() && !hasSeenLogin;
        hasSeenLogin = true;
        if (hasBroughtClient && arrival.reason() == Arrival.Reason.UNKNOWN_LOGIN) {
            return Optional.of(refuse(user, password));
        } else if (hasBroughtClient || arrival.reason() == Arrival.Reason.OWN_PORT) {
            return Optional.empty();
        }
        String namespace = client.server().transfers().namespaceOfLogin(user, password);
        return namespace.equals(arrival.namespace())
                ? Optional.empty()
                : Optional.of(new Departure(namespace, login).job);
    }

    /** The password is checked all the same, so that the refusal is as slow as others, and is audited. */
    private Job refuse(String user, Bytes password) {
        return AsyncReply.of(
                client,
                () -> ConnectionCommands.check(client, user, password),
                token -> Reply.of(Authorization.wrongPassword()));
    }

    /** A login for another namespace, which waits for the replies to the earlier requests. */
    private final class Departure {

        private final String namespace;
        private final Request login;
        private final Job job = Job.deferred(this::begin).brief();

        Departure(String namespace, Request login) {
            this.namespace = namespace;
            this.login = login;
        }

        private void begin() {
            if (client.isListening()
                    || client.trackingOptions().isPresent()
                    || client.transaction().isWatching()) {
                client.quit();
                job.answer(
                        Reply.of(
                                new RespError(
                                        "ERR cannot log in to another namespace while subscribed, watching, tracking or monitoring; use a new connection")));
                client.execute(client.link()::advance);
            } else {
                client.link().leave(this::finish);
            }
        }

        private void finish(UnreadInput input) {
            client.channel().closeFuture().removeListener(onClose);
            ended.complete(true);
            Reply encoded = new Reply(false).array(login.size());
            login.parts().forEach(encoded::bulk);
            client.server()
                    .transfers()
                    .transfer(
                            client.channel(),
                            new Arrival(
                                    namespace,
                                    Arrival.Reason.LOGIN,
                                    client.isResp3(),
                                    client.database(),
                                    client.dispatcher().repliesOfLastRequest(),
                                    client.labels()),
                            input.after(Unpooled.wrappedBuffer(encoded.bytes().toByteArray())));
        }
    }
}
