package io.quorate.paxos.core;

/** The time of a core: ticks since its start, and the longest round trip to a voter. */
final class Clock {

    private long now;
    private int roundTripTicks;

    long now() {
        return now;
    }

    void advance() {
        now++;
    }

    int roundTripTicks() {
        return roundTripTicks;
    }

    void onRoundTrip(int ticks) {
        roundTripTicks = ticks;
    }
}
