package io.quorate.cli;

/**
 * A subcommand of {@code quorate} that another jar contributes. {@link java.util.ServiceLoader} finds it, so it must be
 * public and have a public constructor without parameters.
 */
public interface Subcommand {

    /**
     * Creates the command: an object that is annotated with picocli's {@code @Command}, and is a
     * {@link java.util.concurrent.Callable} that returns the exit code.
     */
    Object command();
}
