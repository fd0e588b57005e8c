package io.quorate.raft;

import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.TransportLimits;
import io.quorate.raft.core.RaftConfig;
import io.quorate.raft.core.RaftConfig.Elections;
import io.quorate.raft.core.RaftConfig.Flow;
import io.quorate.raft.core.RaftConfig.Retention;
import io.quorate.raft.core.RaftConfig.Timing;
import io.quorate.runtime.core.CatchUpLog;
import io.quorate.runtime.core.DiskProgress;
import io.quorate.runtime.core.LeaseSettings;
import io.quorate.runtime.core.Priority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The settings of the engine, and their conversion to a {@link RaftConfig}. */
final class RaftSettings {

    private static final String HEARTBEAT = "heartbeat_interval";
    private static final String ELECTION_MIN = "election_timeout_min";
    private static final String ELECTION_MAX = "election_timeout_max";
    private static final String STALL = "disk_stall_timeout";
    private static final String PRE_VOTE = "pre_vote";
    private static final String CHECK_QUORUM = "check_quorum";
    private static final String PRIORITY = "priority";
    private static final String BATCH = "batch_bytes_max";
    private static final String INFLIGHT_MESSAGES = "inflight_messages_max";
    private static final String INFLIGHT_BYTES = "inflight_bytes_max";
    private static final String UNCOMMITTED_BYTES = "uncommitted_bytes_max";
    private static final String CACHE_BYTES = "log_cache_bytes";
    private static final String APPLY_AHEAD_BYTES = "apply_ahead_bytes_max";
    private static final String SNAPSHOT_ENTRIES = "snapshot_entries";
    private static final String KEPT_ENTRIES = "kept_entries";
    private static final int TICKS_PER_HEARTBEAT = 10;
    private static final long GIB = 1L << 30;

    private RaftSettings() {}

    static List<Setting> all() {
        return List.of(
                duration(
                        HEARTBEAT,
                        100,
                        5,
                        10_000,
                        "How often a leader sends a heartbeat; an idle one may skip every other."),
                duration(
                        ELECTION_MIN,
                        500,
                        25,
                        60_000,
                        "The shortest wait for a leader before an election; at least" + " five heartbeats."),
                duration(ELECTION_MAX, 1_000, 26, 120_000, "The longest wait for a leader before an election."),
                duration(
                        STALL,
                        DiskProgress.STALL_TIMEOUT.toMillis(),
                        100,
                        600_000,
                        "How long a node keeps leading, or answering heartbeats, while its disk"
                                + " makes no progress."),
                Setting.bool(PRE_VOTE, true, "Whether a node checks that it could win before it starts an election."),
                Setting.bool(CHECK_QUORUM, true, "Whether a leader steps down when it loses contact with a majority."),
                LeaseSettings.leaseReads("a majority must have it on, and all nodes the same" + " election timeouts"),
                LeaseSettings.clockError(),
                Setting.number(
                        PRIORITY,
                        Priority.MAX,
                        0,
                        Priority.MAX,
                        "The reachable node with the highest priority leads; a node with 0 only if"
                                + " its leader has no one else to hand over to. Each node has its own."),
                Setting.size(
                        BATCH,
                        1 << 20,
                        1,
                        64 << 20,
                        "How many bytes of entries one message has, unless one entry is larger. At most half of the transport's payload limit is used: 4 MiB in a server."),
                Setting.number(INFLIGHT_MESSAGES, 256, 1, 65_536, "The most messages in flight to one peer."),
                Setting.size(INFLIGHT_BYTES, 16 << 20, 1, GIB, "The most bytes of entries in flight to one peer."),
                Setting.size(
                        UNCOMMITTED_BYTES,
                        64 << 20,
                        1,
                        4 * GIB,
                        "The most bytes of entries that are not committed; a leader refuses" + " more."),
                Setting.size(
                        CACHE_BYTES,
                        32 << 20,
                        0,
                        4 * GIB,
                        "Bytes of entries that a leader caches for lagging peers; 128"
                                + " KiB if no reachable peer lags."),
                Setting.size(
                        APPLY_AHEAD_BYTES,
                        16 << 20,
                        1,
                        GIB,
                        "Bytes of entries handed to the state machine and not yet applied."),
                Setting.number(
                        SNAPSHOT_ENTRIES,
                        300_000,
                        1,
                        1_000_000_000,
                        "How many entries are applied between two snapshots; up to four"
                                + " times as many if one holds a whole state of 256 MiB or more."
                                + " Fewer suffice once they exceed both 64 MiB and what the last"
                                + " snapshot wrote (four times that, up to 512 MiB), or a quarter"
                                + " as much while writes pause."),
                Setting.number(
                        KEPT_ENTRIES,
                        10_000,
                        0,
                        1_000_000_000,
                        "How many entries stay behind a snapshot, for peers a little behind; 32 MiB" + " at most."),
                CatchUpLog.setting());
    }

