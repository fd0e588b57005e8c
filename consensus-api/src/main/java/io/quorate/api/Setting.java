package io.quorate.api;

import io.quorate.api.internal.TypedText;
import java.math.BigDecimal;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One setting of a provider: its name, its meaning and its valid values.
 *
 * @param key lower-case words joined by {@code _}, unique within its provider
 * @param type the type of its values
 * @param defaultValue the value if none is given, as it would be written
 * @param choices the values of a {@link Type#CHOICE}; empty for other types
 * @param min the smallest number, byte count, or milliseconds allowed
 * @param max the largest
 * @param description one sentence, with the unit if it has one
 */
public record Setting(
        String key, Type type, String defaultValue, List<String> choices, long min, long max, String description) {

    /** The notation of values. */
    public enum Type {
        /** {@code true} or {@code false}. */
        BOOLEAN,
        /** A decimal integer. */
        NUMBER,
        /** A decimal number between 0 and 1. */
        FRACTION,
        /** An integer followed by {@code ms}, {@code s}, {@code m}, {@code h} or {@code d}. */
        DURATION,
        /** A number of bytes, optionally followed by {@code B}, {@code KiB}, {@code MiB} or {@code GiB}. */
        SIZE,
        /** One of a few words. */
        CHOICE,
        /** Any text. */
        TEXT,
        /** A file or folder. In a config file, a relative one is relative to that file. */
        PATH
    }

    private static final Pattern DURATION =
            Pattern.compile("(\\d{1,30}(?:\\.\\d{1,30})?)\\s*(?:[uµμ]s|(ms|s|m|min|h|d))");

    /** The durations of settings, which every member must be able to read. */
    private static final Pattern WHOLE_DURATION = Pattern.compile("\\d{1,15}\\s*(ms|s|m|h|d)");

    private static final Pattern SIZE = Pattern.compile("(\\d{1,18})\\s*(B|KiB|MiB|GiB)?");

    public Setting {
        choices = List.copyOf(choices);
    }

    public static Setting bool(String key, boolean defaultValue, String description) {
        return new Setting(key, Type.BOOLEAN, Boolean.toString(defaultValue), List.of(), 0, 1, description);
    }

    public static Setting number(String key, long defaultValue, long min, long max, String description) {
        return new Setting(key, Type.NUMBER, Long.toString(defaultValue), List.of(), min, max, description);
    }

    public static Setting fraction(String key, double defaultValue, String description) {
        BigDecimal digits = BigDecimal.valueOf(defaultValue).stripTrailingZeros();
        String text = digits.setScale(Math.max(1, digits.scale())).toPlainString();
        return new Setting(key, Type.FRACTION, text, List.of(), 0, 1, description);
    }

    /** A setting for a duration from {@code min} to {@code max}, inclusive. */
    public static Setting duration(String key, Duration defaultValue, Duration min, Duration max, String description) {
        return new Setting(
                key,
                Type.DURATION,
                duration(defaultValue.toMillis()),
                List.of(),
                min.toMillis(),
                max.toMillis(),
                description);
    }

    /** A setting for a size from {@code min} to {@code max} bytes, inclusive. */
    public static Setting size(String key, long defaultValue, long min, long max, String description) {
        return new Setting(key, Type.SIZE, size(defaultValue), List.of(), min, max, description);
    }

    /** A setting that is one of {@code choices}, of which the first is the default. */
    public static Setting choice(String key, String description, String... choices) {
        return new Setting(key, Type.CHOICE, choices[0], Arrays.asList(choices), 0, 0, description);
    }

    public static Setting text(String key, String defaultValue, String description) {
        return new Setting(key, Type.TEXT, defaultValue, List.of(), 0, 0, description);
    }

    /** A setting for a file or folder. An empty default makes it optional. */
    public static Setting path(String key, String defaultValue, String description) {
        return new Setting(key, Type.PATH, defaultValue, List.of(), 0, 0, description);
    }

    /** This setting under another key, such as one with the prefix of its provider. */
    public Setting withKey(String newKey) {
        return new Setting(newKey, type, defaultValue, choices, min, max, description);
    }

    /**
     * Why {@code value} is invalid for this setting, as the end of a sentence ("must be …"); empty if it is valid.
     * Choices and units may have any letter case.
     */
    public Optional<String> problem(String value) {
        return isValid(canonical(value)) ? Optional.empty() : Optional.of("must be " + taken() + example());
    }

    /**
     * The spelling in which {@code value} is stored, compared and printed, whether or not it is valid. Paths and
     * secrets stay as they are.
     */
    public String canonical(String value) {
        return switch (type) {
            case BOOLEAN -> TypedText.among(List.of("true", "false"), value);
            case CHOICE -> TypedText.among(choices, value);
            case NUMBER, FRACTION -> TypedText.stripped(value);
            case DURATION, SIZE -> TypedText.withUnit(value);
            case TEXT -> TypedText.freeText(key, value);
            case PATH -> value;
        };
    }

    private boolean isValid(String value) {
        return switch (type) {
            case BOOLEAN -> value.equals("true") || value.equals("false");
            case CHOICE -> choices.contains(value);
            case TEXT -> true;
            case PATH -> isPath(value);
            case FRACTION -> isFraction(value);
            case NUMBER, DURATION, SIZE ->
                scalar(value).filter(n -> n >= min && n <= max).isPresent();
        };
    }

    /** Describes the valid values, such as "a duration from 10ms to 10m". */
    public String taken() {
        return switch (type) {
            case BOOLEAN -> "true or false";
            case CHOICE -> "one of " + String.join(", ", choices);
            case TEXT -> "text";
            case PATH -> "a path";
            case FRACTION -> "a number from 0 to 1";
            case NUMBER -> "a whole number from " + min + " to " + max;
            case DURATION -> "a duration from " + duration(min) + " to " + duration(max);
            case SIZE -> "a size from " + size(min) + " to " + size(max);
        };
    }

    private String example() {
        return switch (type) {
            case FRACTION -> ", such as 0.25";
            case DURATION -> ", such as 250ms or 5s";
            case SIZE -> ", such as 4096 or 64MiB";
            case PATH -> " whose characters this system and its locale allow";
            case BOOLEAN, CHOICE, TEXT, NUMBER -> "";
        };
    }

    /** Formats a duration in the largest unit that needs no fraction. */
    private static String duration(long millis) {
        return inUnits(millis, "h", "m", "s", "ms");
    }

    private static String size(long bytes) {
        return inUnits(bytes, "GiB", "MiB", "KiB", "B");
    }

    private static String inUnits(long value, String... units) {
        for (String unit : units) {
            if (value >= factor(unit) && value % factor(unit) == 0) {
                return value / factor(unit) + unit;
            }
        }
        return value + units[units.length - 1];
    }

    private static boolean isPath(String value) {
        try {
            return Path.of(value).getNameCount() >= 0;
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static boolean isFraction(String value) {
        try {
            double number = Double.parseDouble(value);
            return number >= 0 && number <= 1;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** Parses {@code value} into a plain number, milliseconds or bytes; empty if it is malformed. */
    Optional<Long> scalar(String value) {
        try {
            return switch (type) {
                case NUMBER -> Optional.of(Long.parseLong(value));
                case DURATION ->
                    WHOLE_DURATION.matcher(value).matches()
                            ? parseDuration(value).map(Duration::toMillis)
                            : Optional.empty();
                case SIZE -> unit(SIZE.matcher(value));
                case BOOLEAN, FRACTION, CHOICE, TEXT, PATH -> throw new IllegalStateException(key + " is no number");
            };
        } catch (ArithmeticException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses a number with a unit, such as {@code 250us} or {@code 1.5h}; empty if it is malformed. The result is
     * capped at {@link Long#MAX_VALUE} milliseconds. Internal.
     *
     * @hidden
     */
    public static Optional<Duration> parseDuration(String text) {
        Matcher parts = DURATION.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long unitMicros = parts.group(2) == null ? 1 : factor(parts.group(2)) * 1_000;
        BigDecimal millis = new BigDecimal(parts.group(1))
                .multiply(BigDecimal.valueOf(unitMicros, 3))
                .min(BigDecimal.valueOf(Long.MAX_VALUE));
        long nanos = millis.remainder(BigDecimal.ONE).movePointRight(6).longValue();
        return Optional.of(Duration.ofMillis(millis.longValue()).plusNanos(nanos));
    }

    private static Optional<Long> unit(Matcher matcher) {
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String unit = matcher.group(2) == null ? "B" : matcher.group(2);
        return Optional.of(Math.multiplyExact(Long.parseLong(matcher.group(1)), factor(unit)));
    }

    private static long factor(String unit) {
        return switch (unit) {
            case "ms", "B" -> 1;
            case "s" -> 1_000;
            case "m", "min" -> 60_000;
            case "h" -> 3_600_000;
            case "d" -> 86_400_000;
            case "KiB" -> 1L << 10;
            case "MiB" -> 1L << 20;
            case "GiB" -> 1L << 30;
            default -> throw new IllegalArgumentException("unit " + unit);
        };
    }

    /** Describes the valid values as {@link #taken} does, but lists choices as {@code a | b}. */
    public String notation() {
        return type == Type.CHOICE ? String.join(" | ", choices) : taken();
    }
}
