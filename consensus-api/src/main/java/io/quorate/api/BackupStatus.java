package io.quorate.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a replica knows of its group's {@linkplain ReplicaBuilder#backups scheduled backups}. Each replica looks at the
 * store itself, so their figures may differ by a few seconds.
 *
 * @param location the folder or URL of the store
 * @param keep how far back this replica lets the backups reach
 * @param recipients the public keys to which it encrypts, sorted
 * @param position the newest position that can be restored; 0 if none is known
 * @param age for how long this replica has had commands that cannot be restored; zero if it has none
 * @param snapshotTime when the newest complete snapshot in the store was taken
 * @param spoolBytes the disk space of the commands that wait for the store on this node
 * @param problem why the last attempt has failed; empty if it has not
 * @param oldKeyUntil about when the last backups expire that may be encrypted to other recipients; empty once the store
 *     is not known to have any
 */
public record BackupStatus(
        String location,
        Duration keep,
        List<String> recipients,
        long position,
        Duration age,
        Optional<Instant> snapshotTime,
        long spoolBytes,
        Optional<String> problem,
        Optional<Instant> oldKeyUntil) {

    public BackupStatus {
        recipients = List.copyOf(recipients);
    }

    /** The status of backups that need no earlier key. */
    public BackupStatus(
            String location,
            Duration keep,
            List<String> recipients,
            long position,
            Duration age,
            Optional<Instant> snapshotTime,
            long spoolBytes,
            Optional<String> problem) {
        this(location, keep, recipients, position, age, snapshotTime, spoolBytes, problem, Optional.empty());
    }
}
