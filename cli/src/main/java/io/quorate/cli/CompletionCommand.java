package io.quorate.cli;

import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.manual.FishCompletion;
import java.util.Locale;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate completion}. */
@Command(
        name = "completion",
        description = "Prints a script for tab completion of commands and options.",
        footer = {
            // In bash 3.2, which macOS ships, 'source' reads nothing from a pipe.
            "  eval \"$(quorate completion bash)\"     # in ~/.bashrc",
            "  source <(quorate completion zsh)      # in ~/.zshrc",
            "  quorate completion fish | source      # in ~/.config/fish/config.fish"
        })
final class CompletionCommand extends BaseCommand {

    @Parameters(paramLabel = "SHELL", description = "One of: ${COMPLETION-CANDIDATES}.")
    private Shell shell = Shell.BASH;

    private enum Shell {
        BASH,
        ZSH,
        FISH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public Integer call() {
        CommandLine all = Main.withAll(out(), err());
        all.setCommandName("quorate");
        out().print(
                        switch (shell) {
                            // The script also works in zsh.
                            case BASH, ZSH -> AutoComplete.bash("quorate", all);
                            case FISH -> FishCompletion.of(all);
                        });
        return ExitCode.DONE;
    }
}
