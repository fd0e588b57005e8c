package io.quorate.config.reader;

import io.quorate.api.EngineLimits;
import io.quorate.api.FoundingRule;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The keys that a server and an application have in common. */
public final class ReplicaKeys {

    public static final String CLUSTER = "cluster.name";
    public static final String FOUNDING = "cluster.founding";
    public static final String MEMBERS = "cluster.members";
    public static final String COMMAND_BYTES = "consensus.command_bytes_max";
    public static final String PENDING = "consensus.pending_proposals_max";
    public static final String PENDING_BYTES = "consensus.pending_bytes_max";
    public static final String PENDING_READS = "consensus.pending_reads_max";
    public static final String PROPOSAL_TIMEOUT = "consensus.proposal_timeout";
    public static final String DATA_DIR = "server.data_dir";
    public static final String BIND = "server.bind";
    public static final String INSECURE = "server.insecure";
    public static final String USERS = "server.users";
    public static final String BACKUP = "backup.";
    public static final String CHANGE = "transport_change.";
    public static final String CHANGE_STEP = CHANGE + "step";
    public static final String CHANGE_TO = CHANGE + "to";
    public static final String CHANGE_PORT_OFFSET = CHANGE + "port_offset";

    /** What stands for a node's ID in a value. */
    public static final String NODE_PLACE = "{node}";

    public static final String DATA_DIR_DEFAULT = "data";

    public static final Setting CLUSTER_NAME =
            Setting.text(CLUSTER, "quorate", "The name of the cluster; nodes refuse those of other clusters.");

    public static final Setting MEMBER_ID = new Setting(
            "id",
            Setting.Type.NUMBER,
            "",
            List.of(),
            1,
            NodeId.MAX,
            "Its node ID, which no other member has or has had. Required.");
    public static final Setting MEMBER_ADDRESS =
            Setting.text("address", "", "Its address for other nodes, usually host:port. Required.");
    public static final Setting MEMBER_PAGES =
            Setting.text("http_address", "", "The address of its pages over HTTP, host:port; if empty, it has none.");
    public static final Setting MEMBER_ROLE = Setting.choice(
            "role", "Whether it votes; a learner only replicates until it is promoted.", "voter", "learner");

    private ReplicaKeys() {}

    /** The settings of the cluster, its parts, its limits and its folder, with these default parts. */
    public static List<Setting> settings(String engine, String transport) {
        EngineLimits limits = EngineLimits.DEFAULT;
        return List.of(
                CLUSTER_NAME,
                Setting.choice(
                        FOUNDING,
                        "When nodes without data bootstrap a new cluster: once all voters are up, once a majority is, or only after 'quorate cluster found'. With majority, empty nodes bootstrap a second cluster while those with the data are down.",
                        "all",
                        "majority",
                        "manual"),
                Setting.text(
                        Part.ENGINE.key(),
                        engine,
                        "The engine with which a new cluster starts. Afterwards a node runs the engine recorded in its data, which 'quorate cluster switch-engine' changes."),
                Setting.text(Part.TRANSPORT.key(), transport, "The transport that connects the nodes."),
                Setting.text(Part.STORAGE.key(), "wal", "The storage that keeps the engine's log."),
                Setting.size(
                        COMMAND_BYTES,
                        limits.commandBytesMax(),
                        1024,
                        16 << 20,
                        "The largest command that the node admits from clients."),
                Setting.number(
                        PENDING,
                        limits.pendingProposalsMax(),
                        1,
                        10_000_000,
                        "The most proposals that may wait for their outcome. Load shedding refuses further proposals."),
                Setting.size(
                        PENDING_BYTES,
                        limits.pendingBytesMax(),
                        1 << 20,
                        16L << 30,
                        "The most bytes of commands that may wait for their outcome."),
                Setting.number(
                        PENDING_READS,
                        limits.pendingReadsMax(),
                        1,
                        10_000_000,
                        "The most reads that may wait for their outcome. Load shedding refuses further reads."),
                Setting.duration(
                        PROPOSAL_TIMEOUT,
                        limits.proposalTimeout(),
                        Duration.ofMillis(10),
                        Duration.ofMinutes(10),
                        "The timeout of a proposal; after it, the outcome is reported as unknown."),
                Setting.path(DATA_DIR, DATA_DIR_DEFAULT, "The directory in which each node has its folder, node-ID."));
    }

    /** The limits of the engine, with room for commands of this size. */
    public static EngineLimits engineLimits(Settings typed, long commandBytes) {
        return new EngineLimits(
                Math.toIntExact(commandBytes),
                Math.toIntExact(typed.number(PENDING)),
                Math.max(commandBytes, typed.size(PENDING_BYTES)),
                Math.toIntExact(typed.number(PENDING_READS)),
                typed.duration(PROPOSAL_TIMEOUT));
    }

    public static FoundingRule founding(Map<String, String> values) {
        return FoundingRule.valueOf(
                values.getOrDefault(FOUNDING, FoundingRule.DEFAULT.name()).toUpperCase(Locale.ROOT));
    }

    /** The folder of a node in {@link #DATA_DIR}. */
    public static Path nodeFolder(Map<String, String> values, NodeId node) {
        return Path.of(values.getOrDefault(DATA_DIR, "")).resolve("node-" + node);
    }

    /** An address at another host, unless {@code host} is empty. */
    public static String bound(String host, String address) {
        return host.isEmpty()
                ? address
                : HostPort.findLenient(address)
                        .map(at -> new HostPort(host, at.port()).toString())
                        .orElse(address);
    }
}
