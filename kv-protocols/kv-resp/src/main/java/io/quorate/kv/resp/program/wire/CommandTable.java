package io.quorate.kv.resp.program.wire;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Commands and subcommands by name. Immutable. */
public final class CommandTable<C extends Command> {

    private final Map<String, C> commands = new HashMap<>();
    private final Set<String> containers = new HashSet<>();

    /** Creates a table. A later command replaces an earlier one with the same name. */
    public CommandTable(List<? extends C> all) {
        for (C command : all) {
            commands.put(command.name(), command);
            int bar = command.name().indexOf('|');
            if (bar > 0) {
                containers.add(command.name().substring(0, bar));
            }
        }
    }

    public Optional<C> named(String name) {
        return Optional.ofNullable(commands.get(name));
    }

    public Set<String> names() {
        return new TreeSet<>(commands.keySet());
    }

    /**
     * Finds the command that a request names.
     *
     * @throws RespError if the command is unknown, or the number of arguments is wrong
     */
    public C of(Request request) {
        return of(request.word(0), request);
    }

    /** As the other, for a caller that has the request's first {@link Request#word}. */
    public C of(String name, Request request) {
        boolean isContainer = containers.contains(name);
        C command = isContainer && request.size() > 1 ? subcommand(name, request) : commands.get(name);
        if (command == null || name.indexOf('|') >= 0) {
            throw isContainer ? RespError.arity(name) : request.unknown();
        }
        if (!command.accepts(request)) {
            throw RespError.arity(command.name());
        }
        return command;
    }

    private C subcommand(String container, Request request) {
        return named(container + "|" + request.word(1))
                .orElseThrow(() -> new RespError("ERR unknown subcommand '"
                        + request.excerpt(1)
                        + "'. Try "
                        + container.toUpperCase(Locale.ROOT)
                        + " HELP."));
    }
}
