package io.quorate.cli.command;

import io.quorate.api.NodeId;
import io.quorate.api.Setting;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses and checks values of options. */
public final class OptionValues {

    private static final double SECONDS_MAX = 86_400;

    private static final Pattern SIZE = Pattern.compile("(\\d+(?:\\.\\d+)?) ?(?:([kmgt])(i)?)?b?");
    private static final int DAYS_MAX = 36_500;

    private OptionValues() {}

    /**
     * Converts a number of seconds.
     *
     * @throws UsageException that names the option, if the number is negative or exceeds a day
     */
    public static Duration seconds(String option, double seconds) {
        if (!(seconds >= 0 && seconds <= SECONDS_MAX)) {
            throw new UsageException(option + " " + seconds + " is not between 0 and " + (long) SECONDS_MAX);
        }
        return Duration.ofNanos(Math.round(seconds * 1e9));
    }

    /**
     * Parses a duration such as {@code 500ms} or {@code 1.5h}; the default unit is seconds.
     *
     * @throws UsageException that names the option, unless it is a duration of at least 1 ms
     */
    public static Duration time(String option, String text) {
        String typed = text.strip().toLowerCase(Locale.ROOT);
        long millis = Setting.parseDuration(typed.matches("[\\d.]+") ? typed + "s" : typed)
                .map(Duration::toMillis)
                .orElse(0L);
        if (millis < 1) {
            throw new UsageException(
                    option + " takes a time of at least 1ms, such as 500ms, 30s, 5m, 2h or 7d, not '" + text + "'");
        }
        return Duration.ofMillis(millis);
    }

    /**
     * Parses a number of bytes such as {@code 500MB} or {@code 1.5GiB}.
     *
     * @throws UsageException that names the option, unless it is a size
     */
    public static long size(String option, String text) {
        Matcher parts = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (parts.matches()) {
            int power = parts.group(2) == null ? 0 : "kmgt".indexOf(parts.group(2)) + 1;
            double bytes = Double.parseDouble(parts.group(1)) * Math.pow(parts.group(3) == null ? 1_000 : 1_024, power);
            if (bytes < Long.MAX_VALUE) {
                return (long) Math.ceil(bytes);
            }
        }
        throw new UsageException(option + " takes a size, such as 4096, 500MB or 10GiB, not '" + text + "'");
    }

    /** Parses a node ID, and throws a {@link UsageException} if it is invalid. */
    public static NodeId node(String text) {
        return UsageException.ifInvalid(() -> NodeId.parse(text));
    }

    /** The end of a token that lasts {@code --days}; empty if the option is absent. */
    public static Optional<Instant> expiry(@Nullable Integer days) {
        if (days == null) {
            return Optional.empty();
        }
        if (days < 1 || days > DAYS_MAX) {
            throw new UsageException("--days is not from 1 to " + DAYS_MAX);
        }
        return Optional.of(Instant.now().plus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS));
    }
}
