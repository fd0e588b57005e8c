package io.quorate.bench.engine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Checks options; each method throws an {@link IllegalArgumentException} that names the option. */
public final class OptionRules {

    static final int NODES_MAX = 9;
    private static final int SIZE_MAX = 1 << 20;
    private static final int OUTSTANDING_MAX = 16_384;
    private static final int RATE_MAX = 1_000_000;
    private static final long BYTES_MAX = 64 << 20;

    private OptionRules() {}

    public static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }

    public static <T> List<T> once(String option, List<T> values) {
        require(
                values.stream().distinct().count() == values.size(),
                option + " has a value twice: " + values);
        return List.copyOf(values);
    }

    public static void inRange(String option, List<Integer> values, int max) {
        for (int value : values) {
            require(
                    value >= 1 && value <= max,
                    option + " " + value + " is not between 1 and " + max);
        }
    }

    /** Checks the sizes of commands, and how many are under way. */
    static void checkLoads(List<Integer> sizes, List<Integer> outstanding, List<Integer> rates) {
        require(!sizes.isEmpty(), "--sizes has no number");
        inRange("--sizes", sizes, SIZE_MAX);
        inRange("--outstanding", once("--outstanding", outstanding), OUTSTANDING_MAX);
        inRange("--rates", once("--rates", rates), RATE_MAX);
        for (int size : sizes) {
            for (int many : outstanding) {
                require(
                        (long) size * many <= BYTES_MAX,
                        "--outstanding "
                                + many
                                + " times --sizes "
                                + size
                                + " is more than "
                                + BYTES_MAX
                                + " bytes");
            }
        }
    }

    /** Checks how long and how often cases are measured. */
    static void checkRuns(Duration stretch, Duration warmUpMax, int rounds, double confidence) {
        require(stretch.toMillis() >= 1, "--seconds must be more than 0");
        require(!warmUpMax.isNegative(), "--warm-up is negative");
        require(rounds >= 1 && rounds <= 1_000, "--rounds " + rounds + " is not from 1 to 1000");
        require(
                confidence > 0 && confidence < 1,
                "--confidence " + confidence + " is not between 0 and 1");
    }

    public static void checkFolder(String option, Path directory) {
        require(
                Files.isDirectory(directory) && Files.isWritable(directory),
                option + " " + directory + " is no folder that can be written to");
    }
}
