package io.quorate.backup.schedule;

import io.quorate.api.Setting;
import io.quorate.api.Settings;
import io.quorate.backup.archive.Recipients;
import java.time.Duration;
import java.util.List;

/**
 * The checked settings of backups.
 *
 * @param location a folder or a URL
 */
record BackupSettings(
        String location,
        Recipients recipients,
        long intervalMillis,
        long keepMillis,
        long logIntervalMillis,
        long spoolBytesMax,
        long bytesPerSecond) {
    static final String FOLDER = "folder";
    static final String URL = "url";
    static final String RECIPIENTS = "recipients";
    private static final String INTERVAL = "interval";
    private static final String KEEP = "keep";
    private static final String LOG_INTERVAL = "log_interval";
    private static final String SPOOL_BYTES = "spool_bytes_max";
    private static final String RATE = "bytes_per_second";

    private static final long TICK_MILLIS_MAX = 1_000;

    static final List<Setting> ALL = List.of(
            Setting.path(
                    FOLDER,
                    "",
                    "The folder for scheduled backups, which all nodes should share. Without it or a url, there are none."),
            Setting.text(URL, "", "The object store for scheduled backups, such as s3://bucket/prefix."),
            Setting.text(
                    RECIPIENTS,
                    "",
                    "The public keys of age to which backups are encrypted, separated by commas. Required."),
            Setting.duration(
                    INTERVAL,
                    Duration.ofHours(6),
                    Duration.ofSeconds(1),
                    Duration.ofDays(366),
                    "The time between two snapshots. A restore replays up to this much of the log."),
            Setting.duration(
                    KEEP,
                    Duration.ofDays(7),
                    Duration.ofSeconds(1),
                    Duration.ofDays(36_600),
                    "How far back a restore can go, such as 30d; older objects are deleted."),
            Setting.duration(
                    LOG_INTERVAL,
                    Duration.ofSeconds(1),
                    Duration.ofMillis(10),
                    Duration.ofHours(1),
                    "The time between two uploads of the log. About this much is lost with all disks."),
            Setting.size(
                    SPOOL_BYTES,
                    1L << 30,
                    1 << 20,
                    1L << 44,
                    "The disk space of each node for commands that wait for the store. Beyond it, the oldest are dropped, and the backups get a gap."),
            Setting.size(RATE, 32 << 20, 1 << 10, 1L << 40, "The most that is uploaded of a snapshot in a second."));

    static BackupSettings of(Settings settings) {
        return new BackupSettings(
                settings.text(URL).isEmpty() ? settings.text(FOLDER) : settings.text(URL),
                Recipients.parse(settings.text(RECIPIENTS)),
                settings.duration(INTERVAL).toMillis(),
                settings.duration(KEEP).toMillis(),
                settings.duration(LOG_INTERVAL).toMillis(),
                settings.size(SPOOL_BYTES),
                settings.size(RATE));
    }

    /** A number of ticks, the unit in which nodes poll and wait for each other: usually seconds. */
    long ticks(long count) {
        return count * Math.min(logIntervalMillis, TICK_MILLIS_MAX);
    }
}
