package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.cli.Main;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Walks the whole tree of commands. */
class InheritedOptionsTest {

    private static List<CommandSpec> commands() {
        CommandLine root = new CommandLine(new Main());
        Subcommands.addNamed(root, List.of());
        return below(root).toList();
    }

    private static Stream<CommandSpec> below(CommandLine command) {
        return command.getSubcommands().values().stream()
                .flatMap(each -> Stream.concat(Stream.of(each.getCommandSpec()), below(each)));
    }

    @Test
    void everyCommandNamesTheOptionsOfItsGroupThatItUses() {
        for (CommandSpec command : commands()) {
            List<String> inherited = command.options().stream()
                    .filter(OptionSpec::inherited)
                    .flatMap(option -> InheritedOptions.names(option).stream())
                    .toList();
            if (!inherited.isEmpty()) {
                assertThat(InheritedOptions.declaration(command))
                        .as(command.qualifiedName())
                        .hasValueSatisfying(uses -> assertThat(uses.value()).isSubsetOf(inherited));
            }
        }
    }

    @Test
    void everyOptionOfAGroupReachesItsCommands() {
        for (CommandSpec group : commands()) {
            for (CommandLine command : group.subcommands().values()) {
                assertThat(group.options())
                        .as(command.getCommandSpec().qualifiedName())
                        .allMatch(option -> command.getCommandSpec().findOption(option.longestName()) != null);
            }
        }
    }

    @Test
    void helpListsUnusedOptionsApart() {
        assertThat(Cli.run("cluster", "restore", "--help").out())
                .doesNotContain("--endpoints=")
                .containsPattern("(?s)without effect here:.* --endpoints");
        assertThat(Cli.run("kv", "get", "--help").out()).doesNotContain("without effect");
    }
}
