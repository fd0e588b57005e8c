package io.quorate.runtime.host;

import io.quorate.runtime.platform.Lanes;

/** Creates the lanes of a node's groups. The simulator's lanes run in virtual time. */
public interface LaneSource extends AutoCloseable {

    /** Creates a source with a fixed number of threads, of which {@code applyThreads} run state machines. */
    static LaneSource withThreads(String name, int applyThreads) {
        return new LanePools(name, applyThreads);
    }

    /** Creates lanes whose loop lane does not block. */
    Lanes lanes();

    /** Creates lanes whose loop lane may block on disk I/O. */
    Lanes blockingLanes();

    /** Lanes with threads of their own, for work of the node that must not wait for any group. */
    Lanes ownLanes(String purpose);

    /** Stops the shared threads. Call it after all lanes are closed. */
    @Override
    void close();
}
