package io.quorate.kv.resp.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Replies;

/**
 * How the latest blocking commands of a connection have gone.
 *
 * @param findsData whether the last one was served without waiting
 * @param timeouts how many in a row have ended without elements, up to {@link #POLLS_MIN}
 */
public record Habit(boolean findsData, int timeouts) {

    /** The habit of a new connection. */
    public static final Habit NONE = new Habit(false, 0);

    private static final int POLLS_MIN = 3;

    public Habit after(Bytes reply, boolean hasWaited) {
        return Replies.isNil(reply) ? new Habit(false, Math.min(POLLS_MIN, timeouts + 1)) : new Habit(!hasWaited, 0);
    }

    /** Whether the client is an idle worker, for which a ticket would cost two writes each time. */
    boolean isPolling() {
        return timeouts == POLLS_MIN;
    }
}
