package io.quorate.cli.local;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Reads the tail of a log file, to which successive processes of a node append their output. */
public final class ServerOutput {

    private static final int BYTES_READ_MAX = 64 << 10;
    private static final int LINES_MAX = 5;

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
