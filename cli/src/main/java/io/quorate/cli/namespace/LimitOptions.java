package io.quorate.cli.namespace;

import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code create} that {@code update} can change. */
final class LimitOptions {

    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description =
                    "How many nodes have its data: 1, 3 or 5 (at first: 3; in a smaller cluster 1, until the cluster has three nodes).")
    private @Nullable Integer replicas;

    @Option(
            names = "--quota",
            paramLabel = "SIZE",
            description =
                    "The size of its keys and values above which it takes only deletions, such as 10GiB; 0 for no limit (at first: 0).")
    private @Nullable String quota;

    @Option(
            names = "--resp-port",
            paramLabel = "PORT",
            description =
                    "A port of its own for Redis clients, on every node; 0 for none. Nodes on one machine take the following ports.")
    private @Nullable Integer respPort;

    @Option(names = "--etcd-port", paramLabel = "PORT", description = "The same for etcd clients.")
    private @Nullable Integer etcdPort;

    @Option(names = "--grpc-port", paramLabel = "PORT", description = "The same for Quorate's own clients.")
    private @Nullable Integer grpcPort;

    Optional<Integer> replicas() {
        if (replicas != null && !Set.of(1, 3, 5).contains(replicas)) {
            throw new UsageException("--replicas takes 1, 3 or 5, not " + replicas);
        }
        return Optional.ofNullable(replicas);
    }

    Optional<Long> quotaBytes() {
        return Optional.ofNullable(quota).map(text -> OptionValues.size("--quota", text));
    }

    /** The given ports, by protocol. */
    Map<String, Integer> ports() {
        Map<String, Integer> ports = new TreeMap<>();
        addPort(ports, "resp", respPort);
        addPort(ports, "etcd", etcdPort);
        addPort(ports, "grpc", grpcPort);
        return ports;
    }

    private static void addPort(Map<String, Integer> ports, String protocol, @Nullable Integer port) {
        if (port == null) {
            return;
        }
        if (port < 0 || port > PORT_MAX) {
            throw new UsageException("--%s-port %d is not from 0 to %d".formatted(protocol, port, PORT_MAX));
        }
        ports.put(protocol, port);
    }
}
