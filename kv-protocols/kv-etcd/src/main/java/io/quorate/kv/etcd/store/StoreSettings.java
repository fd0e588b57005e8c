package io.quorate.kv.etcd.store;

import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.kv.protocol.KvFrontEndProvider;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a store.
 *
 * @param historyAge how long old revisions are kept; zero turns off compaction by age
 * @param historyRevisions how many revisions are kept; 0 turns off compaction by count
 * @param spoolBytesMax the size of the {@link ReplySpool}
 * @param version the version of etcd that the node reports
 */
public record StoreSettings(
        Duration historyAge,
        long historyRevisions,
        Duration progressInterval,
        long spoolBytesMax,
        int requestBytesMax,
        int txnOperationsMax,
        String version) {

    private static final String HISTORY_AGE = "history_age";
    private static final String HISTORY_REVISIONS = "history_revisions";
    private static final String PROGRESS_INTERVAL = "progress_interval";
    private static final String SPOOL_BYTES = "spool_bytes_max";
    private static final String REQUEST_BYTES = "request_bytes_max";
    private static final String TXN_OPERATIONS = "txn_operations_max";
    private static final String VERSION = "version";

    /**
     * The version of etcd that a node behaves like, and the oldest that kubeadm accepts. Kubernetes trusts progress
     * notifications only from 3.5.13 on.
     */
    private static final String VERSION_DEFAULT = "3.5.24";

    /** A command exceeds its request by at most this for each operation, and {@link #CALL_BYTES}. */
    private static final int OPERATION_BYTES = 16;

    private static final int CALL_BYTES = 64 << 10;

    /** The highest {@link #requestBytesMax}, with which a command still fits into the log. */
    public static final int REQUEST_BYTES_HIGHEST = 14 << 20;

    public static final StoreSettings DEFAULT = new StoreSettings(Duration.ZERO, 0, Duration.ofSeconds(5));

    /** The declarations of the settings, which the front end's provider publishes. */
    public static final List<Setting> ALL = List.of(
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
                    "The disk space for replies that are too large for the memory, until their clients have read them."),
            Setting.size(
                    REQUEST_BYTES,
                    DEFAULT.requestBytesMax,
                    1 << 10,
                    REQUEST_BYTES_HIGHEST,
                    "The largest request, as etcd's --max-request-bytes. Unless it is set, consensus.command_bytes_max grows with it."),
            Setting.number(
                    TXN_OPERATIONS,
                    DEFAULT.txnOperationsMax,
                    1,
                    1 << 16,
                    "The most comparisons of a transaction, and the most operations in each branch, as etcd's --max-txn-ops."),
            Setting.text(
                    VERSION,
                    DEFAULT.version,
                    "The version of etcd that the node reports, as three numbers. It does not change what the node does."));

    /** Settings with the default limits. */
    public StoreSettings(Duration historyAge, long historyRevisions, Duration progressInterval) {
        this(historyAge, historyRevisions, progressInterval, 8L << 30, 3 << 19, 128, VERSION_DEFAULT);
    }

    /** Reads the values of {@link #ALL}. */
    public static StoreSettings of(Settings values) {
        return new StoreSettings(
                values.duration(HISTORY_AGE),
                values.number(HISTORY_REVISIONS),
                values.duration(PROGRESS_INTERVAL),
                values.size(SPOOL_BYTES),
                (int) values.size(REQUEST_BYTES),
                (int) values.number(TXN_OPERATIONS),
                values.text(VERSION));
    }

    /** Patroni rejects a version with a suffix. */
    public List<SettingProblem> problems() {
        return version.matches("(0|[1-9]\\d{0,3})(\\.(0|[1-9]\\d{0,3})){2}")
                ? List.of()
                : List.of(new SettingProblem(VERSION, "must be three numbers, such as " + VERSION_DEFAULT));
    }

    /** What the largest request needs of the log. */
    public KvFrontEndProvider.CommandNeed commandNeed() {
        return new KvFrontEndProvider.CommandNeed(
                List.of(REQUEST_BYTES, TXN_OPERATIONS),
                requestBytesMax + OPERATION_BYTES * txnOperationsMax + CALL_BYTES);
    }
}
