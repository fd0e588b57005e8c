package io.quorate.runtime.history;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.runtime.support.Fields;
import io.quorate.support.ReservedGroups;

/**
 * Tells the releases 0.4.0 and 0.5.0 from 0.6.0. All three send the same hellos, so only their other messages show the
 * difference. No node of 0.6.0 gives any of these signs:
 *
 * <ul>
 *   <li>A node with many groups sends its messages to other nodes without a version.
 *   <li>A replica sends a clock reading that ends before its client address.
 *   <li>A replica does not know the {@link #question}.
 * </ul>
 *
 * <p>The numbers are those of the releases, and must not follow later changes of the formats.
 */
final class ReleaseSigns {

    private static final int CLOCK_REQUEST = 2;
    private static final int CLOCK = 3;

    /** An item's header, and the reading of a 0.6.0 that has no client port. */
    private static final int CLOCK_BYTES_MIN = 20 + 34;

    private static final int CALL_REQUEST = 0;
    private static final int CALL_FAILURE = 2;

    /** Always the same, so that a peer answers a repeated question from its memory. */
    private static final long CALL_NUMBER = Long.MIN_VALUE;

    private static final String TOPIC = "confirmed-members";

    private ReleaseSigns() {}

    /** A call that every {@link io.quorate.api.Replica} of 0.6.0 serves, but no server does. */
    static Envelope question(ClusterId cluster, NodeId from, NodeId to) {
        Bytes call = Fields.write(out -> {
            out.writeLong(CALL_NUMBER);
            out.writeUTF(TOPIC);
            Fields.bytes(out, Bytes.EMPTY);
        });
        return new Envelope(cluster, ReservedGroups.CALLS, 0, from, to, CALL_REQUEST, call);
    }

    /** Whether only a release before 0.6.0 sends such an envelope. */
    static boolean isOld(Envelope envelope) {
        Bytes payload = envelope.payload();
        return switch (envelope.group()) {
            case ReservedGroups.HOSTED_NODES -> envelope.generation() == 0;
            case ReservedGroups.SUBMIT ->
                (envelope.kind() == CLOCK_REQUEST || envelope.kind() == CLOCK) && payload.size() < CLOCK_BYTES_MIN;
            case ReservedGroups.CALLS ->
                envelope.kind() == CALL_FAILURE
                        && payload.size() > Long.BYTES
                        && payload.getLong(0) == CALL_NUMBER
                        && payload.toUtf8().contains("does not serve '" + TOPIC + "'");
            default -> false;
        };
    }
}
