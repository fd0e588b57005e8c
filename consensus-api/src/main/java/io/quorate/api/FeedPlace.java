package io.quorate.api;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far a reader has got in a group's {@linkplain Replica#feed feed}. It means the same at every replica. It is more
 * than a position, since several timers can fire at one.
 *
 * <p>{@link #toString} gives a text of at most 46 characters, and {@link #parse} reads it. The text of a
 * {@link Position} is that of the place after it.
 *
 * @param timers 0 if the place is after all events of the position. Otherwise it is after only this many of the timers
 *     that fired there
 */
public record FeedPlace(Position position, int timers) {
    /**
     * The place before the first event, in every group. A state on disk may begin with data that are in no event, so
     * there it ends a feed with a {@link PlaceGoneException}.
     */
    public static final FeedPlace START = after(Position.START);

    /**
     * Begins a feed after every write that was acknowledged before the subscription. Its first event is an
     * {@link FeedEvent.Advance} with the place that this stands for. Its text is {@code now}, and its position is none
     * of any group.
     */
    public static final FeedPlace NOW = after(new Position(2, 0));

    private static final int TIMERS_MAX = 999_999_999;
    private static final Pattern TEXT = Pattern.compile("([-0-9a-f]{1,36})(?:\\.([1-9]\\d{0,8}))?");

    public FeedPlace {
        Objects.requireNonNull(position, "position");
        if (timers < 0 || timers > TIMERS_MAX || (timers > 0 && position.index() == 0)) {
            throw new IllegalArgumentException("no place is after " + timers + " timers of position " + position);
        }
    }

    /** The place after all that a state at this position contains. */
    public static FeedPlace after(Position position) {
        return new FeedPlace(position, 0);
    }

    /**
     * Reads the text of {@link #toString}.
     *
     * @throws IllegalArgumentException if it is not such a text
     */
    public static FeedPlace parse(String text) {
        if (text.equals("now")) {
            return NOW;
        }
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    Position.quote(text) + " is not a place in a feed, such as 5f3a9c0e12ab77d1-1042");
        }
        String timers = parts.group(2);
        return new FeedPlace(Position.parse(parts.group(1)), timers == null ? 0 : Integer.parseInt(timers));
    }

    /** Whether this place is later than another one of the same group. */
    public boolean isAfter(FeedPlace other) {
        return position.index() == other.position.index()
                ? other.timers != 0 && (timers == 0 || timers > other.timers)
                : position.isAfter(other.position);
    }

    @Override
    public String toString() {
        if (equals(NOW)) {
            return "now";
        }
        return timers == 0 ? position.toString() : position + "." + timers;
    }
}
