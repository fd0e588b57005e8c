package io.quorate.runtime.digest;

import java.util.Optional;

/**
 * What one replica contributes to a comparison at one position.
 *
 * @param version the version of its application
 * @param state empty if the request did not ask for it, or for the reason in {@code problem}
 */
record Sample(
        int version, RejectedPositions rejected, Optional<Fingerprint> state, String problem) {}
