package io.quorate.config.reader;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mistake in a config.
 *
 * @param origin its location: {@code file:line:column}, a variable, a property, or {@code --set}
 * @param key the wrong key
 * @param problem the mistake, and the correct form
 */
public record ConfigError(String origin, String key, String problem) {

    /**
     * Orders mistakes by their line and column in the config file. ConfigErrors from other sources, such as environment
     * variables, come last.
     */
    public static final Comparator<ConfigError> IN_READING_ORDER = Comparator.comparing(
                    (ConfigError mistake) -> !place(mistake).matches())
            .thenComparingInt(mistake -> numberOf(mistake, 1))
            .thenComparingInt(mistake -> numberOf(mistake, 2));

    private static final Pattern PLACE = Pattern.compile(".*:(\\d{1,9}):(\\d{1,9})");

    private static Matcher place(ConfigError mistake) {
        return PLACE.matcher(mistake.origin);
    }

    private static int numberOf(ConfigError mistake, int part) {
        Matcher place = place(mistake);
        return place.matches() ? Integer.parseInt(place.group(part)) : 0;
    }

    @Override
    public String toString() {
        return origin + ": " + key + " " + problem;
    }

    /**
     * Throws a {@link ConsensusException} with {@link ConsensusError.Invalid} that lists all mistakes, if there are
     * any.
     */
    public static void refuse(List<?> mistakes) {
        if (!mistakes.isEmpty()) {
            throw new ConsensusError.Invalid(summary(mistakes)).asException();
        }
    }

    /** A heading, and a line for each mistake. */
    public static String summary(List<?> mistakes) {
        StringBuilder text = new StringBuilder(mistakes.size() == 1 ? "1 mistake" : mistakes.size() + " mistakes");
        text.append(" in the config:");
        for (Object mistake : mistakes) {
            text.append(System.lineSeparator()).append("  ").append(mistake);
        }
        return text.toString();
    }
}
