package io.quorate.cli;

import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Recovers the exact bytes of the command-line arguments. The JVM decodes arguments in the locale's encoding, and
 * replaces undecodable bytes with U+FFFD.
 */
final class RawArguments {

    private static final char UNKNOWN = '\uFFFD';
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private RawArguments() {}

    /**
     * The arguments, with bytes that are not valid UTF-8 encoded as {@link ByteText}.
     *
     * @param decoded the arguments as Java decoded them
     * @throws UsageException if an argument was not decoded, and the system does not provide its bytes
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
            // Each argument is terminated by a NUL byte.
            String all = new String(Files.readAllBytes(commandLine), StandardCharsets.ISO_8859_1);
            String[] words = all.split("\0", -1);
            int end = words.length - 1;
            return Arrays.stream(words, end - count, end)
                    .map(word -> ByteText.of(word.getBytes(StandardCharsets.ISO_8859_1)))
                    .toArray(String[]::new);
        } catch (IOException e) {
            throw new UsageException("'"
                    + unknown
                    + "' has characters that the locale cannot decode; choose one with UTF-8, "
                    + "such as LC_ALL=en_US.UTF-8, or give keys and values with --hex");
        }
    }
}
