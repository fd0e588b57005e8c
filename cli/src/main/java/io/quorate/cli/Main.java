package io.quorate.cli;

import io.quorate.cli.cluster.ClusterCommandGroup;
import io.quorate.cli.cluster.StatusCommand;
import io.quorate.cli.cluster.TopCommand;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.StandardOutput;
import io.quorate.cli.command.Subcommands;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.demo.DemoCommand;
import io.quorate.cli.kv.KvCommandGroup;
import io.quorate.cli.kv.OptionLikeKeys;
import io.quorate.cli.migrate.MigrateCommandGroup;
import io.quorate.cli.namespace.NamespaceCommandGroup;
import io.quorate.cli.user.PolicyCommandGroup;
import io.quorate.cli.user.UserCommandGroup;
import io.quorate.server.config.Version;
import io.quorate.server.log.Logging;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

/** The {@code quorate} command: runs, queries and tests key-value servers. */
@Command(
        name = "quorate",
        description = "Runs, queries and tests replicated key-value servers.",
        versionProvider = Main.VersionText.class,
        footer = {
            "  quorate up",
            "  quorate kv put greeting hello",
            "  quorate status",
            "  quorate down",
            "  quorate demo --kill-leader"
        })
public final class Main extends BaseCommand implements Subcommands.Group {

    @Override
    public Subcommands subcommands() {
        return new Subcommands()
                .with("up", UpCommand.class)
                .with("down", DownCommand.class)
                .with("status", StatusCommand.class)
                .with("top", TopCommand.class)
                .with("kv", KvCommandGroup.class)
                .with("cluster", ClusterCommandGroup.class)
                .with("namespace", NamespaceCommandGroup.class)
                .with("user", UserCommandGroup.class)
                .with("policy", PolicyCommandGroup.class)
                .with("migrate", MigrateCommandGroup.class)
                .with("demo", DemoCommand.class)
                .with("init", InitCommand.class)
                .with("serve", ServeCommand.class)
                .with("config", ConfigCommand.class)
                .with("token", TokenCommand.class)
                .with("tls", TlsCommand.class)
                .with("wal", WalCommand.class)
                .with("completion", CompletionCommand.class)
                .with("manual", ManualCommand.class)
                .with("help", HelpCommand.class)
                .with("version", VersionCommand.class);
    }

    @Override
    public Integer call() {
        throw new CommandLine.ParameterException(spec.commandLine(), "Name a command.");
    }

    /** Runs the command, and exits with its exit code. */
    public static void main(String[] args) {
        // Scripts parse the output, so it must not depend on the locale.
        Locale.setDefault(Locale.ROOT);
        // Speed up the start: without these two properties, picocli searches every jar for Groovy,
        // and loads converters that no option needs.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java[.].*");
        if (ClientPreload.isClientCommand(args)) {
            ClientPreload.start();
        } else {
            DnsCache.disable();
            Logging.bridge();
        }
        if (TrainingRun.isRequested()) {
            System.exit(new TrainingRun().run(ClientPreload.isClientCommand(args)));
        }
        StandardOutput out = StandardOutput.open();
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        int exit = runRaw(out, err, args);
        out.flush();
        if (out.failure().isPresent() && !out.wasClosedByReader()) {
            exit = exit == ExitCode.DONE ? ExitCode.FAILED : exit;
            err.println("quorate: the output cannot be written: "
                    + CommandRunner.message(out.failure().get()));
        }
        err.flush();
        System.exit(exit);
    }

    static int runRaw(PrintWriter out, PrintWriter err, String... args) {
        try {
            return run(out, err, RawArguments.of(args));
        } catch (UsageException e) {
            err.println("quorate: " + e.getMessage());
            return ExitCode.USAGE;
        }
    }

    /** Runs the command, and returns its exit code. */
    public static int run(PrintWriter out, PrintWriter err, String... args) {
        List<String> words = List.of(args);
        Main main = new Main();
        CommandLine one = new CommandLine(main);
        if (words.equals(List.of("--version"))
                || (main.subcommands().isNamedIn(words) && Subcommands.addNamed(one, words))) {
            one.setCommandName(TypedName.get());
            CommandRunner.prepareToRun(one, out, err);
            String[] marked = OptionLikeKeys.marked(one, args);
            if (isRequest(one, marked)) {
                return one.execute(marked);
            }
        }
        // Help, and suggestions after a typing error, need all commands below the named one.
        CommandLine all = withAllBelow(leadingNames(one, words), out, err);
        return all.execute(OptionLikeKeys.marked(all, args));
    }

    /** The first word, and those directly after it that name its subcommands. */
    private static List<String> leadingNames(CommandLine root, List<String> words) {
        CommandLine command = root;
        int count = 0;
        for (String word : words) {
            command = command.getSubcommands().get(word);
            if (command == null) {
                return words.subList(0, Math.max(1, count));
            }
            count++;
        }
        return words;
    }

    /** Builds the complete tree of commands, including each {@link Subcommand} of a plugin. */
    static CommandLine withAll(PrintWriter out, PrintWriter err) {
        return withAllBelow(List.of(), out, err);
    }

    /** As {@link #withAll}, but leaves out the built-in commands if {@code path} names another one. */
    private static CommandLine withAllBelow(List<String> path, PrintWriter out, PrintWriter err) {
        CommandLine all = new CommandLine(new Main());
        List<CommandLine> plugins = new ArrayList<>();
        for (Subcommand plugin : ServiceLoader.load(Subcommand.class)) {
            plugins.add(new CommandLine(plugin.command()));
        }
        if (plugins.stream().noneMatch(plugin -> path.indexOf(plugin.getCommandName()) == 0)) {
            Subcommands.addNamed(all, path);
        }
        plugins.forEach(all::addSubcommand);
        Map<String, String> codes = new LinkedHashMap<>();
        for (int code = 0; code < ExitCode.MEANINGS.size(); code++) {
            codes.put(Integer.toString(code), ExitCode.MEANINGS.get(code));
        }
        all.getCommandSpec()
                .usageMessage()
                .exitCodeListHeading("%nExit codes:%n")
                .exitCodeList(codes);
        all.setCommandName(TypedName.get());
        return CommandRunner.prepare(all, out, err);
    }

    /** Whether the arguments are valid, and do not ask for help. */
    private static boolean isRequest(CommandLine line, String... words) {
        try {
            return !Subcommands.parse(line, words).isUsageHelpRequested();
        } catch (CommandLine.ParameterException e) {
            return false;
        }
    }

    /** The text that {@code --version} prints. */
    static final class VersionText implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"quorate " + Version.TEXT};
        }
    }
}
