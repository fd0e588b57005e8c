package io.quorate.api;

import java.util.function.BooleanSupplier;

/** Whether the local state machine may be read now. */
public sealed interface ReadResult {

    /**
     * The state machine has applied everything that the {@link ReadMode} requires: read it now.
     *
     * @param position the read index: the position that the read requires, and that has been applied
     * @param stillValid call this <em>after</em> reading; if false, the data may be out of date and must be discarded.
     *     Always true except for {@link ReadMode.Lease}
     */
    record Ready(long position, BooleanSupplier stillValid) implements ReadResult {

        /** A result that depends on no lease, and so is always valid. */
        public static Ready at(long position) {
            return new Ready(position, () -> true);
        }
    }

    /**
     * This node cannot provide the requested freshness now. Reading at another node or later may work.
     *
     * @param error the reason
     */
    record Refused(ConsensusError error) implements ReadResult {}
}
