package io.quorate.api;

import java.util.Map;
import java.util.Objects;

/**
 * A node's step in a change of the transport, or of its settings for TLS. The change takes three rolling restarts, and
 * meanwhile each node has a second port:
 *
 * <ol>
 *   <li>At step 1, the member's address has the builder's transport, and the second port the new one.
 *   <li>At step 2, both have the new one.
 *   <li>At step 3, the builder gets the new transport and no change. That closes the second port.
 * </ol>
 *
 * <p>Nodes that are one step apart can talk, so each step can be undone. Begin a step when
 * {@link TransportChangeStatus#safeStep} names it.
 *
 * @param step 1 or 2
 * @param transport the name of the new transport, which may be that of the old one
 * @param settings the settings of the new transport; it takes none from the old one
 * @param portOffset what is added to a member's port to get its second port; the same at all nodes
 */
public record TransportChange(int step, String transport, Map<String, String> settings, int portOffset) {

    /** The default of {@link #portOffset}. */
    public static final int PORT_OFFSET = 100;

    /** The largest {@link #portOffset}. */
    public static final int PORT_OFFSET_MAX = 65_534;

    public TransportChange {
        Objects.requireNonNull(transport, "transport");
        settings = Map.copyOf(settings);
        if (step != 1 && step != 2) {
            throw new IllegalArgumentException(
                    "the step of a transport change must be 1 or 2, not %d; for step 3, select the new transport and leave the change out"
                            .formatted(step));
        }
        if (portOffset < 1 || portOffset > PORT_OFFSET_MAX) {
            throw new IllegalArgumentException("the port offset of a transport change must be from 1 to %d, not %d"
                    .formatted(PORT_OFFSET_MAX, portOffset));
        }
    }

    /** A change whose second ports are {@link #PORT_OFFSET} above the members' ports. */
    public TransportChange(int step, String transport, Map<String, String> settings) {
        this(step, transport, settings, PORT_OFFSET);
    }
}
