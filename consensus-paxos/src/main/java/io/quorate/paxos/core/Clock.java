package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import java.util.Map;
import java.util.TreeMap;

/** The time of a core: ticks since its start, and the round trips to its peers. */
final class Clock {

    private final Map<NodeId, Integer> peerRoundTripTicks = new TreeMap<>();
    private long now;
    private int roundTripTicks;

    long now() {
        return now;
    }

    void advance() {
        now++;
    }

    /** The longest round trip to a voter. */
    int roundTripTicks() {
        return roundTripTicks;
    }

    /** Whether a voter is so far away that further messages are worth saving a round trip. */
    boolean isFarFromVoters() {
        return roundTripTicks > 0;
    }

    void onRoundTrip(int ticks) {
        roundTripTicks = ticks;
    }

    int roundTripTicks(NodeId peer) {
        return peerRoundTripTicks.getOrDefault(peer, 0);
    }

    void onRoundTrip(NodeId peer, int ticks) {
        peerRoundTripTicks.put(peer, ticks);
    }
}
