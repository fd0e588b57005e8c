package io.quorate.cli.command;

import java.time.Duration;
import java.util.Locale;

/** Formats counts, sizes and durations in a short, readable form. */
public final class Amount {

    private static final String[] SIZES = {"B", "kB", "MB", "GB", "TB", "PB"};
    private static final int THOUSAND = 1_000;

    private Amount() {}

    /** A number of things, such as {@code 1 entry} or {@code 2 entries}. */
    public static String of(long count, String plural) {
        return count + " " + unit(count, plural);
    }

    /** The singular of a regular plural if the count is 1, otherwise the plural. */
    static String unit(long count, String plural) {
        return count == 1 ? plural.replaceFirst("ies\\b", "ys").replaceFirst("s\\b", "") : plural;
    }

    /** A number of bytes, such as {@code 12 MB}. */
    public static String ofBytes(long bytes) {
        double left = bytes;
        int size = 0;
        while (left >= THOUSAND - 0.5 && size < SIZES.length - 1) {
            left /= THOUSAND;
            size++;
        }
        boolean isShort = size > 0 && left < 9.95;
        return String.format(Locale.ROOT, isShort ? "%.1f %s" : "%.0f %s", left, SIZES[size]);
    }

    /** A short time, such as {@code 35 µs} or {@code 1.2 ms}. */
    public static String ofMicros(long micros) {
        if (micros < THOUSAND) {
            return micros + " µs";
        }
        boolean isShort = micros < 10 * THOUSAND;
        return String.format(Locale.ROOT, isShort ? "%.1f ms" : "%.0f ms", micros / 1e3);
    }

    /**
     * Formats a duration, such as {@code 3 min}. Uses the largest of days, hours and minutes in which the number is at
     * least 2, and otherwise seconds.
     */
    public static String ofTime(Duration time) {
        if (time.toDays() >= 2) {
            return time.toDays() + " d";
        }
        if (time.toHours() >= 2) {
            return time.toHours() + " h";
        }
        return time.toMinutes() >= 2 ? time.toMinutes() + " min" : time.toSeconds() + " s";
    }

    /** Like {@link #ofTime}, but in milliseconds if it is less than a second. */
    public static String ofShortTime(Duration time) {
        return time.toSeconds() < 1 ? time.toMillis() + " ms" : ofTime(time);
    }

    /** A time in the past, such as {@code 300 ms ago} or {@code 3 min ago}. */
    public static String ago(Duration time) {
        return ofShortTime(time) + " ago";
    }
}
