package io.quorate.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a replica knows of its group's {@linkplain ReplicaBuilder#backups scheduled backups}. Each
 * replica looks at the store itself, so their figures may differ by a few seconds.
 *
 * @param location the folder or URL of the store
 * @param position the newest position that can be restored; 0 if none is known
 * @param age for how long this replica has had commands that cannot be restored; zero if it has
 *     none
 * @param snapshotTime when the newest complete snapshot in the store was taken
 * @param spoolBytes the disk space of the commands that wait for the store on this node
 * @param problem why the last attempt has failed; empty if it has not
 */
public record BackupStatus(
        String location,
        long position,
        Duration age,
        Optional<Instant> snapshotTime,
        long spoolBytes,
        Optional<String> problem) {}
