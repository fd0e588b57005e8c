package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.LocalCommand.local;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.acl.Categories;
import io.quorate.kv.resp.program.wire.Command;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** COMMAND, and the HELP of each command with subcommands. */
final class HelpCommands {

    /** The maximum number of command names in a request. It bounds the reply, which is far larger than the request. */
    private static final int NAMES_MAX = 1_024;

    private HelpCommands() {}

    static List<ClientCommand> all() {
        Stream<ClientCommand> help = CommandDoc.ALL.keySet().stream()
                .filter(name -> name.endsWith("|help"))
                .map(name -> local(name, 2, HelpCommands::help));
        return Stream.concat(
                        help,
                        Stream.of(
                                local("command", -1, HelpCommands::info),
                                local("command|info", -2, HelpCommands::info),
                                local(
                                        "command|docs",
                                        -2,
                                        (client, request, reply) -> writeDocs(
                                                chosen(request).stream()
                                                        .flatMap(Optional::stream)
                                                        .toList(),
                                                reply)),
                                local(
                                        "command|count",
                                        2,
                                        (client, request, reply) -> reply.integer(
                                                CommandDoc.topLevel().size())),
                                local("command|list", -2, HelpCommands::list),
                                local("command|getkeys", -3, HelpCommands::keys),
                                local("command|getkeysandflags", -3, HelpCommands::keys)))
                .toList();
    }

    private static List<Optional<CommandDoc>> chosen(Request request) {
        if (request.size() - 2 > NAMES_MAX) {
            throw new RespError("ERR name at most " + NAMES_MAX + " commands, or none for all");
        }
        return request.size() <= 2
                ? CommandDoc.topLevel().stream().map(Optional::of).toList()
                : request.from(2).stream()
                        .map(name -> Optional.ofNullable(CommandDoc.ALL.get(Text.lowerCase(name))))
                        .toList();
    }

    private static void info(Client client, Request request, Reply reply) {
        List<Optional<CommandDoc>> entries = chosen(request);
        reply.array(entries.size());
        entries.forEach(entry -> entry.ifPresentOrElse(known -> writeInfo(known, reply), reply::nil));
    }

    private static void writeInfo(CommandDoc entry, Reply reply) {
        KeySpec.Range keys = entry.fixedKeys();
        List<String> flags = flags(entry);
        reply.array(10).bulk(entry.name());
        reply.integer(Commands.TABLE.named(entry.name()).map(Command::arity).orElse(-2));
        reply.flags(flags).integer(keys.first()).integer(keys.last()).integer(keys.step());
        reply.flags(categories(entry)).set(0).array(entry.keys().size());
        for (KeySpec spec : entry.keys()) {
            reply.map(3).bulk("flags").flags(keyFlags(entry));
            spec.describe(reply);
        }
        List<CommandDoc> subcommands = CommandDoc.subcommandsOf(entry.name());
        reply.array(subcommands.size());
        subcommands.forEach(subcommand -> writeInfo(subcommand, reply));
    }

    private static List<String> keyFlags(CommandDoc entry) {
        return List.of(flags(entry).contains("write") ? "RW" : "RO");
    }

    private static List<String> flags(CommandDoc entry) {
        List<String> flags = new ArrayList<>(
                Commands.TABLE.named(entry.name()).map(ClientCommand::flags).orElse(List.of()));
        if (entry.hasMovableKeys()) {
            flags.add("movablekeys");
        }
        return flags;
    }

    private static List<String> categories(CommandDoc entry) {
        return Categories.of(entry.name()).stream()
                .map(category -> "@" + category)
                .toList();
    }

    private static void writeDocs(List<CommandDoc> entries, Reply reply) {
        reply.map(entries.size());
        for (CommandDoc entry : entries) {
            List<Argument> arguments = Argument.parse(entry.syntax());
            List<CommandDoc> subcommands = CommandDoc.subcommandsOf(entry.name());
            reply.bulk(entry.name()).map(3 + (arguments.isEmpty() ? 0 : 1) + (subcommands.isEmpty() ? 0 : 1));
            reply.bulk("summary").bulk(entry.summary());
            reply.bulk("since").bulk(entry.since());
            reply.bulk("group").bulk(entry.group());
            Argument.writeAll(arguments, reply);
            if (!subcommands.isEmpty()) {
                writeDocs(subcommands, reply.bulk("subcommands"));
            }
        }
    }

    private static void list(Client client, Request request, Reply reply) {
        reply.strings(CommandDoc.ALL.values().stream()
                .filter(filter(request))
                .map(CommandDoc::name)
                .toList());
    }

    private static Predicate<CommandDoc> filter(Request request) {
        if (request.size() == 2) {
            return entry -> true;
        }
        if (request.size() != 5 || !request.word(2).equals("filterby")) {
            throw RespError.syntax();
        }
        String category = "@" + request.word(4);
        return switch (request.word(3)) {
            case "module" -> entry -> false;
            case "aclcat" -> entry -> categories(entry).contains(category);
            case "pattern" -> entry -> ConfigCommands.matching(request, 4).test(entry.name());
            default -> throw RespError.syntax();
        };
    }

    private static void keys(Client client, Request request, Reply reply) {
        Request inner = new Request(request.from(2));
        if (!CommandDoc.ALL.containsKey(inner.word(0))) {
            throw new RespError("ERR Invalid command specified");
        }
        CommandDoc entry = Objects.requireNonNull(
                CommandDoc.ALL.get(Commands.TABLE.of(inner).name()));
        if (entry.keys().isEmpty()) {
            throw new RespError("ERR The command has no key arguments");
        }
        List<Bytes> keys = entry.keys().stream()
                .flatMapToInt(spec -> spec.indexes(inner))
                .mapToObj(inner::get)
                .toList();
        reply.array(keys.size());
        for (Bytes key : keys) {
            if (request.word(1).equals("getkeys")) {
                reply.bulk(key);
            } else {
                reply.array(2).bulk(key).flags(keyFlags(entry));
            }
        }
    }

    private static void help(Client client, Request request, Reply reply) {
        List<CommandDoc> subcommands = CommandDoc.subcommandsOf(request.word(0));
        reply.array(2 * subcommands.size());
        for (CommandDoc entry : subcommands) {
            String name = entry.name().replace('|', ' ').toUpperCase(Locale.ROOT);
            reply.simple((name + " " + entry.syntax().replaceAll("[@#]", "").replace('=', ' ')).strip());
            reply.simple("    " + entry.summary());
        }
    }
}
