package io.quorate.cli.local;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the tail of a log file, to which successive processes of a node append their output. */
public final class ServerOutput {

    private static final int BYTES_READ_MAX = 64 << 10;
    private static final int LINES_MAX = 5;

    /** The line with which nodes of older builds report why they exit. */
    private static final Pattern REASON =
            Pattern.compile("quorate: (?:node \\d+ has stopped[^:]*: )?(.+)");

    /** Part of the line with which nodes of older builds report their start. */
    private static final String STARTED = " serves clients at ";

    private ServerOutput() {}

    /** The last few lines of the file, for error messages. */
    public static String lastLines(Path log) {
        try {
            List<String> lines = tail(log);
            int from = Math.max(0, lines.size() - LINES_MAX);
            return String.join(System.lineSeparator(), lines.subList(from, lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /**
     * Why the last server exited, for nodes of older builds, which record no {@link ExitReason}.
     * Empty if it logged no reason, as when it was killed.
     */
    static Optional<String> reasonOfOlderBuild(Path log) {
        List<String> lines;
        try {
            lines = tail(log);
        } catch (IOException e) {
            return Optional.empty();
        }
        for (int i = lines.size() - 1; i >= 0 && !lines.get(i).contains(STARTED); i--) {
            Matcher reason = REASON.matcher(lines.get(i));
            if (reason.matches()) {
                return Optional.of(reason.group(1));
            }
        }
        return Optional.empty();
    }

    private static List<String> tail(Path log) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long from = Math.max(0, file.length() - BYTES_READ_MAX);
            byte[] read = new byte[(int) (file.length() - from)];
            file.seek(from);
            file.readFully(read);
            return new String(read, StandardCharsets.UTF_8).lines().toList();
        }
    }
}
