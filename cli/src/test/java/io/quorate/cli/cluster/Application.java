package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedStateMachine;
import io.quorate.cli.Cli;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** The nodes of an application that counts, each with an admin port, in this process. */
final class Application implements AutoCloseable {

    private static final int NODES_MAX = 4;
    static final Map<String, String> SMALL_SEGMENTS = Map.of("segment_bytes", "1MiB");

    /** The first command also waits for the bootstrap and the election. */
    private static final SubmitLimits PATIENT = SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1));

    private final Path folder;
    private final List<Integer> ports;
    private final Map<Integer, AutoCloseable> running = new HashMap<>();

    Application(Path folder) throws IOException {
        this.folder = folder;
        this.ports = UnusedPorts.find(2 * NODES_MAX);
    }

    String address(int node) {
        return "localhost:" + ports.get(node - 1);
    }

    String adminPort(int node) {
        return "localhost:" + ports.get(NODES_MAX + node - 1);
    }

    List<Member> members(int count) {
        return Member.voters(
                IntStream.rangeClosed(1, count).mapToObj(this::address).toArray(String[]::new));
    }

    Path data(int node) {
        return folder.resolve("node-" + node);
    }

    /** A builder without an admin port. */
    ReplicaBuilder builder(int node, int members) {
        return builder(node, members, new Counter());
    }

    ReplicaBuilder builder(int node, int members, Counter state) {
        return Replica.builder(NodeId.of(node), members(members), data(node), state)
                .engine("raft")
                .transport("grpc", Map.of("reconnect_max", "200ms"))
                .limits(PATIENT)
                .storage("wal", SMALL_SEGMENTS);
    }

    Replica start(int node, ReplicaBuilder builder) {
        Replica replica = builder.start();
        running.put(node, replica);
        return replica;
    }

    Replica start(int node, int members, String engine) {
        return start(node, builder(node, members).engine(engine).admin(adminPort(node)));
    }

    ReplicaNode startNode(int node, int members) {
        ReplicaNode started = ReplicaNode.builder(NodeId.of(node), members(members), data(node))
                .engine("raft")
                .transport("grpc", Map.of("reconnect_max", "200ms"))
                .limits(PATIENT)
                .storageSettings(SMALL_SEGMENTS)
                .admin(adminPort(node))
                .start();
        running.put(node, started);
        return started;
    }

    /** Runs a command at one node's admin port. Its timeout suits a loaded machine. */
    Cli at(int node, String line, String... more) {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.addAll(List.of(more));
        words.addAll(List.of("--endpoints", adminPort(node)));
        if (!words.contains("--timeout")) {
            words.addAll(List.of("--timeout", "60"));
        }
        return Cli.run(words.toArray(String[]::new));
    }

    /** Runs a command that must succeed. */
    Cli done(int node, String line, String... more) {
        Cli run = at(node, line, more);
        assertThat(run.exit()).as("%s: %s", line, run).isZero();
        return run;
    }

    /** Repeats a command until it shows a text; the test's timeout ends the wait. */
    Cli await(int node, String line, String text, String... more) throws InterruptedException {
        while (true) {
            Cli run = at(node, line, more);
            if ((run.out() + run.err()).contains(text)) {
                return run;
            }
            Thread.sleep(50);
        }
    }

    static String add(Replica replica, int amount) {
        Bytes command = Bytes.utf8(Integer.toString(amount));
        return replica.submit(command).toCompletableFuture().join().toUtf8();
    }

    void stop(int node) throws Exception {
        Objects.requireNonNull(running.remove(node)).close();
    }

    @Override
    public void close() {
        try (OpenParts parts = new OpenParts()) {
            running.values().forEach(parts::add);
        }
    }

    static final class FedCounter extends Counter implements FeedSource {}

    static class Counter extends TypedStateMachine<Integer, Integer> {
        /** The amount at which every replica fails, after it has changed its state. */
        static final int FAILING = -13;

        private int sum;

        Counter() {
            super(Codec.text(Integer::valueOf), Codec.text(Integer::valueOf));
        }

        @Override
        protected Integer execute(Integer amount) {
            sum += amount;
            if (amount == FAILING) {
                throw new AssertionError("planted");
            }
            return sum;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeInt(sum);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            sum = in.readInt();
        }
    }
}
