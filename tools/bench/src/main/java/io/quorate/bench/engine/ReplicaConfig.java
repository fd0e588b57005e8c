package io.quorate.bench.engine;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.StateMachine;
import io.quorate.bench.throughput.Combination;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a replica needs to start: the names of its engine, transport and storage, and the members of
 * its cluster.
 *
 * @param directory the folder in which each replica's storage has a subfolder
 * @param applyCost how long the state machine takes for each command
 * @param addresses the address of each replica, beginning with node 1
 */
record ReplicaConfig(
        String engine,
        String transport,
        String storage,
        String cluster,
        Path directory,
        Duration applyCost,
        List<String> addresses) {

    private static final int FIRST_ADDRESS_ARGUMENT = 6;

    /** The config of a new cluster with a unique name, at unused addresses. */
    static ReplicaConfig of(Combination parts, Path directory, int size, Duration applyCost)
            throws IOException {
        String cluster = "bench-" + UUID.randomUUID();
        List<String> addresses =
                Providers.transports().named(parts.transport()).crossesProcesses()
                        ? UnusedPorts.find(size).stream().map(port -> "localhost:" + port).toList()
                        : IntStream.rangeClosed(1, size)
                                .mapToObj(id -> cluster + "/" + id)
                                .toList();
        return new ReplicaConfig(
                parts.engine(),
                parts.transport(),
                parts.storage(),
                cluster,
                directory,
                applyCost,
                addresses);
    }

    /** The config as command-line arguments, which {@link #parse} reads. */
    List<String> arguments() {
        return Stream.concat(
                        Stream.of(
                                engine,
                                transport,
                                storage,
                                cluster,
                                directory.toString(),
                                applyCost.toString()),
                        addresses.stream())
                .toList();
    }

    static ReplicaConfig parse(List<String> arguments) {
        return new ReplicaConfig(
                arguments.get(0),
                arguments.get(1),
                arguments.get(2),
                arguments.get(3),
                Path.of(arguments.get(4)),
                Duration.parse(arguments.get(5)),
                arguments.subList(FIRST_ADDRESS_ARGUMENT, arguments.size()));
    }

    StateMachine newStateMachine() {
        return applyCost.isZero() ? new EchoMachine() : new SlowMachine(applyCost);
    }

    List<Member> members() {
        return IntStream.rangeClosed(1, addresses.size())
                .mapToObj(id -> Member.voter(NodeId.of(id), addresses.get(id - 1)))
                .toList();
    }
}
