package io.quorate.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.cli.DeadlineWatch;
import io.quorate.cli.OtherNetwork;
import io.quorate.cli.command.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("slow")
class ShellTest extends StandaloneNode {

    /** The options of the command line. */
    private KvCommandGroup settings(String... options) {
        KvCommandGroup settings = new KvCommandGroup();
        CommandLine line = new CommandLine(settings);
        String[] all = new String[options.length + 2];
        all[0] = "--endpoints";
        all[1] = nodes.address(1);
        System.arraycopy(options, 0, all, 2, options.length);
        line.parseArgs(all);
        return settings;
    }

    /** Lines of a pipe. */
    private Cli piped(KvCommandGroup settings, String... lines) throws IOException {
        return piped(settings, (String.join("\n", lines) + "\n").getBytes(UTF_8));
    }

    private static Cli piped(KvCommandGroup settings, byte[] input) throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        try (Shell shell = new Shell(settings, new PrintWriter(out, true), new PrintWriter(err, true))) {
            int exit = shell.run(ShellLines.of(TextLines.of(new ByteArrayInputStream(input))));
            return new Cli(exit, out.toString(), err.toString());
        }
    }

    private Cli piped(String... lines) throws IOException {
        return piped(settings(), lines);
    }

    @Test
    void noLineRunsAfterTheOutputIsLost() throws IOException {
        PrintWriter lost = new PrintWriter(new StringWriter());
        lost.close();
        byte[] input = "put a 1\nput a 2\n".getBytes(UTF_8);
        try (Shell shell = new Shell(settings(), lost, new PrintWriter(new StringWriter()))) {
            assertThat(shell.run(ShellLines.of(TextLines.of(new ByteArrayInputStream(input)))))
                    .isEqualTo(ExitCode.FAILED);
        }
        assertThat(piped("get a").lines()).containsExactly("1");
    }

    @Test
    void eachLineHasTheWholeTimeout() throws IOException {
        DeadlineWatch network = new DeadlineWatch();
        OtherNetwork.use(network);
        KvCommandGroup settings = settings("--timeout=60", "--protocol", OtherNetwork.NAME);
        Cli done = piped(settings, "put a 1\n".repeat(12));
        assertThat(done.exit()).as(done.err()).isZero();
        assertThat(network.allowed()).isGreaterThan(Duration.ofMillis(60_400));
    }

    @Test
    void theChosenColumnFamilyAppliesToImportsAndExports() throws IOException {
        Path file = Files.writeString(directory.resolve("one"), "{\"key\":\"a\",\"value\":\"1\"}");
        Cli cli = piped("put a live", "use staging", "import " + file, "export");
        assertThat(cli.lines()).hasSize(3).endsWith("{\"cf\":\"staging\",\"key\":\"a\",\"value\":\"1\"}");
        assertThat(kv("get", "a").lines()).containsExactly("live");
    }

    @Test
    void aFlagOfTheShellStaysOnIfALineRepeatsIt() throws IOException {
        Cli cli = piped(settings("--hex", "--json"), "put 61 62 --hex --json", "begin", "abort", "use");
        assertThat(cli.lines()).hasSize(3).allMatch(line -> line.startsWith("{"));
        assertThat(kv("get", "a").lines()).containsExactly("b");
    }

    @Test
    void aTransactionTakesNoOtherServers() throws IOException {
        Cli cli = piped("begin", "put a 1 --endpoints localhost:1", "commit");
        assertThat(cli.exit()).isEqualTo(2);
        assertThat(kv("list").out()).isEmpty();
    }

    @Test
    void anImportIsNoPartOfATransaction() throws IOException {
        Path file = directory.resolve("one.jsonl");
        Files.writeString(file, "{\"key\":\"a\",\"value\":\"1\"}\n");
        Cli refused = piped("begin", "import " + file, "abort", "get a");
        assertThat(refused.err()).contains("an import is not possible in a transaction");
        assertThat(kv("list").out()).isEmpty();
        assertThat(piped("import " + file, "get a").out()).contains("1");
    }

    @Test
    void linesAreCommandsOverOneConnection() throws IOException {
        Cli cli = piped(
                "# a comment, and an empty line",
                "",
                "put greeting \"hello world\"",
                "get greeting",
                "put other 1 --json",
                "range",
                "list --limit 1",
                "create-cf users",
                "use users",
                "put a \"tab\\there\"",
                "get a",
                "get greeting --cf default",
                "list-cf");
        assertThat(cli.err()).contains("there is more");
        assertThat(cli.exit()).isZero();
        assertThat(cli.lines())
                .containsExactly(
                        "OK, version 1",
                        "hello world",
                        "{\"version\":2}",
                        "greeting\thello world",
                        "other\t1",
                        "greeting",
                        "OK, version 3",
                        "OK, version 4",
                        "tab\there",
                        "hello world",
                        "default",
                        "users");
    }

    @Test
    void optionsOfTheCommandLineHoldForAllLines() throws IOException {
        Cli cli = piped(settings("--hex", "--json"), "put 6b 76", "get 6b");
        assertThat(cli.lines().get(1)).isEqualTo("{\"key\":\"6b\",\"found\":true,\"value\":\"76\"}");
    }

    @Test
    void transactionSeesItsWritesAndIsDoneWhole() throws IOException {
        Cli cli = piped(
                "put a 1",
                "begin",
                "get a",
                "put a 2",
                "put b 3",
                "get a",
                "range",
                "put c 3",
                "delete-range b d",
                "list",
                "commit",
                "get a");
        assertThat(cli.err()).isEmpty();
        assertThat(cli.exit()).isZero();
        assertThat(cli.lines()).containsExactly("OK, version 1", "1", "2", "a\t2", "b\t3", "a", "OK, version 3", "2");
    }

    @Test
    void abortedTransactionDoesNothing() throws IOException {
        Cli cli = piped("put a 1", "begin", "put a 2", "delete-range a b", "abort", "get a");
        assertThat(cli.exit()).isZero();
        assertThat(cli.lines()).containsExactly("OK, version 1", "aborted", "1");
    }

    @Test
    void conflictEndsAPipeWithItsExitCode() throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] lines = {"begin", "get a", "put b 1", "OTHER", "commit", "put never 1"};
        try (Shell shell = new Shell(settings(), new PrintWriter(out, true), new PrintWriter(err, true))) {
            int exit = shell.run(new Script(lines, false));
            assertThat(exit).isEqualTo(ExitCode.FAILED);
        }
        // A key that is not there is a failure of its own: read a range instead.
        assertThat(err.toString()).contains("there is no key 'a'").contains("not committed");
        String[] ranges = {"begin", "list", "put b 1", "OTHER", "commit", "put never 1"};
        try (Shell shell = new Shell(settings(), new PrintWriter(out, true), new PrintWriter(err, true))) {
            assertThat(shell.run(new Script(ranges, false))).isEqualTo(ExitCode.CONFLICT);
        }
        assertThat(err.toString()).contains("quorate: conflict: ");
        assertThat(piped("get never").exit()).isEqualTo(ExitCode.FAILED);
    }

    /** Lines for a shell; at the line OTHER another client writes. */
    private final class Script implements ShellLines {
        private final String[] lines;
        private final boolean typed;
        private int next;

        Script(String[] lines, boolean typed) {
            this.lines = lines;
            this.typed = typed;
        }

        @Override
        public String next(String prompt) {
            if (next == lines.length) {
                return null;
            }
            String line = lines[next++];
            if (line.equals("OTHER")) {
                Cli.run("kv", "--endpoints", nodes.address(1), "put", "a", "5");
                return "";
            }
            return line;
        }

        @Override
        public boolean isInteractive() {
            return typed;
        }

        @Override
        public void close() {}
    }

    @Test
    void firstLineThatFailsEndsAPipe() throws IOException {
        assertThat(piped("nosuch", "put a 1").exit()).isEqualTo(ExitCode.USAGE);
        assertThat(piped("get", "put a 1").exit()).isEqualTo(ExitCode.USAGE);
        assertThat(piped("put \"a 1", "put a 1").exit()).isEqualTo(ExitCode.USAGE);
        assertThat(piped("commit", "put a 1").exit()).isEqualTo(ExitCode.USAGE);
        assertThat(piped("abort now", "put a 1").exit()).isEqualTo(ExitCode.USAGE);
        assertThat(piped("shell", "put a 1").exit()).isEqualTo(ExitCode.USAGE);
        assertThat(piped("get a --endpoints localhost:1", "put a 1").exit()).isEqualTo(ExitCode.USAGE);
        assertThat(piped("begin", "create-cf x", "put a 1").exit()).isEqualTo(ExitCode.USAGE);
        assertThat(piped("begin", "begin", "put a 1").exit()).isEqualTo(ExitCode.USAGE);
        assertThat(piped("get missing", "put a 1").exit()).isEqualTo(ExitCode.FAILED);
        Cli left = piped("begin", "put a 1");
        assertThat(left.exit()).isEqualTo(ExitCode.FAILED);
        assertThat(left.err()).contains("not committed");
        Cli cli = piped("list", "exit", "put a 1");
        assertThat(cli.exit()).isZero();
        assertThat(cli.out()).isEmpty();
        assertThat(piped("get a").exit()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void mistakesAtATerminalDoNotEndTheShell() throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] lines = {"nosuch", "get a", "put a 1", "get a"};
        try (Shell shell = new Shell(settings(), new PrintWriter(out, true), new PrintWriter(err, true))) {
            assertThat(shell.run(new Script(lines, true))).isZero();
        }
        assertThat(out.toString().lines()).containsExactly("OK, version 1", "1");
        assertThat(err.toString()).contains("nosuch").contains("see 'help'");
    }

    @Test
    void inputWithoutACommandIsNoSuccess() throws IOException {
        for (String input : List.of("", "\n", "# nothing")) {
            Cli cli = piped(settings(), input.getBytes(UTF_8));
            assertThat(cli.exit()).isEqualTo(ExitCode.USAGE);
            assertThat(cli.err()).contains("no command");
        }
    }

    @Test
    void wordsAreTakenAsTyped() throws IOException {
        assertThat(piped("put k -h", "get k", "put k \"\\xff\"", "get k --json").lines())
                .containsExactly(
                        "OK, version 1",
                        "-h",
                        "OK, version 2",
                        "{\"key\":\"k\",\"found\":true,\"value\":null,\"valueHex\":\"ff\"}");
        Cli legacy = piped(settings(), new byte[] {'p', 'u', 't', ' ', 'k', ' ', (byte) 0xF8});
        assertThat(legacy.exit()).isEqualTo(ExitCode.USAGE);
        assertThat(legacy.err()).contains("not UTF-8");
    }

    @Test
    void historyIsKeptOnlyWhereThatIsPossible() throws IOException {
        assertThat(ShellHistory.usable(directory.resolve("no/such/home"))).isEmpty();
        assertThat(ShellHistory.usable(Path.of("/dev/null"))).isEmpty();
        Path elsewhere = Files.writeString(directory.resolve("elsewhere"), "");
        Files.setPosixFilePermissions(elsewhere, PosixFilePermissions.fromString("rw-r--r--"));
        Path linked = Files.createSymbolicLink(directory.resolve("linked"), elsewhere);
        assertThat(ShellHistory.usable(linked)).contains(linked);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(elsewhere)))
                .isEqualTo("rw-r--r--");
    }

    @Test
    void helpListsAndDescribesCommands() throws IOException {
        Cli help = piped("help");
        assertThat(help.out())
                .contains("begin")
                .contains("commit")
                .contains("list-cf")
                .contains("put");
        assertThat(piped("help range").out()).contains("--reverse").contains("--limit");
        assertThat(piped("help nosuch").exit()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void wordsAreCompleted() throws IOException {
        piped("put user-1 a", "put user-2 a", "put \"two words\" a", "create-cf users");
        try (Shell shell =
                new Shell(settings(), new PrintWriter(new StringWriter()), new PrintWriter(new StringWriter()))) {
            // A completion has only a second, which connecting must not use up.
            shell.client().status(false).join();
            ShellCompleter completer = new ShellCompleter(shell);
            assertThat(completer.candidates(List.of(), "b")).containsExactly("begin");
            assertThat(completer.candidates(List.of(), "he")).containsExactly("health", "help");
            assertThat(completer.candidates(List.of(), "sh")).isEmpty();
            assertThat(completer.candidates(List.of("help"), "ra")).containsExactly("range");
            assertThat(completer.candidates(List.of("get"), "user-")).containsExactly("user-1", "user-2");
            assertThat(completer.candidates(List.of("delete"), "")).contains("\"two words\"");
            assertThat(completer.candidates(List.of("get", "user-1"), "u")).isEmpty();
            assertThat(completer.candidates(List.of("range", "a"), "user-1")).containsExactly("user-1");
            assertThat(completer.candidates(List.of("range"), "--re")).containsExactly("--reverse");
            assertThat(completer.candidates(List.of("get", "--cf"), "u")).containsExactly("users");
            assertThat(completer.candidates(List.of("use"), "d")).containsExactly("default");
            nodes.stop(1);
            assertThat(completer.candidates(List.of("get"), "user-")).isEmpty();
            nodes.start(1);
        }
    }

    @Test
    void historyIsOfTheOwnerAloneAndHoldsNoSecrets() throws IOException {
        Path history = directory.resolve("history");
        Files.writeString(history, "");
        Files.setPosixFilePermissions(history, PosixFilePermissions.fromString("rw-r--r--"));
        String typed = "put a 1\nput my-password x\n put hidden 1\nget a\nexit\n";
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        Terminal terminal =
                new DumbTerminal("test", "dumb", new ByteArrayInputStream(typed.getBytes(UTF_8)), screen, UTF_8);
        StringWriter out = new StringWriter();
        try (Shell shell = new Shell(settings(), new PrintWriter(out, true), new PrintWriter(new StringWriter()));
                ShellTerminal lines = ShellTerminal.on(terminal, new ShellCompleter(shell), history)) {
            assertThat(shell.run(lines)).isZero();
        }
        assertThat(out.toString().lines()).containsExactly("OK, version 1", "OK, version 2", "OK, version 3", "1");
        assertThat(screen.toString(UTF_8)).contains("quorate> ");
        assertThat(Files.readAllLines(history)).containsExactly("put a 1", "get a", "exit");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
                .isEqualTo("rw-------");
    }
}
