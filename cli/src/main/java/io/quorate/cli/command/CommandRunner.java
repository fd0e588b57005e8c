package io.quorate.cli.command;

import io.quorate.admin.json.Json;
import io.quorate.api.internal.FutureFailure;
import io.quorate.api.internal.TypedText;
import io.quorate.config.reader.Similar;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Configures picocli, and turns the failures of commands into messages and exit codes. */
public final class CommandRunner {

    private CommandRunner() {}

    /** Sets up a command tree: output streams, common options, help layout and error handling. */
    public static CommandLine prepare(CommandLine line, PrintWriter out, PrintWriter err) {
        HelpText.applyTo(line);
        return prepareToRun(line, out, err);
    }

    /** Like {@link #prepare}, without the help layout, which saves time at startup. */
    public static CommandLine prepareToRun(CommandLine line, PrintWriter out, PrintWriter err) {
        CommonOptions.addTo(line);
        line.setOut(out);
        line.setErr(err);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        // An argument such as @name is a key or value, not a file with more arguments.
        line.setExpandAtFiles(false);
        line.registerConverter(Path.class, new Paths());
        line.setParameterExceptionHandler(new ParseErrors());
        line.setExecutionExceptionHandler(new Failures());
        line.setExecutionStrategy(new CheckingOptions());
        return line;
    }

    // These are classes instead of lambdas, to start faster: the JVM cannot store lambdas for
    // picocli's interfaces in its class data sharing archive.

    private static final class Paths implements ITypeConverter<Path> {
        @Override
        public Path convert(String text) {
            return path(text);
        }
    }

    private static final class CheckingOptions implements IExecutionStrategy {
        @Override
        public int execute(ParseResult parsed) {
            Integer help = CommandLine.executeHelpRequest(parsed);
            if (help != null) {
                return help;
            }
            TypedArguments.respell(parsed);
            List<CommandLine> commands = parsed.asCommandLineList();
            CommandSpec command = commands.get(commands.size() - 1).getCommandSpec();
            try {
                Endpoints.of(command).ifPresent(endpoints -> endpoints.requireUseOfNamespace(command));
            } catch (UsageException e) {
                throw new CommandLine.ExecutionException(command.commandLine(), e.getMessage(), e);
            }
            GivenOptions given = GivenOptions.of(command);
            given.keepRepeatedFlags();
            given.warnAboutIgnored();
            return new CommandLine.RunLast().execute(parsed);
        }
    }

    private static final class ParseErrors implements IParameterExceptionHandler {
        @Override
        public int handleParseException(ParameterException mistake, String[] words) {
            return reportParseError(mistake, words);
        }
    }

