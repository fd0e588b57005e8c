package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.LocalCommand.admin;
import static io.quorate.kv.resp.command.LocalCommand.local;

import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.protocol.access.UserRules;
import io.quorate.kv.resp.acl.AclRights;
import io.quorate.kv.resp.acl.AclUser;
import io.quorate.kv.resp.acl.Categories;
import io.quorate.kv.resp.acl.InvalidRule;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.data.Denial;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** ACL. Its users are the stored users of the cluster; those of a users file are not listed. */
final class AclCommands {

    /** Each takes a fraction of a second to hash. */
    private static final int PASSWORD_RULES_MAX = 16;

    private static final int RULES_MAX = 4_096;
    private static final int PASSWORD_BITS_DEFAULT = 256;
    private static final int PASSWORD_BITS_MAX = 4_096;
    private static final SecureRandom RANDOM = new SecureRandom();

    private AclCommands() {}

    static List<ClientCommand> all() {
        return List.of(
                new ClientCommand.Control("acl|setuser", -3, ClientCommand.ADMIN, AclCommands::setUser),
                new ClientCommand.Control("acl|deluser", -3, ClientCommand.ADMIN, AclCommands::deleteUsers),
                admin("acl|getuser", 3, AclCommands::getUser),
                admin("acl|list", 2, AclCommands::list),
                admin(
                        "acl|users",
                        2,
                        (client, request, reply) -> reply.strings(
                                names(client).stream().map(AclCommands::wire).toList())),
                admin("acl|dryrun", -4, AclCommands::dryRun),
                admin("acl|log", -2, AclLog::run),
                admin("acl|save", 2, (client, request, reply) -> reply.ok()),
                local(
                        "acl|whoami",
                        2,
                        (client, request, reply) ->
                                reply.bulk(wire(client.privileges().rights().user()))),
                local("acl|cat", -2, AclCommands::categories),
                local("acl|genpass", -2, AclCommands::generatePassword));
    }

    /** A text as {@link Reply} takes it, with one character for each byte of its UTF-8. */
    static String wire(String text) {
        return Text.of(Bytes.utf8(text));
    }

    private static Job setUser(Client client, Request request) {
        client.transaction().requireClosed();
        String name = request.get(2).toUtf8();
        List<Bytes> rules = request.from(3);
        if (!UserRules.isName(name)) {
            throw new RespError(
                    "ERR Usernames have 1 to " + UserRules.NAME_BYTES_MAX + " bytes of printable UTF-8, and no spaces");
        }
        long passwords = rules.stream()
                .filter(rule -> !rule.isEmpty() && "<>#!".indexOf(rule.get(0)) >= 0)
                .count();
        if (rules.size() > RULES_MAX || passwords > PASSWORD_RULES_MAX) {
            throw new RespError("ERR one ACL SETUSER takes at most "
                    + RULES_MAX
                    + " rules, "
                    + PASSWORD_RULES_MAX
                    + " of them with passwords");
        }
        boolean hasUsersFile = client.server().access().hasUsersFile();
        return change(
                client,
                "acl|setuser",
                table -> {
                    AclUser user = AclUser.find(table, name, hasUsersFile).orElseGet(() -> AclUser.create(name));
                    rules.forEach(rule -> apply(user, rule));
                    table.put(user.toStored());
                },
                () -> Reply.OK);
    }

    private static void apply(AclUser user, Bytes rule) {
        try {
            user.apply(rule);
        } catch (InvalidRule e) {
            throw new RespError(
                    "ERR Error in ACL SETUSER modifier '" + InvalidRule.shown(rule) + "': " + e.getMessage());
        }
    }

    private static Job deleteUsers(Client client, Request request) {
        client.transaction().requireClosed();
        List<String> names = request.from(2).stream().map(Bytes::toUtf8).toList();
        if (names.contains(AccessControl.DEFAULT_USER)) {
            throw new RespError("ERR The 'default' user cannot be removed");
        }
        AtomicLong deleted = new AtomicLong();
        return change(
                client,
                "acl|deluser",
                table -> deleted.set(names.stream().filter(table::removeUser).count()),
                () -> client.newReply().integer(deleted.get()).bytes());
    }

