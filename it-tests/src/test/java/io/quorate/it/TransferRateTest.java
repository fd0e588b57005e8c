package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedStateMachine;
import io.quorate.process.UnusedPorts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The setting {@code transfer_bytes_per_second}, at either end of a transfer. */
@Tag("slow")
class TransferRateTest {
    private static final int STATE_BYTES = 5 << 20;

    private static final class Padding extends TypedStateMachine<String, String> {
        volatile boolean isLoaded;

        Padding() {
            super(Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(String command) {
            return command;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.write(new byte[STATE_BYTES]);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            in.readFully(new byte[STATE_BYTES]);
            isLoaded = true;
        }
    }

    @TempDir
    Path folder;

    private final Map<Integer, Replica> running = new TreeMap<>();
    private List<Member> members = List.of();

    @AfterEach
    void close() {
        running.values().forEach(Replica::close);
    }

    @ParameterizedTest
    @CsvSource({"grpc, 1MiB, 0B", "thrift, 0B, 1MiB"})
    void aSnapshotTakesAtLeastItsTime(String transport, String atSenders, String atReceiver) throws IOException {
        members = Member.voters(
                UnusedPorts.find(3).stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new));
        Padding first = start(1, transport, atSenders);
        start(2, transport, atSenders);
        start(3, transport, atReceiver);
        running.values().forEach(replica -> join(replica.read(() -> true)));
        running.remove(3).close();
        for (int i = 0; i < 3; i++) {
            join(running.get(1).typed(first).submit("missed"));
        }
        for (Replica replica : running.values()) {
            join(replica.read(() -> true));
            join(replica.engine().snapshot());
        }

        long startNanos = System.nanoTime();
        Padding late = start(3, transport, atReceiver);
        await("the snapshot", () -> late.isLoaded);

        // A first burst and the last chunk, of 256 KiB each, do not wait.
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofSeconds(4));
    }

    private Padding start(int id, String transport, String rate) {
        Padding state = new Padding();
        running.put(
                id,
                Replica.builder(NodeId.of(id), members, folder.resolve("node-" + id), state)
                        .engine("raft", Map.of("kept_entries", "0"))
                        .transport(transport, Map.of("transfer_bytes_per_second", rate))
                        .limits(SubmitLimits.DEFAULT.withTimeout(NodeCluster.PATIENCE))
                        .start());
        return state;
    }
}
