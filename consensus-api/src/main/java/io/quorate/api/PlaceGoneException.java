package io.quorate.api;

/**
 * Ends a {@linkplain Replica#feed feed} at a replica that does not hold all events after the reader's place: they are
 * beyond the limits of its {@link FeedSource}, or it has lost them, and no peer has offered them.
 *
 * <p>Another replica may still hold them. Otherwise, read the state with {@link Replica#readWithPosition}, and follow
 * the feed after that position.
 */
public final class PlaceGoneException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String place;
    private final String oldest;

    /** Creates the exception for a reader's place, and the oldest one that the replica has. */
    public PlaceGoneException(FeedPlace place, FeedPlace oldest) {
        super("the feed cannot go on after "
                + place
                + ", since this replica holds only the events after "
                + oldest
                + "; read the state with its position, and follow from there");
        this.place = place.toString();
        this.oldest = oldest.toString();
    }

    /** The place of the reader, which has got all events up to it. */
    public FeedPlace place() {
        return FeedPlace.parse(place);
    }

    /** The oldest place at which the replica could resume when this was thrown. */
    public FeedPlace oldest() {
        return FeedPlace.parse(oldest);
    }
}
