package io.quorate.runtime.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

/** Internal: how far a restore or a salvage goes. Commands count up to the first one beyond it. */
public sealed interface RestorePoint {
    /** The newest state that there is. */
    RestorePoint LATEST = new Latest();

    /** Whether a command with this position and time belongs to the state. */
    boolean includes(long position, long timeMillis);

    /** See {@link #LATEST}. */
    record Latest() implements RestorePoint {
        @Override
        public boolean includes(long position, long timeMillis) {
            return true;
        }

        @Override
        public String toString() {
            return "the latest state";
        }
    }

    /** The state after the command at a position. */
    record Position(long last) implements RestorePoint {
        @Override
        public boolean includes(long position, long timeMillis) {
            return position <= last;
        }

        @Override
        public String toString() {
            return "position " + last;
        }
    }

    /** The state with every write that was acknowledged until a time, and none sent after it. */
    record Time(Instant last) implements RestorePoint {
        @Override
        public boolean includes(long position, long timeMillis) {
            return timeMillis <= last.toEpochMilli();
        }

        @Override
        public String toString() {
            return last.toString();
        }
    }

    /**
     * Reads {@code latest}, a position, or a date and time as in ISO 8601, also with a space in place of the {@code T}.
     *
     * @param zone applies to a time without an offset
     * @throws IllegalArgumentException that says what is accepted
     */
    static RestorePoint parse(String text, ZoneId zone) {
        String typed = text.replaceAll("\\h+", " ").strip().toUpperCase(Locale.ROOT);
        try {
            if (typed.equals("LATEST")) {
                return LATEST;
            }
            return typed.matches("0*[1-9]\\d*")
                    ? new Position(Long.parseLong(typed))
                    : new Time(instantOf(typed, zone));
        } catch (NumberFormatException | DateTimeException e) {
            throw new IllegalArgumentException(
                    "'"
                            + text
                            + "' is neither a position, nor a time such as 2027-01-31T14:05:09Z"
                            + " or '2027-01-31 15:05:09+01:00', nor 'latest'",
                    e);
        }
    }

    private static Instant instantOf(String typed, ZoneId zone) {
        String iso = typed.replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) ", "$1T")
                .replaceFirst(" ?UTC$", "Z")
                .replaceFirst("(T.*?) ?([+-]\\d\\d):?(\\d\\d)$", "$1$2:$3");
        TemporalAccessor parsed = DateTimeFormatter.ISO_DATE_TIME.parseBest(iso, Instant::from, LocalDateTime::from);
        return parsed instanceof LocalDateTime local ? unambiguous(local, zone) : (Instant) parsed;
    }

    private static Instant unambiguous(LocalDateTime local, ZoneId zone) {
        if (zone.getRules().getValidOffsets(local).size() != 1) {
            throw new IllegalArgumentException(
                    "the clocks of " + zone + " were changed around " + local + ": add an offset, such as +01:00");
        }
        return local.atZone(zone).toInstant();
    }
}