    private static Job change(Client client, String command, Consumer<UserEditor> edit, Supplier<Bytes> reply) {
        return AsyncReply.of(
                client,
                () -> {
                    // The requests before it may have waited for long.
                    client.identity().recheck();
                    Authorization.require(client, Role.ADMIN, command);
                    return client.server().access().changeUsers(client.requester(client.privileges()), edit);
                },
                table -> reply.get());
    }

    private static SortedSet<String> names(Client client) {
        SortedSet<String> names = new TreeSet<>(Set.of(AccessControl.DEFAULT_USER));
        client.server().access().users().getUsersList().forEach(user -> names.add(user.getName()));
        return names;
    }

    private static Function<String, Optional<AclUser>> users(Client client) {
        AccessControl access = client.server().access();
        UserEditor table = new UserEditor(access.users());
        return name -> AclUser.find(table, name, access.hasUsersFile());
    }

    private static void list(Client client, Request request, Reply reply) {
        reply.strings(names(client).stream()
                .map(users(client))
                .flatMap(Optional::stream)
                .map(AclUser::describe)
                .toList());
    }

    private static void getUser(Client client, Request request, Reply reply) {
        users(client).apply(request.get(2).toUtf8()).ifPresentOrElse(user -> write(user, reply), reply::nil);
    }

    private static void write(AclUser user, Reply reply) {
        AclRights rights = user.rights();
        reply.map(rights.databases().isEmpty() ? 6 : 7);
        reply.bulk("flags").set(user.flags().size());
        user.flags().forEach(reply::bulk);
        reply.bulk("passwords").strings(user.passwords());
        reply.bulk("commands").bulk(rights.commands());
        reply.bulk("keys").bulk(rights.keys());
        reply.bulk("channels").bulk(rights.channels());
        reply.bulk("selectors").array(0);
        if (!rights.databases().isEmpty()) {
            reply.bulk("databases").bulk(rights.databases());
        }
    }

    private static void dryRun(Client client, Request request, Reply reply) {
        AclUser user = users(client)
                .apply(request.get(2).toUtf8())
                .orElseThrow(() -> new RespError("ERR User '" + request.excerpt(2) + "' not found"));
        Request tried = new Request(request.from(3));
        if (!CommandDoc.ALL.containsKey(tried.word(0))) {
            throw new RespError("ERR Command '" + tried.excerpt(0) + "' not found");
        }
        Denial denial = Authorization.denial(user.privileges(), Commands.of(tried), client.database(), tried);
        if (denial == null) {
            reply.ok();
        } else if (denial.reason() == Denial.Reason.COMMAND) {
            reply.bulk("This user has no permissions to run the '" + denial.command() + "' command");
        } else {
            reply.bulk("This user has no permissions to access the '"
                    + Text.of(denial.object())
                    + "' "
                    + denial.reason().name().toLowerCase(Locale.ROOT));
        }
    }

    private static void categories(Client client, Request request, Reply reply) {
        if (request.size() > 3) {
            throw RespError.arity("acl|cat");
        } else if (request.size() == 2) {
            reply.strings(Categories.names());
        } else if (Categories.names().contains(request.word(2))) {
            reply.strings(Commands.TABLE.names().stream()
                    .filter(name -> Categories.contains(request.word(2), name))
                    .toList());
        } else {
            throw new RespError("ERR Unknown category '" + request.excerpt(2) + "'");
        }
    }

    private static void generatePassword(Client client, Request request, Reply reply) {
        if (request.size() > 3) {
            throw RespError.arity("acl|genpass");
        }
        long bits = request.size() == 2
                ? PASSWORD_BITS_DEFAULT
                : request.integer(
                        2,
                        1,
                        PASSWORD_BITS_MAX,
                        "ERR ACL GENPASS argument must be the number of bits for the output password, a positive number up to "
                                + PASSWORD_BITS_MAX);
        int digits = (int) (bits + 3) / 4;
        byte[] random = new byte[(digits + 1) / 2];
        RANDOM.nextBytes(random);
        reply.bulk(HexFormat.of().formatHex(random).substring(0, digits));
    }
}
