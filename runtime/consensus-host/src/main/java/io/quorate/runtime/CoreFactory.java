package io.quorate.runtime;

import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.time.Duration;

/**
 * Creates the cores of one protocol.
 *
 * @param <M> the core's messages
 */
@FunctionalInterface
public interface CoreFactory<M> {

    ProtocolCore<M> create(CoreContext context);

    /**
     * The parameters that every core receives.
     *
     * @param self this node
     * @param initialMembers the members of a group that has no history yet
     * @param seed the seed for the core's pseudo-random numbers
     * @param tick the time between two {@link Input.Tick} inputs
     * @param recordBytesMax the largest record that the core may append to its log
     */
    record CoreContext(NodeId self, Membership initialMembers, long seed, Duration tick, int recordBytesMax) {

        /** The context of a core whose log takes records of any size. */
        public CoreContext(NodeId self, Membership initialMembers, long seed, Duration tick) {
            this(self, initialMembers, seed, tick, Integer.MAX_VALUE);
        }
    }
}
