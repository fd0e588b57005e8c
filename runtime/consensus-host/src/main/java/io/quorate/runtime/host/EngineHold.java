package io.quorate.runtime.host;

import io.quorate.api.Transport;

/**
 * A transport that can keep the engine of a new group from electing. Withholding messages does that for most groups,
 * but a voter that is a quorum by itself needs none. So its core gets no ticks until the group may begin. Internal.
 *
 * @hidden
 */
public interface EngineHold {

    /** Once false, it stays false. Never blocks, and may be called on any thread. */
    boolean holdsEngine();

    /** Whether this transport has a hold, and holds its engine. */
    static boolean isOn(Transport transport) {
        return transport instanceof EngineHold hold && hold.holdsEngine();
    }
}
