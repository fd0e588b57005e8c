package io.quorate.cli.kv;

import io.quorate.cli.command.Uses;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code quorate kv shell}. */
@Command(
        name = "shell",
        description = {
            "Runs 'kv' commands line by line, over one connection. Transactions span "
                    + "lines: begin, commit, abort. 'help' lists all commands.",
            "On a terminal, it has a history and tab completion. The history is kept in"
                    + " ~/.quorate_history, if that can be written, and only you may read it; a "
                    + "line that begins with a blank, or names a password, secret, token, "
                    + "credential or API key, is not kept.",
            "From a file or a pipe, it shows no prompt, and stops at the first line "
                    + "that fails, with the exit code of that line."
        },
        footer = {
            "  quorate kv shell",
            "  quorate kv shell --cf users --endpoints localhost:50051,localhost:50052",
            "  printf 'begin\\nput a 1\\nput b 2\\ncommit\\n' | quorate kv shell"
        })
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class ShellCommand extends KvSubcommand {

    @Override
    public Integer call() throws IOException {
        try (Shell shell = new Shell(kv, kv.out(), kv.err())) {
            Optional<ShellTerminal> terminal = ShellTerminal.open(new ShellCompleter(shell), ShellHistory.file());
            if (terminal.isPresent()) {
                try (ShellTerminal typed = terminal.get()) {
                    return shell.run(typed);
                }
            }
            return shell.run(ShellLines.of(TextLines.of(System.in)));
        }
    }
}