    private static final class Failures implements IExecutionExceptionHandler {
        @Override
        public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
            return failed(failure, command);
        }
    }

    private static int reportParseError(ParameterException mistake, String... words) {
        CommandLine command = mistake.getCommandLine();
        PrintWriter err = command.getErr();
        if (words.length == 0) {
            command.usage(err);
            return ExitCode.USAGE;
        }
        CommandSpec spec = command.getCommandSpec();
        String help = "; see '" + spec.qualifiedName() + " --help'";
        Failure failure = Failure.usage(describe(mistake) + pasted(mistake) + help);
        print(failure, command, CommonOptions.asksForJson(spec, words), new Json());
        similar(mistake)
                .ifPresentOrElse(
                        meant -> err.println("Did you mean: " + meant + "?"),
                        () -> UnmatchedArgumentException.printSuggestions(mistake, err));
        return ExitCode.USAGE;
    }

    /**
     * The message of a parse error. For an unexpected argument, it quotes the argument, whereas picocli's own message
     * gives its index.
     */
    private static String describe(ParameterException mistake) {
        if (!(mistake instanceof UnmatchedArgumentException unmatched)
                || unmatched.isUnknownOption()
                || unmatched.getUnmatched().isEmpty()) {
            return message(mistake);
        }
        String word = "'" + unmatched.getUnmatched().get(0) + "'";
        return mistake.getCommandLine().getSubcommands().isEmpty()
                ? word + " is an argument too many"
                : "there is no command " + word;
    }

    /** Names a character of the offending argument that looks like a space, or like nothing. */
    private static String pasted(ParameterException mistake) {
        return TypedText.firstUnusual(describe(mistake))
                .map(what -> "; it has the character " + what + ": type it again")
                .orElse("");
    }

    /** The subcommand that the user probably meant. For options, picocli has its own suggestions. */
    private static Optional<String> similar(ParameterException mistake) {
        return mistake instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()
                ? Similar.among(
                        mistake.getCommandLine().getSubcommands().keySet(),
                        unmatched.getUnmatched().get(0))
                : Optional.empty();
    }

    /** Reports a failure, and returns the exit code. */
    public static int failed(Throwable thrown, CommandLine command) {
        return failed(thrown, command, new Json());
    }

    /**
     * Reports a failure, and returns the exit code.
     *
     * @param known partial results to include in the JSON output
     */
    public static int failed(Throwable thrown, CommandLine command, Json known) {
        if (thrown instanceof OutputLostException) {
            return ExitCode.FAILED;
        }
        CommandSpec spec = command.getCommandSpec();
        Failure failure = Failure.of(thrown);
        if (failure.unanswered()) {
            failure = Endpoints.of(spec)
                    .map(Endpoints::diagnose)
                    .map(failure::withMessage)
                    .orElse(failure);
        }
        print(failure, command, CommonOptions.isSet(spec, CommonOptions.JSON), known);
        if (isVerbose(spec)) {
            thrown.printStackTrace(command.getErr());
        }
        return failure.exit();
    }

    /** Whether {@code --verbose} is set for a command, or for a group above it. */
    private static boolean isVerbose(CommandSpec command) {
        return CommonOptions.isSet(command, CommonOptions.VERBOSE)
                || (command.parent() != null && isVerbose(command.parent()));
    }

    /** Prints a failure on standard error, and with {@code --json} also on standard output. */
    private static void print(Failure failure, CommandLine command, boolean json, Json known) {
        Failure typed = failure.withMessage(TypedName.in(failure.message()));
        command.getErr().println("quorate: " + typed.message());
        if (json) {
            command.getOut().println(known.put("error", typed.json()));
        }
    }

    /** Converts an argument to a path. Rejects an empty one, which would be the working directory. */
    private static Path path(String text) {
        if (text.isEmpty()) {
            throw new TypeConversionException("the path is empty");
        }
        try {
            // Shells do not expand the tilde in arguments such as --dir=~/cluster.
            boolean isInHome = text.startsWith("~/") && !Files.exists(Path.of("~"));
            return isInHome ? Path.of(System.getProperty("user.home"), text.substring(2)) : Path.of(text);
        } catch (InvalidPathException e) {
            throw new TypeConversionException("'"
                    + text
                    + "' cannot be a path here: choose a locale with UTF-8, such as"
                    + " LC_ALL=en_US.UTF-8");
        }
    }

    /** The message of a failure, without the exceptions that futures wrap around it. */
    public static String message(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof FileSystemException file && file.getReason() == null) {
            return file.getFile() + ": " + reason(file);
        }
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    /** A readable reason for file system exceptions that express it only by their class. */
    private static String reason(FileSystemException failure) {
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (failure instanceof NoSuchFileException) {
            return "no such file or folder";
        }
        if (failure instanceof FileAlreadyExistsException) {
            return "the file exists already";
        }
        return failure instanceof DirectoryNotEmptyException
                ? "the folder is not empty"
                : failure.getClass().getSimpleName();
    }

    /** The error for a command such as {@code kv} that was given no subcommand. */
    public static UsageException noCommandNamed(CommandSpec group) {
        return new UsageException(
                "name a command: " + String.join(", ", group.subcommands().keySet()) + "; see --help");
    }
}
