package io.quorate.kv.resp.command;

import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.blocking.BlockingRequest;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.wire.CommandTable;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * All commands of the front end. If the program has a command of the same name, the front end's command takes
 * precedence.
 */
final class Commands {

    static final CommandTable<ClientCommand> TABLE = table();

    /** What the meters call a command that does not exist. */
    static final String UNKNOWN = "unknown";

    private Commands() {}

    /** The name of a request's command, whatever its arguments are. */
    static String nameOf(Request request) {
        if (request.size() == 0) {
            return UNKNOWN;
        }
        String word = request.excerpt(0).toLowerCase(Locale.ROOT);
        return TABLE.named(request.size() > 1 ? word + "|" + request.excerpt(1).toLowerCase(Locale.ROOT) : word)
                .or(() -> TABLE.named(word))
                .map(ClientCommand::name)
                .orElse(UNKNOWN);
    }

    /** Finds a request's command. As in Redis, an error message quotes each argument only up to its first zero byte. */
    static ClientCommand of(Request request) {
        try {
            return TABLE.of(request);
        } catch (RespError e) {
            throw new RespError(String.valueOf(e.getMessage()).replaceAll("\\x00[^']*", ""));
        }
    }

    private static CommandTable<ClientCommand> table() {
        List<ClientCommand> all = new ArrayList<>();
        Map<String, Integer> versions = RespProgram.firstVersions();
        for (DataCommand data : RespProgram.commands()) {
            if (data.name().startsWith("client|")) {
                // These subcommands are for front ends.
                continue;
            }
            ClientCommand.Replicated command = new ClientCommand.Replicated(
                    data.name(), data.arity(), data.access(), Objects.requireNonNull(versions.get(data.name())));
            all.add(BlockingRequest.COMMANDS.contains(data.name()) ? new BlockingCommand(command) : command);
        }
        all.add(new InfoCommand());
        all.add(Monitor.command());
        Stream.of(
                        TransactionCommands.all(),
                        ConnectionCommands.all(),
                        ClientListCommands.all(),
                        TrackingCommands.all(),
                        ConfigCommands.all(),
                        AclCommands.all(),
                        SlowLogCommands.all(),
                        SyncCommands.all(),
                        PubSubCommands.all(),
                        ClusterCommands.all(),
                        SentinelCommands.all(),
                        HelpCommands.all())
                .forEach(all::addAll);
        return new CommandTable<>(all);
    }
}
