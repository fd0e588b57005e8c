package io.quorate.kv.program;

import io.quorate.api.Bytes;
import java.util.List;

/**
 * Receives the events that a program {@linkplain ProgramContext#emit emits}, at one node. Every node gets the same
 * events in the order of the log, once their changes are visible to its queries.
 *
 * <p>A node that lags, or replays its log after a restart, gets old events. To ignore those, compare their version with
 * the {@link ProgramContext#version} of a linearizable query.
 *
 * <p>The applying thread calls the methods, so they must return quickly. Their exceptions are logged and ignored.
 */
public interface ProgramListener {

    /** Receives events of the command at a version. One command can cause several calls. */
    void onEvents(long version, List<Bytes> events);

    /** The node has installed a snapshot, so the events up to a version may be missing. */
    void onGap(long version);
}
