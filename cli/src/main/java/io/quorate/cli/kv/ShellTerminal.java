package io.quorate.cli.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jline.reader.Completer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/** Interactive input of a shell, with line editing, completion and a persistent history. */
final class ShellTerminal implements ShellLines {

    private static final int HISTORY_LINES_MAX = 1_000;

    private final Terminal terminal;
    private final LineReader reader;

    private ShellTerminal(Terminal terminal, LineReader reader) {
        this.terminal = terminal;
        this.reader = reader;
        // Ctrl-C while a command runs ends the command and not the shell.
        Thread worker = Thread.currentThread();
        terminal.handle(Terminal.Signal.INT, signal -> worker.interrupt());
    }

    /** Opens the terminal of this process; empty if the input is not a terminal. */
    static Optional<ShellTerminal> open(Completer completer, Path history) throws IOException {
        Terminal terminal;
        try {
            terminal = TerminalBuilder.builder().system(true).dumb(false).build();
        } catch (IOException | IllegalStateException e) {
            // Input is a file or a pipe.
            return Optional.empty();
        }
        return Optional.of(on(terminal, completer, history));
    }

    /** Reads lines from the given terminal, and keeps them in the file {@code history}. */
    static ShellTerminal on(Terminal terminal, Completer completer, Path history) {
        DefaultParser parser = new DefaultParser();
        // Turn off JLine's escape handling: LineTokenizer handles quotes and escapes itself.
        parser.setEscapeChars(null);
        LineReaderBuilder builder = LineReaderBuilder.builder()
                .terminal(terminal)
                .completer(completer)
                .parser(parser)
                .variable(LineReader.HISTORY_SIZE, HISTORY_LINES_MAX)
                .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_LINES_MAX)
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.HISTORY_TIMESTAMPED, false)
                .history(new ShellHistory());
        ShellHistory.usable(history).ifPresent(file -> builder.variable(LineReader.HISTORY_FILE, file));
        return new ShellTerminal(terminal, builder.build());
    }

    @Override
    public @Nullable String next(String prompt) {
        try {
            return reader.readLine(prompt);
        } catch (UserInterruptException e) {
            return "";
        } catch (EndOfFileException e) {
            return null;
        }
    }

    @Override
    public boolean isInteractive() {
        return true;
    }

    @Override
    public void close() throws IOException {
        try {
            reader.getHistory().save();
        } catch (IOException e) {
            // Ignore the failure: the only effect is that the next shell lacks this history.
        } finally {
            terminal.close();
        }
    }
}
