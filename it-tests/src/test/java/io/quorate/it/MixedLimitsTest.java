package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineLimits;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.NodeLimits;
import io.quorate.api.ProposalResult;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransportLimits;
import io.quorate.api.TypedStateMachine;
import io.quorate.process.UnusedPorts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 has large limits, and nodes 2 and 3 have very small ones. */
@Tag("slow")
class MixedLimitsTest {
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;
    private static final int GROUP = 1;
    private static final Duration PATIENCE = NodeCluster.PATIENCE;

    /** More than a payload, a queue and a segment of the other nodes, and than a default payload. */
    private static final String LARGE = "x".repeat(9 * MIB);

    private static final Map<String, Map<String, String>> SMALLEST_SETTINGS = Map.of(
            "raft",
            Map.of(
                    "batch_bytes_max", "1",
                    "inflight_messages_max", "1",
                    "inflight_bytes_max", "1",
                    "uncommitted_bytes_max", "1",
                    "log_cache_bytes", "0",
                    "apply_ahead_bytes_max", "1",
                    "kept_entries", "0"),
            "paxos",
            Map.of(
                    "batch_bytes_max", "1",
                    "window", "1",
                    "window_bytes_max", "1",
                    "cache_bytes", "0",
                    "apply_ahead_bytes_max", "1",
                    "kept_slots", "0"));

    /** Keeps the lengths of all commands. A number asks for a result of that length. */
    private static final class Lengths extends TypedStateMachine<String, String> {
        final List<Integer> all = new ArrayList<>();

