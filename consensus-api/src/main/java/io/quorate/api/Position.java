package io.quorate.api;

import java.math.BigInteger;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A point in what one group has decided. It means the same at every replica, also after a restart or a change of
 * engine. Other groups refuse it, and so does its own after a restore from a backup.
 *
 * <p>{@link #toString} gives a text of at most 36 characters, such as {@code 5f3a9c0e12ab77d1-1042}, which fits into a
 * URL, a cookie or a header. {@link #parse} reads it.
 *
 * @param history identifies the group since its bootstrap or its last restore. One group may have several such numbers,
 *     so leave it to the replicas to compare them
 * @param index counts the group's decisions, as {@link GroupContext#position} does
 */
public record Position(long history, long index) {
    /** The position before the first command, in every group. */
    public static final Position START = new Position(0, 0);

    private static final Pattern TEXT = Pattern.compile("([0-9a-f]{16})-(0|[1-9][0-9]{0,18})");
    private static final int QUOTED_MAX = 60;

    public Position {
        if (index < 0 || (history == 0 && index != 0)) {
            throw new IllegalArgumentException("no position has the history " + history + " and the index " + index);
        }
    }

    /**
     * Reads the text of {@link #toString}.
     *
     * @throws IllegalArgumentException if it is not such a text
     */
    public static Position parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches() || new BigInteger(parts.group(2)).bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException(quote(text) + " is not a position, such as 5f3a9c0e12ab77d1-1042");
        }
        return new Position(HexFormat.fromHexDigitsToLong(parts.group(1)), Long.parseLong(parts.group(2)));
    }

    /** A caller's text for an error message: short, and on one line. */
    static String quote(String text) {
        String start = text.length() > QUOTED_MAX ? text.substring(0, QUOTED_MAX) + "..." : text;
        return "'" + start.replaceAll("[^ -~]", "?") + "'";
    }

    /** Whether this position is later than another one of the same group. */
    public boolean isAfter(Position other) {
        return index > other.index;
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(history) + "-" + index;
    }
}
