package io.quorate.runtime.node;

import io.quorate.runtime.Invariant;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits how many groups the node wakes at a time for elections and leadership transfers. Too many at once would delay
 * each other's messages until their elections time out. Like a congestion window, the limit grows with each prompt
 * response, and is halved after a late one. Used on the node's loop lane.
 */
final class WakeWindow {
    static final int SIZE_MIN = 16;
    static final int SIZE_MAX = 256;

    /** A woken group is late if its first response from a peer takes more ticks than this. */
    private static final int PROMPT_TICKS = 2;

    /** A group that has a leader loses its place after this many ticks, even if it is not done. */
    static final int LED_TICKS_MAX = 2 * PeerNode.SILENT_TICKS;

    static final int LEADERLESS_TICKS_MAX = 10 * PeerNode.SILENT_TICKS;

    /** How far a woken group has come. */
    enum Stage {
        /** No peer has responded yet. */
        UNANSWERED,

        ELECTING,

        /** The group has a leader, which still brings a follower up to date or hands over. */
        LED,

        DONE,

        /** The group was closed, or sleeps again, and no peer has responded. */
        ABANDONED
    }

    /** One wake-up of a group. */
    @FunctionalInterface
    interface Turn {
        Stage stage();
    }

    private static final class Place {
        private final Turn turn;
        private int ticks;
        private boolean isRated;

        Place(Turn turn) {
            this.turn = turn;
        }
    }

    private final List<Place> places = new ArrayList<>();
    private int size = SIZE_MIN;
    private long ticksSinceHalved;

    boolean hasRoom() {
        return places.size() < size;
    }

    /** Counts a wake-up until it is done. */
    void add(Turn turn) {
        Invariant.check(hasRoom(), "a group is woken although %d others fill the window", places.size());
        places.add(new Place(turn));
    }

    void onTick() {
        ticksSinceHalved++;
        if (places.isEmpty()) {
            // Shrink the limit while no group is being woken: the next peer to restart may be much
            // slower, until its JVM has warmed up.
            size = Math.max(SIZE_MIN, size / 2);
        }
        places.removeIf(this::advance);
    }

    /** Counts a tick, and returns whether the place is free again. */
    private boolean advance(Place place) {
        place.ticks++;
        Stage stage = place.turn.stage();
        if (!place.isRated) {
            rate(place, stage != Stage.UNANSWERED && stage != Stage.ABANDONED);
        }
        return switch (stage) {
            case UNANSWERED, ELECTING -> place.ticks > LEADERLESS_TICKS_MAX;
            case LED -> place.ticks > LED_TICKS_MAX;
            case DONE, ABANDONED -> true;
        };
    }

    private void rate(Place place, boolean isAnswered) {
        if (isAnswered) {
            place.isRated = true;
            size = Math.min(SIZE_MAX, size + 1);
        } else if (place.ticks >= PROMPT_TICKS) {
            place.isRated = true;
            // Halve the window only if this group was woken after the last halving. If it was woken
            // before, its late response was caused by the old, larger window.
            if (place.ticks <= ticksSinceHalved) {
                size = Math.max(SIZE_MIN, size / 2);
                ticksSinceHalved = 0;
            }
        }
    }
}
