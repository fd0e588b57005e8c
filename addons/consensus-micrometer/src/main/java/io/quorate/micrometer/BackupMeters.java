package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.quorate.api.BackupStatus;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * The gauges of the scheduled backups of one group, or of the worst of many. All are NaN without backups.
 *
 * @param groups the statuses of the groups that have backups
 */
record BackupMeters(MeterFactory meters, Supplier<List<BackupStatus>> groups) {

    List<Meter> bind() {
        return List.of(
                greatest(
                        "backup.age.seconds",
                        "For how long the node has had commands that the backups cannot restore; NaN without backups.",
                        backup -> backup.age().toMillis() / 1e3),
                greatest(
                        "backup.snapshot.age.seconds",
                        "The age of the newest snapshot in the backups; NaN if none is known.",
                        backup -> backup.snapshotTime().map(this::secondsSince).orElse(Double.NaN)),
                sum(
                        "backup.failing",
                        "The node's groups whose last attempt at a backup has failed; NaN without backups.",
                        backup -> backup.problem().isPresent() ? 1 : 0),
                sum(
                        "backup.spool.bytes",
                        "The disk space of the commands that wait for the store; NaN without backups.",
                        BackupStatus::spoolBytes));
    }

    /** The position, which has a meaning only for a single group. */
    Meter bindPosition() {
        return greatest(
                "backup.position",
                "The newest position that the backups can restore; NaN without backups.",
                BackupStatus::position);
    }

    private double secondsSince(Instant time) {
        return Math.max(0, meters.registry().config().clock().wallTime() - time.toEpochMilli()) / 1e3;
    }

    private Meter greatest(String name, String description, ToDoubleFunction<BackupStatus> value) {
        return meters.gauge(name, description, () -> known(value).max().orElse(Double.NaN));
    }

    private Meter sum(String name, String description, ToDoubleFunction<BackupStatus> value) {
        return meters.gauge(
                name, description, () -> known(value).reduce(Double::sum).orElse(Double.NaN));
    }

    private DoubleStream known(ToDoubleFunction<BackupStatus> value) {
        return groups.get().stream().mapToDouble(value).filter(each -> !Double.isNaN(each));
    }
}
