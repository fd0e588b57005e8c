package io.quorate.server.backup;

import io.quorate.api.BackupStatus;
import io.quorate.api.Settings;
import io.quorate.config.reader.BackupTable;
import io.quorate.runtime.backup.ScheduledBackup;
import io.quorate.server.config.NodeConfig;
import java.util.Optional;

/** What the metrics show of the scheduled backups. Any thread may call it. */
public final class BackupValues {
    private final NodeBackups backups;
    private final Optional<Settings> settings;

    public BackupValues(NodeBackups backups, NodeConfig config) {
        this.backups = backups;
        this.settings = BackupTable.location(config.values()).map(any -> BackupTable.typed(config.values()));
    }

    /** For {@code default}, the worst of the node's namespaces. Empty without backups. */
    public Optional<BackupStatus> status() {
        return backups.backup().map(ScheduledBackup::status).map(backups.further()::worstWith);
    }

    /** The time between two snapshots; NaN without backups. */
    public double intervalSeconds() {
        return seconds("interval");
    }

    /** The time between two uploads of the log; NaN without backups. */
    public double logIntervalSeconds() {
        return seconds("log_interval");
    }

    private double seconds(String key) {
        return settings.map(known -> known.duration(key).toMillis() / 1e3).orElse(Double.NaN);
    }
}
