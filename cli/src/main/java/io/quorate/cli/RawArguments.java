package io.quorate.cli;

import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The arguments of this process as they were typed. Java decodes them by the encoding of the
 * locale, and puts U+FFFD where it cannot.
 */
final class RawArguments {

    private static final char UNKNOWN = '\uFFFD';
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private RawArguments() {}

    /**
     * The arguments; bytes that are no text are in the form of {@link ByteText}.
     *
     * @param decoded the arguments as Java decoded them
     * @throws UsageException if an argument was not decoded, and the system does not provide its
     *     bytes
     */
    static String[] of(String... decoded) {
        return of(COMMAND_LINE, decoded);
    }

    static String[] of(Path commandLine, String... decoded) {
        for (String argument : decoded) {
            if (argument.indexOf(UNKNOWN) >= 0) {
                return read(commandLine, argument, decoded.length);
            }
        }
        return decoded;
    }

    private static String[] read(Path commandLine, String unknown, int count) {
        try {
            // Each argument ends with a zero, which none contains.
            String all = new String(Files.readAllBytes(commandLine), StandardCharsets.ISO_8859_1);
            String[] words = all.split("\0", -1);
            int end = words.length - 1;
            return Arrays.stream(words, end - count, end)
                    .map(word -> ByteText.of(word.getBytes(StandardCharsets.ISO_8859_1)))
                    .toArray(String[]::new);
        } catch (IOException e) {
            throw new UsageException(
                    "'"
                            + unknown
                            + "' has letters that the locale does not know; choose one with UTF-8,"
                            + " such as LC_ALL=en_US.UTF-8, or give keys and values with --hex");
        }
    }
}
