package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.LocalCommand.admin;
import static io.quorate.kv.resp.command.LocalCommand.local;

import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** CLIENT: names, lists and closes the connections of this node. */
final class ClientListCommands {

    private static final int LABEL_LETTERS_MAX = 1_024;

    private ClientListCommands() {}

    static List<ClientCommand> all() {
        return List.of(
                local("client|id", 2, (client, request, reply) -> reply.integer(client.id())),
                local("client|info", 2, (client, request, reply) -> reply.verbatim(client.describe())),
                local("client|getname", 2, ClientListCommands::name),
                local("client|setname", 3, ClientListCommands::setName),
                local("client|setinfo", 4, ClientListCommands::setInfo),
                local("client|list", -2, ClientListCommands::list),
                admin("client|kill", -3, ClientListCommands::kill),
                admin("client|unblock", -3, ClientListCommands::unblock),
                new ClientCommand.Control("client|reply", 3, ClientCommand.KNOWN, ClientListCommands::setReplies),
                admin("client|no-evict", 3, ClientListCommands::noEvict));
    }

    static String label(String text) {
        if (text.length() > LABEL_LETTERS_MAX) {
            throw new RespError("ERR Client names have at most " + LABEL_LETTERS_MAX + " characters.");
        }
        if (text.chars().anyMatch(letter -> letter < '!' || letter > '~')) {
            throw new RespError("ERR Client names cannot contain spaces, newlines or special characters.");
        }
        return text;
    }

    private static void name(Client client, Request request, Reply reply) {
        String name = client.labels().getOrDefault("name", "");
        reply.bulk(name.isEmpty() ? null : Text.bytes(name));
    }

    private static void setName(Client client, Request request, Reply reply) {
        client.labels().put("name", label(request.text(2)));
        reply.ok();
    }

    private static void setInfo(Client client, Request request, Reply reply) {
        if (!Set.of("lib-name", "lib-ver").contains(request.word(2))) {
            throw new RespError("ERR Unrecognized option '" + request.excerpt(2) + "'");
        }
        client.labels().put(request.word(2), label(request.text(3)));
        reply.ok();
    }

    private static void noEvict(Client client, Request request, Reply reply) {
        client.allowEviction(choice(request.word(2), "off", "on"));
        reply.ok();
    }

    private static Job setReplies(Client client, Request request) {
        client.transaction().requireClosed();
        client.dispatcher()
                .setReplies(
                        switch (request.word(2)) {
                            case "on" -> ReplyMode.ON;
                            case "off" -> ReplyMode.OFF;
                            case "skip" -> ReplyMode.SKIP_NEXT;
                            default -> throw RespError.syntax();
                        });
        return Job.answered(Reply.OK);
    }

    private static void unblock(Client client, Request request, Reply reply) {
        String reason = request.size() > 3 ? request.word(3) : "timeout";
        if (request.size() > 4 || !Set.of("timeout", "error").contains(reason)) {
            throw new RespError("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
        }
        Optional<Client> target = client.server().client(request.integer(2));
        Optional<BlockedCall> call = target.flatMap(Client::blockedCall);
        call.ifPresent(blocked -> blocked.interrupt(
                reason.equals("error")
                        ? Reply.of(new RespError("UNBLOCKED client unblocked via CLIENT UNBLOCK"))
                        : target.orElseThrow().newReply().nilArray().bytes()));
        call.ifPresent(blocked -> client.audit()
                .onAdministration("client|unblock", describe(target.stream().toList())));
        reply.flag(call.isPresent());
    }

    /**
     * CLIENT LIST. A client without the role {@code admin} sees only its own line and those of its stored user, which
     * the workers of job queues need.
     */
    private static void list(Client client, Request request, Reply reply) {
        List<Client> listed = new ArrayList<>(client.server().clients());
        listed.removeIf(each -> !client.privileges().isAdmin() && !isOfSameUser(client, each));
        if (request.size() > 3 && request.word(2).equals("id")) {
            Set<Long> ids = request.from(3).stream().map(Text::requireInteger).collect(Collectors.toSet());
            listed.removeIf(each -> !ids.contains(each.id()));
        } else if (request.size() == 4 && request.word(2).equals("type")) {
            listed.removeIf(filter(request, 2).negate());
        } else if (request.size() > 2) {
            throw RespError.syntax();
        }
        reply.verbatim(listed.stream().map(Client::describe).collect(Collectors.joining()));
    }

    /** Whether two connections are one, or belong to one stored user. Thread-safe. */
    static boolean isOfSameUser(Client one, Client other) {
        Rights own = one.identity().current().rights();
        Rights theirs = other.identity().current().rights();
        return one.equals(other)
                || (own.isStored() && theirs.isStored() && own.user().equals(theirs.user()));
    }

    private static void kill(Client client, Request request, Reply reply) {
        List<Client> chosen = new ArrayList<>(client.server().clients());
        if (request.size() == 3) {
            chosen.removeIf(each -> !each.remoteAddress().toString().equals(request.text(2)));
            if (chosen.isEmpty()) {
                throw new RespError("ERR No such client");
            }
            reply.ok();
        } else {
            applyFilters(client, request, chosen);
            reply.integer(chosen.size());
        }
        client.audit().onAdministration("client|kill", describe(chosen));
        if (chosen.remove(client)) {
            client.quit();
        }
        chosen.forEach(other -> other.channel().close());
    }

    private static String describe(List<Client> clients) {
        return clients.size()
                + " connections"
                + (clients.isEmpty() ? "" : ", such as " + clients.get(0).remoteAddress());
    }

    private static void applyFilters(Client client, Request request, List<Client> chosen) {
        boolean skipsItself = true;
        for (int i = 2; i < request.size(); i += 2) {
            if (request.word(i).equals("skipme")) {
                skipsItself = choice(request.word(i + 1), "yes", "no");
            } else {
                chosen.removeIf(filter(request, i).negate());
            }
        }
        if (skipsItself) {
            chosen.remove(client);
        }
    }

    private static Predicate<Client> filter(Request request, int at) {
        String value = request.word(at + 1);
        return switch (request.word(at)) {
            case "id" -> each -> each.id() == request.integer(at + 1);
            case "addr" -> each -> each.remoteAddress().toString().equals(value);
            case "user" ->
                each -> each.identity()
                        .current()
                        .rights()
                        .user()
                        .equals(request.get(at + 1).toUtf8());
            case "laddr" -> each -> each.localAddress().toString().equals(value);
            case "type" -> {
                if (!Set.of("normal", "master", "replica", "slave", "pubsub").contains(value)) {
                    throw new RespError("ERR Unknown client type '" + request.excerpt(at + 1) + "'");
                }
                yield each -> value.equals(each.isSubscribed() ? "pubsub" : "normal");
            }
            default -> throw RespError.syntax();
        };
    }

    private static boolean choice(String word, String yes, String no) {
        if (!word.equals(yes) && !word.equals(no)) {
            throw RespError.syntax();
        }
        return word.equals(yes);
    }
}
