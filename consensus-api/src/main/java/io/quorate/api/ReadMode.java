package io.quorate.api;

import java.time.Duration;
import java.util.Optional;

/** The freshness that a read needs, and the means it may rely on. */
public sealed interface ReadMode {

    /** The default: every write acknowledged before the read began is seen. Relies on no clock. */
    ReadMode LINEARIZABLE = new Linearizable();

    /** As fresh, without a round trip, if clocks drift less than configured. */
    ReadMode LEASE = new Lease();

    /** As fresh, but from a quorum of voters, without a leader. */
    ReadMode QUORUM = new Quorum();

    /** The capability that an engine needs for it; empty if every engine can do it. */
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
     * The state that this node has applied, if it heard from the leader recently enough. Otherwise
     * the read is refused, unless the engine can confirm the state with the leader.
     *
     * @param bound how long ago the last contact may have been, up to 100 years; more is refused
     */
    record Stale(Duration bound) implements ReadMode {
        private static final Duration BOUND_MAX = Duration.ofDays(36_500);

        public Stale {
            if (bound.isNegative() || bound.compareTo(BOUND_MAX) > 0) {
                throw new IllegalArgumentException(
                        "staleness bound " + bound + " is not from 0 to " + BOUND_MAX);
            }
        }

        @Override
        public Optional<Capability> needs() {
            return Optional.empty();
        }
    }
}
