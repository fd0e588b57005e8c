package io.quorate.server.config;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mistake in a config.
 *
 * @param origin its location: {@code file:line:column}, an environment variable, or {@code --set}
 * @param key the wrong key
 * @param problem the mistake, and the correct form
 */
public record Mistake(String origin, String key, String problem) {

    /**
     * Orders mistakes by their line and column in the config file. Mistakes from other sources, such as environment
     * variables, come last.
     */
    static final Comparator<Mistake> IN_READING_ORDER = Comparator.comparing(
                    (Mistake mistake) -> !place(mistake).matches())
            .thenComparingInt(mistake -> numberOf(mistake, 1))
            .thenComparingInt(mistake -> numberOf(mistake, 2));

    private static final Pattern PLACE = Pattern.compile(".*:(\\d{1,9}):(\\d{1,9})");

    private static Matcher place(Mistake mistake) {
        return PLACE.matcher(mistake.origin);
    }

    private static int numberOf(Mistake mistake, int part) {
        Matcher place = place(mistake);
        return place.matches() ? Integer.parseInt(place.group(part)) : 0;
    }

    @Override
    public String toString() {
        return origin + ": " + key + " " + problem;
    }
}
