package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * What one replica contributes to a comparison at one position.
 *
 * @param version see {@link #versionOf}
 * @param state empty if the request did not ask for it, or for the reason in {@code problem}
 */
record Sample(int version, RejectedPositions rejected, Optional<Fingerprint> state, String problem) {

    /** Begins the problem of a state whose own code has failed, as opposed to one that can have no digest. */
    static final String UNREADABLE = "its state cannot be read: ";

    boolean isUnreadable() {
        return problem.startsWith(UNREADABLE);
    }

    /**
     * The version of the application, or a negative number that stands for it and for a row of the library in its
     * state. So replicas that differ only in that row are not compared, also by earlier releases.
     */
    static int versionOf(int application, Bytes row) {
        CRC32C hash = new CRC32C();
        row.update(hash);
        return row.isEmpty() ? application : (31 * (int) hash.getValue() + application) | Integer.MIN_VALUE;
    }
}
