package io.quorate.cli.command;

import io.quorate.admin.json.Json;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The base of the commands. {@link #call} returns the {@link ExitCode}; {@link CommandRunner} reports any exception,
 * and adds {@code --help} and the other common options.
 */
public abstract class BaseCommand implements Callable<Integer> {
    /** Set by picocli. */
    @Spec
    protected CommandSpec spec = CommandSpec.create();

    /** Standard output: the result of the command. */
    public final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Flushes the output, and aborts the command if it can no longer be written. */
    public final void requireOutput() {
        if (out().checkError()) {
            throw new OutputLostException();
        }
    }

    /** Standard error: progress, warnings and errors. */
    public final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Whether {@code --json} was given. */
    public final boolean json() {
        return CommonOptions.isSet(spec, CommonOptions.JSON);
    }

    /** Prints the result: the object with {@code --json}, otherwise the line of text. */
    protected final void report(Json object, String text) {
        out().println(json() ? object : text);
    }

    /** Prints the object with {@code --json}, and otherwise runs {@code printText}. */
    protected final void report(Json object, Runnable printText) {
        if (json()) {
            out().println(object);
        } else {
            printText.run();
        }
    }

    /**
     * Prints a line that suggests commands. In them, {@code quorate} is replaced by the name that the user typed, such
     * as {@code ./quorate}.
     */
    protected final void printHint(String line) {
        out().println(TypedName.in(line));
    }
}
