package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.Subcommands;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvTransaction;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;

/**
 * Runs the commands of {@code quorate kv} line by line, over one connection. All reads and writes between {@code begin}
 * and {@code commit} are one transaction.
 */
final class Shell implements AutoCloseable {

    /** The shell's own commands, beside those of {@code quorate kv}. */
    static final List<String> OWN = List.of("begin", "commit", "abort", "use", "help", "exit", "quit");

    private static final String HELP = """
            Commands are those of 'quorate kv'; 'help COMMAND' describes one.
              COMMANDS
            And only here:
              begin         starts a transaction, which ends with
              commit        applies it atomically (exit code 3 on a conflict), or
              abort         discards it
              use NAME      selects the column family for later commands
              help, exit
            Words are separated by blanks, or enclosed in quotation marks, which allow the escapes
            \\n, \\t, \\", \\\\ and \\xHH for any byte. # begins a comment. For example:
              put greeting "hello world"
              get greeting
              range a z --limit 10 --reverse
              begin
              put account-1 90
              put account-2 110
              commit
            """;

    private final KvCommandGroup settings;
    private final PrintWriter out;
    private final PrintWriter err;
    private final KvClient client;
    private String family;
    private @Nullable KvTransaction transaction;

    /** Connects to the cluster, with the options in {@code settings}. */
    Shell(KvCommandGroup settings, PrintWriter out, PrintWriter err) {
        this.settings = settings;
        this.out = out;
        this.err = err;
        this.client = settings.connectShell();
        this.family = settings.columnFamily();
    }

    KvClient client() {
        return client;
    }

    /** The column family for commands without {@code --cf}. */
    String family() {
        return family;
    }

    /** Converts a typed word to a key. */
    Bytes bytes(String text) {
        return settings.bytes(text);
    }

    /** Converts a key to the form in which it is typed. */
    String text(Bytes bytes) {
        return settings.text(bytes);
    }

    /** The open transaction, if there is one. */
    Optional<KvTransaction> transaction() {
        return Optional.ofNullable(transaction);
    }

    /** Runs all lines, and returns the exit code of the last one that ran. */
    int run(ShellLines lines) throws IOException {
        int code = ExitCode.DONE;
        boolean isEmpty = true;
        while (true) {
            List<String> words;
            try {
                String line = lines.next(transaction == null ? "quorate> " : "quorate*> ");
                if (line == null) {
                    return end(isEmpty && !lines.isInteractive() ? empty() : code);
                }
                words = LineTokenizer.of(line);
                isEmpty = isEmpty && words.isEmpty();
            } catch (UsageException e) {
                refuse(e.getMessage());
                words = null;
            }
            if (words != null && isEnd(words)) {
                return end(code);
            }
            code = words == null ? ExitCode.USAGE : perform(words, code);
            err.flush();
            if (out.checkError()) {
                abandon();
                return code == ExitCode.DONE ? ExitCode.FAILED : code;
            }
            // Clear the interrupt of a Ctrl-C, so that it does not abort the next command too.
            boolean interrupted = Thread.interrupted();
            if (code != ExitCode.DONE && !lines.isInteractive() && !interrupted) {
                abandon();
                return code;
            }
        }
    }

    /** Reports empty input as an error, since the program that pipes its output into this one may have failed. */
    private int empty() {
        return refuse("the input has no command");
    }

    private static boolean isEnd(List<String> words) {
        return words.size() == 1 && (words.get(0).equals("exit") || words.get(0).equals("quit"));
    }

    private int end(int code) {
        return abandon() ? ExitCode.FAILED : code;
    }

    /** Drops a transaction that was not committed; returns whether there was one. */
    private boolean abandon() {
        if (transaction == null) {
            return false;
        }
        transaction = null;
        err.println("quorate: the transaction was not committed, and has no effect");
        return true;
    }

    private int perform(List<String> words, int before) {
        return words.isEmpty() ? before : settings.underOneTimeout(() -> perform(words));
    }

    private int perform(List<String> words) {
        try {
            return switch (words.get(0)) {
                case "begin" -> begin(words);
                case "abort" -> abort(words);
                case "commit" -> words.size() == 1 ? commit() : command(words);
                case "use" -> use(words);
                case "help" -> help(words);
                default -> command(words);
            };
        } catch (UsageException e) {
            return refuse(e.getMessage());
        }
    }

    /** Reports wrong usage, and returns its exit code. */
    private int refuse(@Nullable String problem) {
        Failure failure = Failure.of(new UsageException(String.valueOf(problem)));
        err.println("quorate: " + failure.message());
        if (settings.json) {
            out.println(new Json().put("error", failure.json()));
        }
        return failure.exit();
    }

    private static void requireAlone(List<String> words) {
        if (words.size() > 1) {
            throw new UsageException("'" + words.get(0) + "' takes no words");
        }
    }

    private int begin(List<String> words) {
        requireAlone(words);
        if (transaction != null) {
            throw new UsageException("a transaction has begun; commit or abort it first");
        }
        transaction = client.transaction();
        return ExitCode.DONE;
    }

    private KvTransaction requireTransaction() {
        if (transaction == null) {
            throw new UsageException("no transaction has begun");
        }
        return transaction;
    }

    private int abort(List<String> words) {
        requireAlone(words);
        requireTransaction();
        transaction = null;
        out.println(settings.json ? new Json().put("aborted", true) : "aborted");
        return ExitCode.DONE;
    }

    private int commit() {
        KvTransaction ended = requireTransaction();
        transaction = null;
        return new CommitPrinter(settings.json(), out, err)
                .run(() -> ended.done(true, ended.commit().join()));
    }

    private int use(List<String> words) {
        if (words.size() != 2) {
            throw new UsageException("'use' takes the name of a column family");
        }
        family = words.get(1);
        return ExitCode.DONE;
    }

    private int help(List<String> words) {
        CommandLine line = line();
        if (words.size() == 1) {
            TreeSet<String> names = new TreeSet<>(line.getSubcommands().keySet());
            names.remove("shell");
            out.print(HELP.replace("COMMANDS", String.join(" ", names)));
            return ExitCode.DONE;
        }
        if (words.size() > 2) {
            throw new UsageException("'help' takes one command");
        }
        CommandLine one = line.getSubcommands().get(words.get(1));
        if (one == null) {
            throw new UsageException("there is no command '" + words.get(1) + "'; see 'help'");
        }
        one.usage(out);
        return ExitCode.DONE;
    }

    /** Creates a parser for one line. */
    CommandLine line() {
        return parser(List.of());
    }

    /** Creates a parser with only the command that {@code first} names, or else with all. */
    private CommandLine parser(List<String> first) {
        KvCommandGroup group = new KvCommandGroup(settings, this);
        CommandLine line = new CommandLine(group);
        Subcommands.addNamed(line, first);
        CommandRunner.prepare(line, out, err);
        line.setParameterExceptionHandler((mistake, words) -> refuse(mistake.getMessage() + "; see 'help'"));
        IExecutionStrategy run = line.getExecutionStrategy();
        line.setExecutionStrategy(parsed -> {
            try {
                group.inherit(settings);
            } catch (UsageException e) {
                return refuse(e.getMessage());
            }
            return run.execute(parsed);
        });
        return line;
    }

    private int command(List<String> words) {
        if (words.get(0).equals("shell")) {
            throw new UsageException("this is a shell already");
        }
        CommandLine line = parser(words.subList(0, 1));
        return line.execute(OptionLikeKeys.marked(line, words.toArray(new String[0])));
    }

    @Override
    public void close() {
        client.close();
    }
}