    private static Setting duration(String key, long millis, long minMillis, long maxMillis, String description) {
        return Setting.duration(
                key,
                Duration.ofMillis(millis),
                Duration.ofMillis(minMillis),
                Duration.ofMillis(maxMillis),
                description);
    }

    /** The time between two ticks of a core. */
    static Duration tick(Settings settings) {
        return settings.duration(HEARTBEAT).dividedBy(TICKS_PER_HEARTBEAT);
    }

    /** Reports timeouts and intervals that contradict each other. */
    static List<SettingProblem> problems(Settings settings) {
        Duration fiveBeats = settings.duration(HEARTBEAT).multipliedBy(5);
        Duration electionMin = settings.duration(ELECTION_MIN);
        Duration electionMax = settings.duration(ELECTION_MAX);
        Duration stall = settings.duration(STALL);
        List<SettingProblem> problems = new ArrayList<>();
        if (electionMin.compareTo(fiveBeats) < 0) {
            problems.add(SettingProblem.ofDuration(settings, ELECTION_MIN, "at least five times " + HEARTBEAT));
        }
        if (electionMax.compareTo(electionMin) <= 0) {
            problems.add(SettingProblem.ofDuration(settings, ELECTION_MAX, "more than " + ELECTION_MIN));
        }
        if (stall.compareTo(electionMax) <= 0) {
            problems.add(SettingProblem.ofDuration(settings, STALL, "more than " + ELECTION_MAX));
        }
        return problems;
    }

    /**
     * The configuration of a core.
     *
     * @param payloadBytesMax the transport's largest payload, which bounds a batch
     */
    static RaftConfig config(Settings settings, int payloadBytesMax) {
        SettingProblem.refuse(problems(settings));
        long batchMax =
                Math.min(settings.size(BATCH), Math.min(payloadBytesMax, TransportLimits.CARRIED_BYTES_MAX) / 2);
        // Timeouts that differ by less than a tick keep their order.
        int electionMin = ticks(ELECTION_MIN, settings);
        int electionMax = Math.max(electionMin + 1, ticks(ELECTION_MAX, settings));
        int stall = Math.max(electionMax + 1, ticks(STALL, settings));
        return new RaftConfig(
                new Timing(TICKS_PER_HEARTBEAT, electionMin, electionMax, stall),
                new Elections(
                        settings.bool(PRE_VOTE),
                        settings.bool(CHECK_QUORUM),
                        (int) settings.number(PRIORITY),
                        LeaseSettings.percent(settings)),
                new Flow(
                        (int) Math.max(1, batchMax),
                        (int) settings.number(INFLIGHT_MESSAGES),
                        settings.size(INFLIGHT_BYTES),
                        settings.size(UNCOMMITTED_BYTES),
                        settings.size(APPLY_AHEAD_BYTES)),
                new Retention(
                        settings.size(CACHE_BYTES),
                        (int) settings.number(SNAPSHOT_ENTRIES),
                        (int) settings.number(KEPT_ENTRIES),
                        CatchUpLog.bytesMax(settings, Runtime.getRuntime().maxMemory())));
    }

    /** Converts a duration setting to ticks, rounding up. */
    private static int ticks(String key, Settings settings) {
        long tick = tick(settings).toNanos();
        return Math.toIntExact((settings.duration(key).toNanos() + tick - 1) / tick);
    }
}
