package io.quorate.client.group;

import io.quorate.support.ResultWindow;

/**
 * How many attempts a {@link Pipeline} may have in flight. After an overload it begins with as many as the replica has
 * just served, and each success allows one more.
 */
final class Pace {

    private final ResultWindow results = new ResultWindow();
    private int window = Session.WINDOW_SIZE;

    /** The successes since the last {@link #onInterrupted}. */
    private int served;

    /** The overloads since the last success. */
    private int overloads;

    boolean hasRoom(int inFlight) {
        return inFlight < window && results.hasRoom(inFlight);
    }

    void onSucceeded(int resultBytes) {
        results.onResult(resultBytes);
        window = Math.min(Session.WINDOW_SIZE, window + 1);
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
        return served > 0 ? 0 : ++overloads;
    }
}