        Lengths() {
            super(Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(String command) {
            all.add(command.length());
            return command.startsWith("x") ? "" : "r".repeat(Integer.parseInt(command));
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeInt(all.size());
            for (int length : all) {
                out.writeInt(length);
            }
            out.write(new byte[100 * KIB]);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            all.clear();
            for (int left = in.readInt(); left > 0; left--) {
                all.add(in.readInt());
            }
            in.readFully(new byte[100 * KIB]);
        }
    }

    private record Running(Replica replica, Lengths state, Runnable stop) {}

    @TempDir
    Path folder;

    private final Map<Integer, Running> running = new TreeMap<>();
    private List<Member> members = List.of();
    private String engine = "";
    private String transport = "";
    private boolean hasManyGroups;

    @AfterEach
    void close() {
        running.values().forEach(node -> node.stop.run());
    }

    @ParameterizedTest
    @CsvSource({"raft,grpc,false", "paxos,thrift,false", "raft,inmemory,true", "paxos,grpc,true"})
    void smallNodesReplicateWhatALargeOneHasAdmitted(String engineName, String transportName, boolean manyGroups)
            throws IOException {
        startAll(engineName, transportName, manyGroups);
        lead(1);
        stop(3);
        submit(1, LARGE);
        assertThat(submit(2, "500000")).hasSize(500_000);

        lead(2);
        assertThat(submit(1, "100000")).hasSize(100_000);
        assertThat(submit(1, "500000")).hasSize(500_000);
        submit(1, "x".repeat(MIB));
        stop(1);
        start(3);
        assertThat(lengthsAt(3)).containsExactly(LARGE.length(), 6, 6, 6, MIB);
        assertThatThrownBy(() -> submit(3, "x".repeat(2 * KIB))).hasMessageContaining("exceeds");

        submit(2, "x");
        join(engine(2).snapshot());
        join(engine(3).snapshot());
        start(1);
        stop(3);
        start(3);
        assertThat(lengthsAt(1)).hasSize(6).isEqualTo(lengthsAt(3));
    }

    @Test
    void aCommandMayHave32MiBAndAHigherLimitIsRefusedWithTheHighest() {
        try (Replica replica = alone(32 * MIB + 1024).start()) {
            await("a leader", () -> replica.engine().status().leading());
            Bytes large = Bytes.utf8("x".repeat(32 * MIB));
            assertThat(join(replica.propose(large))).isInstanceOf(ProposalResult.Decided.class);
            assertThat(replica.submit(large)).succeedsWithin(PATIENCE);
        }
        assertThatThrownBy(() -> alone(40 * MIB).start())
                .hasMessageContaining("holds a command of at most 34601984 bytes; lower it")
                .hasMessageNotContaining("raise");
        assertThatThrownBy(() -> alone(9 * MIB).limits(TransportLimits.DEFAULT).start())
                .hasMessageContaining("payloadBytesMax of 8388608 bytes");
    }

    private ReplicaBuilder alone(int commandBytes) {
        return Replica.builder(NodeId.of(1), Member.voters(UUID.randomUUID() + ":1"), folder, new Lengths())
                .engine("raft")
                .transport("inmemory")
                .storage("wal", Map.of("segment_bytes", "1MiB"))
                .limits(new EngineLimits(commandBytes, 1, commandBytes, 1, PATIENCE))
                .limits(new TransportLimits(64 * MIB, 1, 64 * MIB));
    }

    private void startAll(String engineName, String transportName, boolean manyGroups) throws IOException {
        engine = engineName;
        transport = transportName;
        hasManyGroups = manyGroups;
        String host = transport.equals("inmemory") ? UUID.randomUUID().toString() : "127.0.0.1";
        members = Member.voters(
                UnusedPorts.find(3).stream().map(port -> host + ":" + port).toArray(String[]::new));
        members.forEach(member -> start(member.id().value()));
        members.forEach(member -> lengthsAt(member.id().value()));
    }

    private void start(int id) {
        boolean isLarge = id == 1;
        int commandBytes = isLarge ? 16 * MIB : KIB;
        EngineLimits commands = new EngineLimits(commandBytes, 4, commandBytes, 4, PATIENCE);
        TransportLimits messages = new TransportLimits(4 * commandBytes, 1_024, isLarge ? 64 * MIB : 2 * MIB);
        SubmitLimits submits = SubmitLimits.DEFAULT.withTimeout(PATIENCE);
        Map<String, String> log = Map.of("segment_bytes", isLarge ? "1MiB" : "16KiB");
        Map<String, String> settings = new TreeMap<>(
                isLarge ? Map.of("batch_bytes_max", "64MiB") : SMALLEST_SETTINGS.getOrDefault(engine, Map.of()));
        // Long enough that a busy machine does not change the leader by itself.
        settings.putAll(
                engine.equals("raft")
                        ? Map.of("election_timeout_min", "1s", "election_timeout_max", "1500ms")
                        : Map.of("election_timeout", "1s"));
        Path own = folder.resolve("node-" + id);
        Lengths state = new Lengths();
        if (hasManyGroups) {
            ReplicaNode node = ReplicaNode.builder(NodeId.of(id), members, own)
                    .engine(engine)
                    .engineSettings(engine, settings)
                    .transport(transport, ReplicaGroup.quickCalls(transport))
                    .storageSettings(log)
                    .balanceLeaders(false)
                    .limits(commands)
                    .limits(messages)
                    .limits(submits)
                    .limits(NodeLimits.DEFAULT.withRequestBytes(4L * commandBytes))
                    .start();
            Replica replica = node.hasHosted(GROUP) ? node.open(GROUP, state) : node.add(GROUP, members, state);
            running.put(id, new Running(replica, state, node::close));
            return;
        }
        Replica replica = Replica.builder(NodeId.of(id), members, own, state)
                .engine(engine, settings)
                .transport(transport, ReplicaGroup.quickCalls(transport))
                .storage("wal", log)
                .limits(commands)
                .limits(messages)
                .limits(submits)
                .start();
        running.put(id, new Running(replica, state, replica::close));
    }

    private void stop(int id) {
        running.remove(id).stop.run();
    }

    private ConsensusEngine engine(int id) {
        return running.get(id).replica.engine();
    }

    private void lead(int id) {
        await("node " + id + " to lead", () -> {
            running.keySet().stream()
                    .filter(other -> other != id && engine(other).status().leading())
                    .map(other -> engine(other).transferLeadership(NodeId.of(id)))
                    .forEach(transfer -> join(transfer.exceptionally(failure -> null)));
            return engine(id).status().leading();
        });
    }

    private String submit(int id, String command) {
        Running node = running.get(id);
        return join(node.replica.typed(node.state).submit(command));
    }

    private List<Integer> lengthsAt(int id) {
        Running node = running.get(id);
        return join(node.replica.read(() -> List.copyOf(node.state.all)));
    }
}
