package io.quorate.cli.kv;

import io.quorate.api.Bytes;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.OutputLostException;
import io.quorate.cli.command.StandardOutput;
import io.quorate.cli.command.Subcommands;
import io.quorate.cli.command.Terminal;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.KvStore;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvTransaction;
import io.quorate.server.json.Json;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** {@code quorate kv}: the options that its commands have in common. */
@Command(
        name = "kv",
        description = {
            "Reads and writes keys of a running server.",
            "Keys and values are taken as typed. A key that looks like an option stands behind --,"
                    + " as in 'quorate kv get -- --help'.",
            "A terminal shows what is not visible text in quotation marks, with the escapes of"
                    + " 'quorate kv commit'; a file or pipe gets the very bytes."
        },
        footer = {
            "  quorate kv put greeting hello",
            "  quorate kv --endpoints localhost:50051,localhost:50052 get greeting",
            "  quorate kv range a z --limit 10 --reverse --json",
            "  quorate kv create-cf users",
            "  quorate kv commit transfer.txt",
            "  quorate kv watch user- --json",
            "  quorate kv shell"
        })
public final class KvCommandGroup extends BaseCommand implements Subcommands.Group {

    @Mixin private Endpoints endpoints = new Endpoints();

    @Option(
            names = "--cf",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The column family (default: ${DEFAULT-VALUE}).")
    private String columnFamily = KvStore.DEFAULT_COLUMN_FAMILY;

    @Option(
            names = "--hex",
            scope = ScopeType.INHERIT,
            description = "Keys and values are given and shown as hexadecimal digits.")
    private boolean hex;

    @Option(
            names = "--json",
            scope = ScopeType.INHERIT,
            description =
                    "Prints one JSON object. A key or value that is no text is null there, and its"
                            + " digits are in keyHex or valueHex.")
    boolean json;

    /** The shell that a line was typed into; null on the command line. */
    private final @Nullable Shell shell;

    KvCommandGroup() {
        this.shell = null;
    }

    /**
     * For one line of a shell.
     *
     * @param settings the options that the shell was opened with
     */
    KvCommandGroup(KvCommandGroup settings, Shell shell) {
        this.shell = shell;
        this.endpoints = settings.endpoints.forShellLine();
        this.columnFamily = shell.family();
        this.hex = settings.hex;
        this.json = settings.json;
    }

    /** The connection of a shell, which may change something. */
    KvClient connectToChange() {
        KvClient client = endpoints.connect();
        try {
            endpoints.limitEachCall();
            endpoints.requireSameCluster(client);
            return client;
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /** Runs a line of a shell within one timeout; between lines, completion makes calls. */
    int timedAsOne(IntSupplier line) {
        endpoints.restartTimeout();
        try {
            return line.getAsInt();
        } finally {
            endpoints.limitEachCall();
        }
    }

    /** How the servers are asked, also within a shell. */
    KvClientConfig config() {
        return endpoints.effective().config();
    }

    String columnFamily() {
        return columnFamily;
    }

    /** Whether the column family was named, and is not just the default. */
    boolean isFamilyGiven() {
        ParseResult parsed = spec.commandLine().getParseResult();
        while (parsed != null && !parsed.hasMatchedOption("--cf")) {
            parsed = parsed.subcommand();
        }
        return parsed != null;
    }

    @Override
    public Subcommands subcommands() {
        return new Subcommands()
                .with("get", GetCommand.class)
                .with("put", PutCommand.class)
                .with("ttl", TimeToLiveCommand.class)
                .with("delete", DeleteCommand.class)
                .with("list", ListCommand.class)
                .with("range", RangeCommand.class)
                .with("delete-range", DeleteRangeCommand.class)
                .with("watch", WatchCommand.class)
                .with("export", ExportCommand.class)
                .with("import", ImportCommand.class)
                .with("commit", CommitCommand.class)
                .with("call", CallCommand.class)
                .with("shell", ShellCommand.class)
                .with("create-cf", CreateColumnFamilyCommand.class)
                .with("list-cf", ListColumnFamiliesCommand.class)
                .with("drop-cf", DropColumnFamilyCommand.class)
                .with("stats", StatsCommand.class)
                .with("health", HealthCommand.class)
                .with("ping", PingCommand.class)
                .with("fault", FaultCommand.class);
    }

    @Override
    public Integer call() {
        throw CommandRunner.noCommandNamed(spec);
    }

    /** The transaction that a shell has open. */
    Optional<KvTransaction> transaction() {
        return shell == null ? Optional.empty() : shell.transaction();
    }

    /** Refuses something that a transaction cannot do, if a shell has one open. */
    void requireNoTransaction(String what) {
        if (transaction().isPresent()) {
            throw new UsageException(
                    what + " is not possible in a transaction; commit or abort it first");
        }
    }

    /** Makes a change, after a check that this is the right cluster. */
    <T> T change(Function<KvClient, T> request) {
        return ask(
                client -> {
                    if (shell == null) {
                        endpoints.requireSameCluster(client);
                    }
                    return request.apply(client);
                });
    }

    /** The same for a change of any size, of which each part has the whole timeout. */
    <T> T changeInParts(Function<KvClient, T> request) {
        endpoints.limitEachCall();
        return change(request);
    }

    /** Asks the servers; within a shell over its connection. */
    <T> T ask(Function<KvClient, T> question) {
        if (shell != null) {
            if (endpoints.isGiven()) {
                throw new UsageException(
                        "the options that name the servers are given only once, when the shell"
                                + " is opened");
            }
            return question.apply(shell.client());
        }
        try (KvClient client = endpoints.connect()) {
            return question.apply(client);
        }
    }

    /**
     * Standard input.
     *
     * @throws UsageException within a shell, which may read its lines from there
     */
    InputStream input() {
        if (shell != null) {
            throw new UsageException("a shell reads its own lines from standard input");
        }
        return System.in;
    }

    void print(Object line) {
        out().println(line);
        requireOutput();
    }

    /**
     * Prints text as a line, and other bytes unchanged; a terminal gets only visible characters.
     */
    void printValue(Bytes value) {
        String text = text(value);
        if (Terminal.isTerminal(out())) {
            // A value alone may have several lines.
            String line = text.replace('\n', ' ').replace('\t', ' ');
            print(LineTokenizer.shown(line).equals(line) ? text : LineTokenizer.shown(text));
        } else if (ByteText.isText(text)) {
            print(text);
        } else {
            out().print(text);
            requireOutput();
        }
    }

    void reportMissing(String key) {
        err().println("quorate: there is no key '" + LineTokenizer.shown(key) + "'");
    }

    /** Prints the result of a command: the object with {@code --json}, otherwise the text. */
    void print(Json object, String text) {
        print(json ? object : text);
    }

    /** Prints the result of a change. */
    void printDone(Json object, String result) {
        print(object, "OK, " + result);
    }

    /** Ends the command if its output has no reader. */
    void requireOutput() {
        if (out().checkError()) {
            throw new OutputLostException();
        }
    }

    /** The key or value of a word of the command line. */
    Bytes bytes(String text) {
        if (!hex) {
            return Bytes.wrap(ByteText.bytes(text));
        }
        try {
            return Bytes.wrap(HexFormat.of().parseHex(text));
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    "'" + text + "' does not consist of pairs of hexadecimal digits");
        }
    }

    /** A key or value as it is typed and stored. */
    String text(Bytes bytes) {
        return hex ? bytes.toHex() : ByteText.of(bytes.toByteArray());
    }

    /** A key or value as a part of a line: exact for programs, and visible for people. */
    String shown(Bytes bytes) {
        return Terminal.isTerminal(out()) ? LineTokenizer.shown(text(bytes)) : text(bytes);
    }

    /** Whether the output may still have a reader. */
    boolean hasReader() {
        return !(out() instanceof StandardOutput output) || output.hasReader();
    }

    /**
     * Adds a key or value to an object: as text, or as digits in another field if it is no text.
     */
    Json put(Json object, String name, Bytes bytes) {
        String text = text(bytes);
        return ByteText.isText(text)
                ? object.put(name, text)
                : object.put(name, null).put(name + "Hex", bytes.toHex());
    }
}
