package io.quorate.mock.core;

import io.quorate.api.Bytes;
import java.util.List;

/** The messages between mock cores. */
public sealed interface MockMessage {

    /** The sender's current epoch. */
    long epoch();

    /** Requests a vote for a candidate whose log ends with the given position and epoch. */
    record VoteRequest(long epoch, long lastPosition, long lastEpoch) implements MockMessage {}

    /** The response to a {@link VoteRequest}. */
    record VoteReply(long epoch, boolean granted) implements MockMessage {}

    /**
     * The leader's entries from {@code previous + 1} on; a heartbeat if there are none.
     *
     * @param round echoed in the reply, so that the leader can confirm its leadership for reads
     */
    record Append(long epoch, long previous, long previousEpoch, long committed, long round, List<Entry> entries)
            implements MockMessage {}

    /**
     * The response to an {@link Append}.
     *
     * @param accepted whether the two logs match at the append's {@code previous}
     * @param position if accepted, the last durable position that matches the leader's log; otherwise the position from
     *     which the leader should resend
     */
    record AppendReply(long epoch, boolean accepted, long position, long round) implements MockMessage {}

    /**
     * One entry of the log.
     *
     * @param epoch the epoch of the leader that created it
     * @param internal whether this is the empty entry with which a leader opens its epoch
     */
    record Entry(long epoch, boolean internal, Bytes command) {

        /** The encoded size: epoch, flag, length and command. */
        int size() {
            return Long.BYTES + 1 + Integer.BYTES + command.size();
        }
    }
}
