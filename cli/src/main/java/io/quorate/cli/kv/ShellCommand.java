package io.quorate.cli.kv;

import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code quorate kv shell}. */
@Command(
        name = "shell",
        description = {
            "Takes the commands of 'kv' line by line, over one connection, and transactions across"
                    + " lines: begin, commit, abort. 'help' lists all.",
            "At a terminal with history and completion (Tab). The history is kept in"
                    + " ~/.quorate_history, if that can be written, and only you may read it; a line that begins with a"
                    + " blank, or names a password, secret, token, credential or key of an API, is"
                    + " not kept.",
            "From a file or a pipe without a prompt: it ends at the first line that fails, with the"
                    + " exit code of that line."
        },
        footer = {
            "  quorate kv shell",
            "  quorate kv shell --cf users --endpoints localhost:50051,localhost:50052",
            "  printf 'begin\\nput a 1\\nput b 2\\ncommit\\n' | quorate kv shell"
        })
final class ShellCommand extends KvCommand {

    @Override
    public Integer call() throws IOException {
        try (Shell shell = new Shell(kv, kv.out(), kv.err())) {
            Optional<ShellTerminal> terminal =
                    ShellTerminal.open(new ShellCompleter(shell), ShellHistory.file());
            if (terminal.isPresent()) {
                try (ShellTerminal typed = terminal.get()) {
                    return shell.run(typed);
                }
            }
            return shell.run(ShellLines.of(TextLines.of(System.in)));
        }
    }
}
