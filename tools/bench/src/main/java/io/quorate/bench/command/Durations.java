package io.quorate.bench.command;

import io.quorate.cli.command.OptionValues;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for options whose value is a duration, given as a decimal number. */
public final class Durations {

    private Durations() {}

    /** Converts a number of seconds, from 0 up to a day. */
    public static final class Seconds implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            try {
                return OptionValues.seconds("the number", Double.parseDouble(text));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException("'" + text + "' is not a number of seconds from 0 up to a day");
            }
        }
    }

    /** Converts a number of milliseconds. */
    public static final class Millis implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            try {
                return Duration.ofNanos(Math.round(Double.parseDouble(text) * 1e6));
            } catch (NumberFormatException e) {
                throw new TypeConversionException("'" + text + "' is not a number of milliseconds");
            }
        }
    }
}
