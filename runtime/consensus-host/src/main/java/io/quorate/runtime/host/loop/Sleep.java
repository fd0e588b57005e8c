package io.quorate.runtime.host.loop;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;

/**
 * Decides when a replica sleeps, and so gets no ticks. {@code GroupSleep} documents the methods. The default methods
 * never let it sleep. Used on the loop lane.
 */
public interface Sleep {
    Sleep NEVER = new Sleep() {};

    default void begin() {}

    default void onRequest() {}

    default void onMessage(NodeId from) {}

    default void onTicks(long count, Runnable tick) {
        for (long left = count; left > 0; left--) {
            tick.run();
        }
    }

    default long quietTicks() {
        return 0;
    }

    default NodeContact contactWith(NodeId peer) {
        return NodeContact.UNKNOWN;
    }

    default ReadMode adjust(ReadMode mode) {
        return mode;
    }

    default Runnable read(NodeId from, int kind, Bytes payload) {
        throw new IllegalArgumentException("kind " + kind);
    }

    default void onEffects() {}

    default void endBatch() {}

    default void onStopped() {}

    default boolean isAsleep() {
        return false;
    }
}
