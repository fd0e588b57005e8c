package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.ClientCommand.ANYBODY;
import static io.quorate.kv.resp.command.LocalCommand.local;

import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.NamespacePrefix;
import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.command.ClientCommand.Control;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.v1.ErrorDetail;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The handshake, and the other commands about a connection itself. */
final class ConnectionCommands {

    private ConnectionCommands() {}

    static List<ClientCommand> all() {
        return List.of(
                new Control("auth", -2, ANYBODY, ConnectionCommands::auth),
                new Control("hello", -1, ANYBODY, ConnectionCommands::hello),
                new Control("quit", -1, ANYBODY, (client, request) -> quit(client)),
                new Control("reset", 1, ANYBODY, (client, request) -> reset(client)),
                new PingCommand(),
                local("echo", 2, (client, request, reply) -> reply.bulk(request.get(1))),
                local("select", 2, ConnectionCommands::select),
                local("time", 1, ConnectionCommands::time));
    }

    /** Handles AUTH. The password may be a token, which identifies its user under any name. */
    private static Job auth(Client client, Request request) {
        client.transaction().requireClosed();
        if (request.size() > 3) {
            throw RespError.syntax();
        }
        String user = request.size() == 2
                ? AccessControl.DEFAULT_USER
                : request.get(1).toUtf8();
        Bytes password = request.get(request.size() - 1);
        Optional<Job> diverted = client.stay().divert(request, user, password);
        if (diverted.isPresent()) {
            return diverted.get();
        }
        if (request.size() == 2
                && !client.stay().needsLogin()
                && !namesNamespace(user, password)
                && client.server().access().admitsAnonymous()
                && client.server().access().isCurrent()
                && !client.identity().isStoredToken(password)) {
            throw new RespError("ERR AUTH <password> called without any password configured for the default"
                    + " user. Are you sure your configuration is correct?");
        }
        return logIn(client, user, password, () -> Reply.OK);
    }

    private static boolean namesNamespace(String user, Bytes password) {
        boolean isAlone = user.equals(AccessControl.DEFAULT_USER);
        return NamespacePrefix.of(isAlone ? password.toUtf8() : user).isPresent();
    }

    /**
     * A refused login leaves the client who it was. But a client that asked for a namespace does not stay anonymous, or
     * the requests behind its login would run in another one.
     */
    private static Job logIn(Client client, String user, Bytes password, Supplier<Bytes> reply) {
        return AsyncReply.of(client, () -> check(client, user, password), token -> {
            client.identity().use(token);
            return reply.get();
        });
    }

    /** Checks a password, and returns the user's token. */
    static CompletionStage<KvToken> check(Client client, String user, Bytes password) {
        return client.identity()
                .logIn(client.requester(Privileges.NONE), user, password)
                .exceptionallyAsync(
                        failure -> {
                            if (namesNamespace(user, password)) {
                                client.identity().requireLogin();
                            }
                            throw refuse(client, KvFailure.of(failure).detail());
                        },
                        client::execute);
    }

    /**
     * A login that could not be checked gets the error that clients retry while they connect. Its connection ends, so
     * that the requests behind it do not run as another user.
     */
    private static RespError refuse(Client client, ErrorDetail why) {
        if (why.getCode().equals(KvErrorCode.UNAUTHENTICATED)) {
            return Authorization.wrongPassword();
        }
        client.quit();
        return new RespError("LOADING " + why.getMessage());
    }

    private static Job hello(Client client, Request request) {
        client.transaction().requireClosed();
        boolean resp3 = request.size() == 1 ? client.isResp3() : asksForResp3(request);
        int credentials = 0;
        Optional<String> name = Optional.empty();
        for (int i = 2; i < request.size(); i++) {
            if (request.word(i).equals("auth") && i + 2 < request.size()) {
                credentials = i + 1;
                i += 2;
            } else if (request.word(i).equals("setname") && i + 1 < request.size()) {
                name = Optional.of(ClientListCommands.label(request.text(++i)));
            } else {
                // After AUTH, a stray word may be a part of the password.
                throw new RespError(
                        "ERR Syntax error in HELLO option '" + (credentials > 0 ? "..." : request.excerpt(i)) + "'");
            }
        }
        Optional<String> given = name;
        Supplier<Bytes> greet = () -> {
            given.ifPresent(label -> client.labels().put("name", label));
            client.useResp3(resp3);
            return greeting(client);
        };
        if (credentials > 0) {
            String user = request.get(credentials).toUtf8();
            Bytes password = request.get(credentials + 1);
            return client.stay().divert(request, user, password).orElseGet(() -> logIn(client, user, password, greet));
        }
        if (!client.isAuthenticated()) {
            throw Authorization.noAuth();
        }
        return Job.answered(greet.get());
    }

    private static boolean asksForResp3(Request request) {
        long version = request.integer(
                1, Long.MIN_VALUE, Long.MAX_VALUE, "ERR Protocol version is not an integer or out of range");
        if (version != 2 && version != 3) {
            throw new RespError("NOPROTO unsupported protocol version");
        }
        return version == 3;
    }

    private static Bytes greeting(Client client) {
        Reply reply = client.newReply().map(7);
        reply.bulk("server").bulk("redis");
        reply.bulk("version").bulk(Server.HELLO_VERSION);
        reply.bulk("proto").integer(client.isResp3() ? 3 : 2);
        reply.bulk("id").integer(client.id());
        reply.bulk("mode")
                .bulk(client.server().mode().word(client.server().node().status()));
        boolean isMaster = client.server().node().servingState() == ServingState.SERVING;
        reply.bulk("role").bulk(isMaster ? "master" : "replica");
        return reply.bulk("modules").array(0).bytes();
    }

    private static Job quit(Client client) {
        client.quit();
        return Job.answered(Reply.OK);
    }

    private static Job reset(Client client) {
        client.reset();
        return Job.answered(client.newReply().simple("RESET").bytes());
    }

    private static void select(Client client, Request request, Reply reply) {
        client.select(Databases.index(request.integer(1, Integer.MIN_VALUE, Integer.MAX_VALUE)));
        reply.ok();
    }

    private static void time(Client client, Request request, Reply reply) {
        Instant now = Instant.now();
        reply.strings(List.of(Long.toString(now.getEpochSecond()), Integer.toString(now.getNano() / 1_000)));
    }
}
