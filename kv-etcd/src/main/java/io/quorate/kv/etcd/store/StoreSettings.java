package io.quorate.kv.etcd.store;

import io.quorate.api.Setting;
import io.quorate.api.Settings;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a store.
 *
 * @param historyAge how long old revisions are kept; zero turns off compaction by age
 * @param historyRevisions how many revisions are kept; 0 turns off compaction by count
 * @param spoolBytesMax the size of the {@link Spool}
 */
public record StoreSettings(
        Duration historyAge, long historyRevisions, Duration progressInterval, long spoolBytesMax) {

    private static final String HISTORY_AGE = "history_age";
    private static final String HISTORY_REVISIONS = "history_revisions";
    private static final String PROGRESS_INTERVAL = "progress_interval";
    private static final String SPOOL_BYTES = "spool_bytes_max";

    public static final StoreSettings DEFAULT =
            new StoreSettings(Duration.ZERO, 0, Duration.ofSeconds(5));

    /** The declarations of the settings, which the front end's provider publishes. */
    public static final List<Setting> ALL =
            List.of(
                    Setting.duration(
                            HISTORY_AGE,
                            DEFAULT.historyAge,
                            Duration.ZERO,
                            Duration.ofDays(3_650),
                            "Compacts the revisions that are older than this; 0ms for no limit. Kubernetes compacts by itself."),
                    Setting.number(
                            HISTORY_REVISIONS,
                            DEFAULT.historyRevisions,
                            0,
                            1_000_000_000_000L,
                            "Compacts all but this many of the newest revisions; 0 for no limit."),
                    Setting.duration(
                            PROGRESS_INTERVAL,
                            DEFAULT.progressInterval,
                            Duration.ofMillis(100),
                            Duration.ofHours(1),
                            "How often an idle watch with progress_notify gets a progress notification."),
                    Setting.size(
                            SPOOL_BYTES,
                            DEFAULT.spoolBytesMax,
                            0,
                            1L << 40,
                            "The disk space for replies that are too large for the memory, until their clients have read them."));

    /** Settings with the default limits. */
    public StoreSettings(Duration historyAge, long historyRevisions, Duration progressInterval) {
        this(historyAge, historyRevisions, progressInterval, 8L << 30);
    }

    /** Reads the values of {@link #ALL}. */
    public static StoreSettings of(Settings values) {
        return new StoreSettings(
                values.duration(HISTORY_AGE),
                values.number(HISTORY_REVISIONS),
                values.duration(PROGRESS_INTERVAL),
                values.size(SPOOL_BYTES));
    }
}
