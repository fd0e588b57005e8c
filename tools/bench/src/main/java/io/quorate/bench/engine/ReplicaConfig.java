package io.quorate.bench.engine;

import com.google.common.io.Closer;
import com.google.gson.Gson;
import io.quorate.api.ClusterId;
import io.quorate.api.EngineLimits;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.bench.link.LinkEmulator;
import io.quorate.bench.setup.Network;
import io.quorate.bench.setup.Section;
import io.quorate.bench.throughput.Combination;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What one replica needs to start. It travels to a child JVM as JSON.
 *
 * @param directory the folder in which each replica has its own
 * @param addresses the address of each replica, beginning with node 1
 * @param routes the addresses at which this replica reaches them
 * @param syncNanos the least time of a sync of its log
 */
record ReplicaConfig(
        int node,
        Combination parts,
        String cluster,
        String directory,
        Application application,
        List<String> addresses,
        List<String> routes,
        long syncNanos) {

    /** The name in the certificates that {@code quorate init} makes for an application. */
    static final ClusterId CERTIFIED_CLUSTER = new ClusterId("quorate");

    /** The section of the {@link EngineLimits} in a server's config. */
    static final String LIMITS = "consensus";

    /**
     * The state machine: the user's, or else one that returns each command.
     *
     * @param applyNanos how long the latter takes for a command
     */
    record Application(@Nullable UserWorkload workload, long applyNanos) {}

    /**
     * The replicas of a new cluster with a unique name, at unused addresses.
     *
     * @param closer closes the links between them
     */
    static List<ReplicaConfig> ofCluster(
            Combination parts, Application application, int size, Network network, Path directory, Closer closer)
            throws IOException {
        String cluster = hasTls(parts) ? CERTIFIED_CLUSTER.name() : "bench-" + UUID.randomUUID();
        List<String> addresses = Providers.transports().named(parts.transport()).crossesProcesses()
                ? UnusedPorts.find(size).stream()
                        .map(port -> "localhost:" + port)
                        .toList()
                : IntStream.rangeClosed(1, size)
                        .mapToObj(id -> cluster + "/" + id)
                        .toList();
        LinkEmulator links = new LinkEmulator(network, addresses, closer);
        List<ReplicaConfig> configs = new ArrayList<>();
        for (int node = 1; node <= size; node++) {
            configs.add(new ReplicaConfig(
                    node,
                    parts,
                    cluster,
                    directory.toString(),
                    application,
                    addresses,
                    network.hasLinks() ? links.connect(node) : addresses,
                    network.sync(node).toNanos()));
        }
        return configs;
    }

    private static boolean hasTls(Combination parts) {
        return Section.ofTransport(parts.transport())
                .valuesOf(parts.variant().settings())
                .containsKey("tls_certificate");
    }

    /**
     * The limits among the settings of a combination.
     *
     * @throws IllegalArgumentException if they contradict each other
     */
    static EngineLimits limitsOf(Combination parts) {
        Map<String, String> given = parts.variant().settings();
        if (given.isEmpty()) {
            return EngineLimits.DEFAULT;
        }
        Settings limits = Section.ofServer(LIMITS).settingsOf(given);
        return new EngineLimits(
                (int) limits.size("command_bytes_max"),
                (int) limits.number("pending_proposals_max"),
                limits.size("pending_bytes_max"),
                (int) limits.number("pending_reads_max"),
                limits.duration("proposal_timeout"));
    }

    String toJson() {
        return new Gson().toJson(this);
    }

    static ReplicaConfig parse(String json) {
        return new Gson().fromJson(json, ReplicaConfig.class);
    }

    NodeId id() {
        return NodeId.of(node);
    }

    /** A file or folder of this replica, such as {@code node-1.log} for {@code .log}. */
    Path path(String suffix) {
        return Path.of(directory, "node-" + node + suffix);
    }

    /** The settings that the user has given to one part. */
    Map<String, String> settingsOf(Section section) {
        return section.valuesOf(parts.variant().settings());
    }

    StateMachine newStateMachine(Closer closer) throws IOException {
        UserWorkload workload = application.workload();
        if (workload != null) {
            return workload.newStateMachine(path("-state"), closer);
        }
        return new EchoMachine(Duration.ofNanos(application.applyNanos()));
    }

    List<Member> members() {
        return Member.voters(addresses.toArray(String[]::new));
    }
}
