package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.TypedName;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
class MainTest {

    /** Every command with its subcommands, as words of a command line. */
    static Stream<List<String>> commands() {
        List<List<String>> commands = new ArrayList<>();
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        collect(Main.withAll(nowhere, nowhere), List.of(), commands);
        return commands.stream();
    }

    private static void collect(CommandLine command, List<String> words, List<List<String>> commands) {
        commands.add(words);
        command.getSubcommands().forEach((name, subcommand) -> {
            List<String> more = new ArrayList<>(words);
            more.add(name);
            collect(subcommand, more, commands);
        });
    }

    @ParameterizedTest
    @MethodSource("commands")
    void helpOfEveryCommandHasAnExampleOfIt(List<String> words) {
        List<String> args = new ArrayList<>(words);
        args.add("--help");
        Cli help = Cli.run(args.toArray(new String[0]));
        assertThat(help.exit()).isZero();
        assertThat(help.err()).isEmpty();
        String command = words.isEmpty() ? "quorate" : "quorate " + String.join(" ", words);
        assertThat(help.out()).contains("Usage: " + command);
        assertThat(help.out().substring(help.out().indexOf("Example")))
                .contains("  quorate " + (words.isEmpty() ? "" : words.get(0)));
    }

    @Test
    void hintsNameEveryCommandAsTheUserTypesIt() {
        assertThat(commands().filter(words -> words.size() == 1).map(words -> words.get(0)))
                .contains("tls", "migrate")
                .allSatisfy(name -> assertThat(TypedName.in("run 'quorate " + name + "'", "./quorate"))
                        .isEqualTo("run './quorate " + name + "'"));
    }

    @Test
    void aWordThatHasNoPlaceIsNamed() {
        assertThat(Cli.run("kv", "gte", "a").err()).contains("there is no command 'gte'");
        assertThat(Cli.run("kv", "put", "a", "b", "c").err()).contains("'c' is an argument too many");
    }

    @Test
    void theCommandThatWasMeantIsNamed() {
        assertThat(Cli.run("kv", "gte", "a").err()).contains("Did you mean: get?");
        assertThat(Cli.run("stauts").err()).contains("Did you mean: status?");
        assertThat(Cli.run("kv", "get", "--prefx", "a").err()).contains("--prefix");
    }

    @Test
    void commandsOfTheReadmeExist() {
        List<String> names = new ArrayList<>();
        commands().forEach(words -> names.add(String.join(" ", words)));
        assertThat(names)
                .contains(
                        "demo",
                        "serve",
                        "status",
                        "kv put",
                        "kv get",
                        "kv delete",
                        "kv list",
                        "kv range",
                        "config check",
                        "config keys");
    }

    @Test
    void versionIsOneLine() {
        Cli version = Cli.run("--version");
        assertThat(version.exit()).isZero();
        assertThat(version.lines()).singleElement().asString().startsWith("quorate ");
        assertThat(Cli.run("version")).isEqualTo(version);
        assertThat(Cli.run("version", "-o", "json").json()).containsOnlyKeys("version");
    }

    @Test
    void helpIsThatOfTheNamedCommand() {
        assertThat(Cli.run("help")).isEqualTo(Cli.run("--help"));
        assertThat(Cli.run("help", "kv", "get")).isEqualTo(Cli.run("kv", "get", "--help"));
        Cli unknown = Cli.run("help", "kv", "gte");
        assertThat(unknown.exit()).isEqualTo(2);
        assertThat(unknown.err()).contains("there is no command 'quorate kv gte'");
    }

    @Test
    void examplesInTheHelpAreNotWrapped() {
        assertThat(Cli.run("cluster", "add", "--help").lines())
                .contains("  quorate cluster add 4 --address localhost:7382 --client-address"
                        + " localhost:50054 --voter");
    }

    @Test
    void exitCodesOfTheHelpAreThoseOfThePage() throws IOException {
        String page = Files.readString(Path.of("../docs/server/COMMAND_LINE.md"));
        String help = Cli.run("--help").out().replaceAll("\\s+", " ");
        for (int code = 0; code < ExitCode.MEANINGS.size(); code++) {
            String meaning = ExitCode.MEANINGS.get(code);
            assertThat(page).contains("| " + code + " | " + meaning + " |");
            assertThat(help).contains(code + " " + meaning);
        }
    }

    @Test
    void mistakeIsOneLineAndAnObjectForPrograms() {
        Cli mistake = Cli.run("kv", "gte", "k", "--json");
        assertThat(mistake.exit()).isEqualTo(2);
        assertThat(mistake.err().lines().findFirst())
                .hasValueSatisfying(
                        line -> assertThat(line).startsWith("quorate: ").endsWith("--help'"));
        assertThat(mistake.json().get("error"))
                .asInstanceOf(InstanceOfAssertFactories.MAP)
                .containsEntry("code", "INVALID_USAGE")
                .containsKey("message");
        assertThat(Cli.run("config", "--json").exit()).isEqualTo(2);
    }

    @Test
    void shellsGetAScriptWithAllCommands() {
        assertThat(Cli.run("completion", "bash").out()).contains("complete", "transfer-leader");
        assertThat(Cli.run("completion", "fish").lines())
                .anyMatch(line -> line.matches("complete -c quorate -n '.*' -f -a transfer-leader .*"));
        assertThat(Cli.run("completion", "--help").out())
                .as("for bash 3.2")
                .contains("eval \"$(quorate completion bash)\"");
        assertThat(Cli.run("completion", "csh").exit()).isEqualTo(2);
    }

    @Test
    void everyCommandHasAManualPage(@TempDir Path directory) throws IOException {
        assertThat(Cli.run("manual", directory.toString()).exit()).isZero();
        assertThat(directory.resolve("quorate.1")).exists();
        assertThat(Files.readString(directory.resolve("quorate-kv-get.1")))
                .startsWith(".TH ")
                .contains("quorate\\-kv\\-get \\- Shows the value", ".SH OPTIONS");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nosuch",
                "--nosuch",
                "kv",
                "kv put",
                "kv put k",
                "kv put k v w",
                "kv range a b c",
                "kv --hex put xyz 00",
                "kv range b a",
                "kv range --limit -1",
                "kv list --limit -1",
                "kv --endpoints nonsense get k",
                "kv --endpoints localhost:99999 get k",
                "kv --timeout 0 get k",
                "status --endpoints nonsense",
                "status --timeout -1",
                "config",
                "config check",
                "serve",
                "serve --node",
                "serve --node x --set deployment.mode=standalone",
                "serve --node 1",
                "serve --node 1 --config /nosuch/quorate.toml",
                "serve --node 1 --set nosuch=1",
                "demo --nodes 0",
                "demo --nodes 100",
                "demo --nodes many",
                "demo --ops -1",
                "demo --engine nosuch",
                "demo --transport nosuch",
                "demo --storage nosuch",
                "demo --store nosuch",
                "demo --set nosuch=1",
            })
    void wrongUsageExitsWith2AndGivesTheReason(String line) {
        Cli result = Cli.run(line.isEmpty() ? new String[0] : line.split(" "));
        assertThat(result.exit()).as(result.err()).isEqualTo(2);
        assertThat(result.err()).isNotBlank().doesNotContain("Exception");
        assertThat(result.out()).isEmpty();
    }
}
