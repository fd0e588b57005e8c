package io.quorate.bench.command;

import io.quorate.api.Providers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Checks of options. A failed check throws an {@link IllegalArgumentException} that names the option. */
public final class Checks {

    public static final int NODES_MAX = 9;

    private static final int ROUNDS_MAX = 1_000;
    private static final int SIZE_MAX = 1 << 20;
    private static final int OUTSTANDING_MAX = 16_384;
    private static final int RATE_MAX = 1_000_000;
    private static final long BYTES_IN_FLIGHT_MAX = 64 << 20;

    private Checks() {}

    public static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    public static void inRange(String option, long value, long min, long max) {
        require(value >= min && value <= max, option + " " + value + " is not between " + min + " and " + max);
    }

    /** Requires distinct numbers within a range; the list may be empty. */
    public static void allInRange(String option, List<Integer> values, int min, int max) {
        distinct(option, values);
        values.forEach(value -> inRange(option, value, min, max));
    }

    public static void notEmpty(String option, List<?> values) {
        require(!values.isEmpty(), option + " has no value");
    }

    /** Requires at least one value, and none twice. */
    public static void nonEmptySet(String option, List<?> values) {
        notEmpty(option, values);
        distinct(option, values);
    }

    private static void distinct(String option, List<?> values) {
        require(Set.copyOf(values).size() == values.size(), option + " has a value twice: " + values);
    }

    /** Checks {@code --sizes}, {@code --outstanding} and {@code --rates}. */
    public static void loads(List<Integer> sizes, List<Integer> outstanding, List<Integer> rates) {
        notEmpty("--sizes", sizes);
        allInRange("--sizes", sizes, 1, SIZE_MAX);
        allInRange("--outstanding", outstanding, 1, OUTSTANDING_MAX);
        allInRange("--rates", rates, 1, RATE_MAX);
        int size = Collections.max(sizes);
        for (int count : outstanding) {
            require(
                    (long) size * count <= BYTES_IN_FLIGHT_MAX,
                    String.format(
                            Locale.ROOT,
                            "--outstanding %d times --sizes %d is more than %d bytes",
                            count,
                            size,
                            BYTES_IN_FLIGHT_MAX));
        }
    }

    /** Checks the length of one measurement. */
    public static void stretch(Duration stretch) {
        require(stretch.toMillis() >= 1, "--seconds must be more than 0");
    }

    /** Checks the options of a benchmark that measures each case in several rounds. */
    public static void rounds(Duration stretch, int rounds, double confidence) {
        stretch(stretch);
        inRange("--rounds", rounds, 1, ROUNDS_MAX);
        require(confidence > 0 && confidence < 1, "--confidence " + confidence + " is not between 0 and 1");
    }

    public static void writableFolder(String option, Path folder) {
        require(
                Files.isDirectory(folder) && Files.isWritable(folder),
                option + " " + folder + " is not a writable folder");
    }

    /** Requires a transport that can connect nodes in different processes. */
    public static void crossesProcesses(String transport) {
        require(
                Providers.transports().named(transport).crossesProcesses(),
                "transport '" + transport + "' does not cross processes");
    }
}
