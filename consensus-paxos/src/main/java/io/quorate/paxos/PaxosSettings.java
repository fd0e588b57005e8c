package io.quorate.paxos;

import io.quorate.api.Membership;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.TransportLimits;
import io.quorate.paxos.core.PaxosConfig;
import io.quorate.paxos.core.Quorums;
import io.quorate.runtime.core.CatchUpLog;
import io.quorate.runtime.core.LeaseSettings;
import io.quorate.runtime.core.Priority;
import java.time.Duration;
import java.util.List;

/** The settings of the engine, and the core's configuration that follows from them. */
final class PaxosSettings {

    static final String HEARTBEAT = "heartbeat_interval";
    static final String ELECTION = "election_timeout";
    static final String QUORUM = "quorum";
    static final String WINDOW = "window";
    private static final String WINDOW_BYTES = "window_bytes_max";
    private static final String BATCH = "batch_bytes_max";
    private static final String CACHE = "cache_bytes";
    private static final String APPLY_AHEAD = "apply_ahead_bytes_max";
    private static final String SNAPSHOT = "snapshot_slots";
    private static final String KEPT = "kept_slots";
    static final String PRIORITY = "priority";
    private static final int TICKS_PER_HEARTBEAT = 5;
    private static final long GIB = 1L << 30;

    private PaxosSettings() {}

    static List<Setting> all() {
        return List.of(
                Setting.duration(
                        HEARTBEAT,
                        Duration.ofMillis(100),
                        Duration.ofMillis(5),
                        Duration.ofSeconds(10),
                        "How often a leader sends a heartbeat; an idle one may skip every other."),
                Setting.duration(
                        ELECTION,
                        Duration.ofMillis(500),
                        Duration.ofMillis(25),
                        Duration.ofMinutes(1),
                        "Without a leader, a node tries to lead after one to two times"
                                + " this duration; at least three heartbeats."),
                Setting.text(
                        QUORUM,
                        "majority",
                        "Which voters must agree: majority, simple:p,a, grid:RxC or"
                                + " weighted:id=w,...; the same on all nodes."),
                Setting.number(WINDOW, 4_096, 1, 65_536, "The most slots that a leader has open."),
                Setting.size(
                        WINDOW_BYTES,
                        32 << 20,
                        1,
                        GIB,
                        "The most bytes of values that a leader has open; one larger value is" + " allowed."),
                Setting.size(
                        BATCH,
                        1 << 20,
                        1,
                        64 << 20,
                        "How many bytes of values one message has, unless one value is larger. At most half of the transport's payload limit is used: 4 MiB in a server."),
                Setting.size(
                        CACHE,
                        32 << 20,
                        0,
                        4 * GIB,
                        "Bytes of decided values that a leader caches for lagging"
                                + " peers; 128 KiB if no reachable peer lags."),
                Setting.size(
                        APPLY_AHEAD,
                        16 << 20,
                        1,
                        GIB,
                        "Bytes of values handed to the state machine and not yet applied."),
                Setting.number(
                        SNAPSHOT,
                        300_000,
                        1,
                        1_000_000_000,
                        "How many slots are applied between two snapshots; up to four"
                                + " times as many if one holds a whole state of 256 MiB or more."
                                + " Fewer suffice once they exceed both 64 MiB and what the last"
                                + " snapshot wrote (four times that, up to 512 MiB), or a quarter"
                                + " as much while writes pause."),
                Setting.number(
                        KEPT,
                        10_000,
                        0,
                        1_000_000_000,
                        "How many slots stay in the log behind a snapshot, for nodes a little"
                                + " behind; 32 MiB at most."),
                CatchUpLog.setting(),
                Setting.number(
                        PRIORITY,
                        Priority.MAX,
                        0,
                        Priority.MAX,
                        "The reachable node with the highest priority leads; a node with 0"
                                + " never does. Each node has its own."),
                LeaseSettings.leaseReads(
                        "an accept quorum must have it on, and all nodes the same election" + " timeout"),
                LeaseSettings.clockError());
    }

    /** The time between two ticks of a core. */
    static Duration tick(Settings settings) {
        return settings.duration(HEARTBEAT).dividedBy(TICKS_PER_HEARTBEAT);
    }

    /** Reports timeouts and intervals that contradict each other. */
    static List<SettingProblem> problems(Settings settings) {
        Duration election = settings.duration(ELECTION);
        if (election.compareTo(settings.duration(HEARTBEAT).multipliedBy(3)) >= 0) {
            return List.of();
        }
        return List.of(SettingProblem.ofDuration(settings, ELECTION, "at least three times " + HEARTBEAT));
    }

    /** Reports a quorum setting that does not fit the voters. */
    static List<SettingProblem> problems(Settings settings, Membership members) {
        try {
            Quorums.of(settings.text(QUORUM), members.voters());
            return List.of();
        } catch (IllegalArgumentException e) {
            return List.of(new SettingProblem(QUORUM, "is wrong: " + e.getMessage()));
        }
    }

    /**
     * The configuration of a core.
     *
     * @param payloadBytesMax the transport's largest payload, which bounds a batch
     */
    static PaxosConfig config(Settings settings, int payloadBytesMax) {
        SettingProblem.refuse(problems(settings));
        Duration election = settings.duration(ELECTION);
        long tick = tick(settings).toNanos();
        long electionTicks = (election.toNanos() + tick - 1) / tick;
        long batchMax =
                Math.min(settings.size(BATCH), Math.min(payloadBytesMax, TransportLimits.CARRIED_BYTES_MAX) / 2);
        return new PaxosConfig(
                TICKS_PER_HEARTBEAT,
                Math.toIntExact(electionTicks),
                settings.text(QUORUM),
                (int) settings.number(WINDOW),
                settings.size(WINDOW_BYTES),
                (int) Math.max(1, batchMax),
                settings.size(CACHE),
                settings.size(APPLY_AHEAD),
                settings.number(SNAPSHOT),
                settings.number(KEPT),
                CatchUpLog.bytesMax(settings, Runtime.getRuntime().maxMemory()),
                (int) settings.number(PRIORITY),
                LeaseSettings.percent(settings));
    }
}
