package io.quorate.client.group;

import io.quorate.support.ResultWindow;

/**
 * How many attempts a {@link Pipeline} may have in flight. It begins with a few, and after an overload with as many as
 * the replica has just served. Each success allows one more, up to twice as many as have been in use. So the backlog of
 * a crowd stays in its clients, where it costs the replica nothing, and can still be refused.
 */
final class Pace {

    private static final int FIRST_WINDOW = 32;

    private final ResultWindow results = new ResultWindow();
    private int window = FIRST_WINDOW;

    /** The most attempts that have been in flight since the last overload. */
    private int used;

    /** The successes since the last {@link #onInterrupted}. */
    private int served;

    /** The overloads since the last success. */
    private int overloads;

    boolean hasRoom(int inFlight) {
        return inFlight < window && results.hasRoom(inFlight);
    }

    void onSent(int inFlight) {
        used = Math.max(used, inFlight);
    }

    void onSucceeded(int resultBytes) {
        results.onResult(resultBytes);
        if (window < Math.min(Session.WINDOW_SIZE, 2 * used)) {
            window++;
        }
        served++;
        overloads = 0;
    }

    /** The first attempt of those in flight has failed. */
    void onInterrupted() {
        served = 0;
    }

    /**
     * The others have ended, and the cause was an overload.
     *
     * @return how often in a row the replica has served none of them
     */
    int onOverloaded() {
        window = Math.max(1, served);
        used = 0;
        return served > 0 ? 0 : ++overloads;
    }
}
