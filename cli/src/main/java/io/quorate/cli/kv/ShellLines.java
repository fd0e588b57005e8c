package io.quorate.cli.kv;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The input of a shell: a terminal, a file or a pipe. */
interface ShellLines extends AutoCloseable {

    /** The next line, or null at the end. Only a terminal shows the prompt. */
    @Nullable
    String next(String prompt) throws IOException;

    /** Whether the input is interactive, so that a failed command does not end the shell. */
    boolean isInteractive();

    @Override
    void close() throws IOException;

    /** Reads lines from a file or a pipe. Closing the result leaves that input open. */
    static ShellLines of(TextLines in) {
        return new ShellLines() {
            @Override
            public @Nullable String next(String prompt) throws IOException {
                return in.next();
            }

            @Override
            public boolean isInteractive() {
                return false;
            }

            @Override
            public void close() {}
        };
    }
}
