package io.quorate.cli.local;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file in which a node that {@code quorate up} has started records why it exits. The next {@code up} reports the
 * reason. The file stays empty if the node is killed.
 */
public final class ExitReason implements AutoCloseable {
    private static final String FILE_PROPERTY = "quorate.exit.file";

    private final PrintWriter file;

    private ExitReason(Writer file) {
        this.file = new PrintWriter(file);
    }

    /** Empties the file for a new process, and returns the JVM option that tells the process the file's path. */
    static String prepare(Path file) throws IOException {
        Files.writeString(file, "");
        return "-D" + FILE_PROPERTY + "=" + file;
    }

    /**
     * Opens the file of this process. It stays open, since its folder may be moved while the node runs. A process that
     * {@code up} did not start records nothing.
     */
    public static ExitReason open() throws IOException {
        String file = System.getProperty(FILE_PROPERTY);
        return new ExitReason(file == null ? Writer.nullWriter() : Files.newBufferedWriter(Path.of(file)));
    }

    /** Records the reason. A failure to write it is ignored, since the log has it too. */
    public void record(String reason) {
        file.println(reason);
        file.flush();
    }

    /** The first line of the reason in a file; empty if none was recorded. */
    static Optional<String> read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .findFirst();
    }

    @Override
    public void close() {
        file.close();
    }
}
