package io.quorate.api;

import java.time.Duration;
import java.util.Optional;

/** The freshness that a read needs, and the mechanism that may provide it. */
public sealed interface ReadMode {

    /** The default: the read sees every write that was acknowledged before it began. Relies on no clock. */
    ReadMode LINEARIZABLE = new Linearizable();

    /** Linearizable without a round trip, provided that clocks drift less than the configured bound. */
    ReadMode LEASE = new Lease();

    /** Linearizable, confirmed by a quorum of voters instead of the leader. */
    ReadMode QUORUM = new Quorum();

    /** The capability that an engine needs for this mode; empty if every engine supports it. */
    Optional<Capability> needs();

    /** See {@link #LINEARIZABLE}. */
    record Linearizable() implements ReadMode {
        @Override
        public Optional<Capability> needs() {
            return Optional.empty();
        }
    }

    /** See {@link #LEASE}. Needs {@link Capability#LEASE_READ}. */
    record Lease() implements ReadMode {
        @Override
        public Optional<Capability> needs() {
            return Optional.of(Capability.LEASE_READ);
        }
    }

    /** See {@link #QUORUM}. Needs {@link Capability#QUORUM_READ}. */
    record Quorum() implements ReadMode {
        @Override
        public Optional<Capability> needs() {
            return Optional.of(Capability.QUORUM_READ);
        }
    }

    /**
     * Reads the state that this node has applied, if its last contact with the leader is recent enough. Otherwise the
     * read is refused, unless the engine can confirm the state with the leader.
     *
     * @param bound the longest allowed time since that contact, from 0 to 100 years
     */
    record Stale(Duration bound) implements ReadMode {
        private static final Duration BOUND_MAX = Duration.ofDays(36_500);

        public Stale {
            if (bound.isNegative() || bound.compareTo(BOUND_MAX) > 0) {
                throw new IllegalArgumentException("staleness bound " + bound + " is not from 0 to " + BOUND_MAX);
            }
        }

        @Override
        public Optional<Capability> needs() {
            return Optional.empty();
        }
    }
}
