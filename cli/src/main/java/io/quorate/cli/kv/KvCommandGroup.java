package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.Subcommands;
import io.quorate.cli.command.Terminal;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Warning;
import io.quorate.kv.KvStore;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvTransaction;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** {@code quorate kv}: the options, the connection and the output that its subcommands share. */
@Command(
        name = "kv",
        description = {
            "Reads and writes keys of a running server.",
            "Keys and values are taken as typed. Put a key that looks like an option "
                    + "after --, as in 'quorate kv get -- --help'.",
            "On a terminal, unprintable data is quoted with the escapes of 'quorate kv "
                    + "commit'; a file or pipe gets the raw bytes."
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

    private static final String VERBOSE = "--verbose";

    @Mixin
    private Endpoints endpoints = new Endpoints();

    @Option(
            names = KvSubcommand.FAMILY,
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The column family (default: ${DEFAULT-VALUE}).")
    private String columnFamily = KvStore.DEFAULT_COLUMN_FAMILY;

    @Option(
            names = KvSubcommand.HEX,
            scope = ScopeType.INHERIT,
            description = "Keys and values are given and shown as hexadecimal digits.")
    private boolean hex;

    @Option(
            names = "--json",
            scope = ScopeType.INHERIT,
            description = "Prints one JSON object. A binary key or value is null there, and is given "
                    + "in keyHex or valueHex instead.")
    boolean json;

    /** The shell that runs this command as one of its lines; null on the command line. */
    private final @Nullable Shell shell;

    KvCommandGroup() {
        this.shell = null;
    }

    /** Creates the group for one line of a shell, with the options that opened the shell. */
    KvCommandGroup(KvCommandGroup settings, Shell shell) {
        this.shell = shell;
        this.endpoints = settings.endpoints.forShellLine();
        this.columnFamily = shell.family();
    }

    /**
     * Applies the flags with which the shell was opened to one of its command lines. This runs after parsing: if a flag
     * were already on, picocli would toggle it off when the line repeats it.
     *
     * @throws UsageException if the line names other servers than the shell
     */
    void inherit(KvCommandGroup settings) {
        hex |= settings.hex;
        json |= settings.json && !given().has("--output");
        if (settings.given().has(VERBOSE)) {
            spec.findOption(VERBOSE).setValue(true);
        }
        if (endpoints.isGiven()) {
            throw new UsageException("the options that name the servers are given only once, when the shell is opened");
        }
    }

    /** The options that were given to the subcommand that runs, or to this group. */
    GivenOptions given() {
        List<CommandLine> commands = spec.commandLine().getParseResult().asCommandLineList();
        return GivenOptions.of(commands.get(commands.size() - 1).getCommandSpec());
    }

    void warn(String text) {
        Warning.print(err(), text);
    }

    boolean isHex() {
        return hex;
    }

    /**
     * Opens the connection of a shell. Checks that the nodes belong to the expected cluster, since the shell may write.
     */
    KvClient connectShell() {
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

    /**
     * Runs a shell line, whose calls share one timeout. Afterwards each call gets the full timeout again, which tab
     * completion needs.
     */
    int underOneTimeout(IntSupplier line) {
        endpoints.restartTimeout();
        try {
            return line.getAsInt();
        } finally {
            endpoints.limitEachCall();
        }
    }

    /** The client config in effect, which in a shell is that of the shell. */
    KvClientConfig config() {
        return endpoints.effective().config();
    }

    String columnFamily() {
        return columnFamily;
    }

    /** Whether {@code --cf} was given. */
    boolean isFamilyGiven() {
        return given().has(KvSubcommand.FAMILY);
    }

    /**
     * The column family that {@code --cf} or the shell has selected; empty if {@code --cf} was not given and the
     * default column family is in effect.
     */
    Optional<String> chosenFamily() {
        return Optional.of(columnFamily).filter(name -> isFamilyGiven() || !name.equals(KvStore.DEFAULT_COLUMN_FAMILY));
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

    /** The open transaction of the shell; empty if there is none, or no shell. */
    Optional<KvTransaction> transaction() {
        return shell == null ? Optional.empty() : shell.transaction();
    }

    /** Throws a {@link UsageException} about {@code what} if the shell has an open transaction. */
    void requireNoTransaction(String what) {
        if (transaction().isPresent()) {
            throw new UsageException(what + " is not possible in a transaction; commit or abort it first");
        }
    }

    /** Warns that {@code what} does not see the writes of the shell's open transaction. */
    void warnInTransaction(String what) {
        if (transaction().isPresent()) {
            warn(what + " is no part of the transaction, and does not see its writes");
        }
    }

    /** Runs a write, after checking that the nodes belong to the expected cluster. */
    <T> T write(Function<KvClient, T> calls) {
        return request(client -> {
            if (shell == null) {
                endpoints.requireSameCluster(client);
            }
            return calls.apply(client);
        });
    }

    /** Like {@link #write}, for a write in several calls, each of which gets the full timeout. */
    <T> T writeInParts(Function<KvClient, T> calls) {
        endpoints.limitEachCall();
        return write(calls);
    }

    /** Like {@link #request}, for a read in several calls, each of which gets the full timeout. */
    <T> T readInParts(Function<KvClient, T> calls) {
        endpoints.limitEachCall();
        return request(calls);
    }

    /** Runs a request over a new connection, or over the shell's connection. */
    <T> T request(Function<KvClient, T> calls) {
        if (shell != null) {

            return calls.apply(shell.client());
        }
        try (KvClient client = endpoints.connect()) {
            return calls.apply(client);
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
    }

    /** Prints text as a line, and binary data unchanged. On a terminal, escapes what is invisible. */
    void printValue(Bytes value) {
        String text = text(value);
        if (Terminal.isTerminal(out())) {
            // Newlines and tabs need no escaping in a value that is printed on its own.
            String line = text.replace('\n', ' ').replace('\t', ' ');
            print(LineTokenizer.shown(line).equals(line) ? text : LineTokenizer.shown(text));
        } else if (ByteText.isText(text)) {
            print(text);
        } else {
            out().print(text);
            out().flush();
        }
    }

    void reportMissing(String key) {
        err().println("quorate: there is no key '" + LineTokenizer.shown(key) + "'");
    }

    /** Prints the result of a command: the object with {@code --json}, otherwise the text. */
    void print(Json object, String text) {
        print(json ? object : text);
    }

    /** Prints the result of a write, after {@code OK}. */
    void printDone(Json object, String result) {
        print(object, "OK, " + result);
    }

    /** Converts an argument to a key or value; with {@code --hex}, from hexadecimal digits. */
    Bytes bytes(String text) {
        if (!hex) {
            return Bytes.wrap(ByteText.bytes(text));
        }
        try {
            return Bytes.wrap(HexFormat.of().parseHex(text));
        } catch (IllegalArgumentException e) {
            throw new UsageException("'" + text + "' does not consist of pairs of hexadecimal digits");
        }
    }

    /** Converts a key or value to the form in which it is typed: the inverse of {@link #bytes}. */
    String text(Bytes bytes) {
        return hex ? bytes.toHex() : ByteText.of(bytes.toByteArray());
    }

    /** A key or value as a field in a line: escaped on a terminal, and otherwise exact. */
    String shown(Bytes bytes) {
        return Terminal.isTerminal(out()) ? LineTokenizer.shown(text(bytes)) : text(bytes);
    }

    /**
     * Adds a key or value to a JSON object, as the text field {@code name}. If it is not valid text, that field is
     * null, and the field {@code name + "Hex"} holds it in hexadecimal.
     */
    Json put(Json object, String name, Bytes bytes) {
        String text = text(bytes);
        return ByteText.isText(text)
                ? object.put(name, text)
                : object.put(name, null).put(name + "Hex", bytes.toHex());
    }
}
