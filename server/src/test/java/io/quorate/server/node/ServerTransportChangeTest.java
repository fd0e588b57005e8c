package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.PeerLink;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.v1.ConcernStatus;
import io.quorate.kv.v1.NodeStep;
import io.quorate.kv.v1.StatusReply;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Servers go from plain Thrift to gRPC with TLS, while a client writes to a namespace. */
@Tag("slow")
@Timeout(480)
class ServerTransportChangeTest {

    private static final int NODES = 3;
    private static final long WRITE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final TestedNamespace SHOP = new TestedNamespace("shop");

    @TempDir
    private Path directory;

    private final AtomicInteger written = new AtomicInteger();
    private CompletableFuture<Void> writer = new CompletableFuture<>();
    private volatile boolean isDone;

    @Test
    void noWriteFailsAndPlainTextIsRefusedFromStep2() throws IOException {
        try (TestNodes nodes = startWithThrift();
                KvClient client = SHOP.client(nodes.address(1), nodes.address(2), nodes.address(3))) {
            writer = CompletableFuture.runAsync(() -> write(client), task -> new Thread(task).start());
            try {
                takeStep1(nodes);
                takeStep2(nodes);
                for (int id = 1; id <= NODES; id++) {
                    restart(nodes, id, withTls("transport.grpc.", List.of("consensus.transport=grpc")));
                    assertThat(status(nodes, id).hasTransportChange()).isFalse();
                }
            } finally {
                isDone = true;
            }
            writer.join();
            for (int i = 0; i < written.get(); i++) {
                assertThat(client.now().get("default", key(i), ReadMode.LINEARIZABLE))
                        .isPresent();
            }
        }
    }

    private void takeStep1(TestNodes nodes) {
        restart(nodes, 1, atStep(1));
        TestNodes.await(() -> steps(nodes).equals(List.of(1, 0, 0)));
        assertThat(safeStep(nodes)).isZero();
        assertThat(status(nodes, 1).getConcernsList())
                .extracting(ConcernStatus::getKind)
                .contains("transport-change");
        restart(nodes, 2, atStep(1));
        restart(nodes, 3, atStep(1));
        TestNodes.await(() -> safeStep(nodes) == 2);
    }

    private void takeStep2(TestNodes nodes) {
        restart(nodes, 1, atStep(2));
        restart(nodes, 2, atStep(2));
        TestNodes.await(() -> steps(nodes).equals(List.of(2, 2, 1)));

        assertRefused(nodes, List.of());
        assertRefused(nodes, plainAtStep(2));
        awaitWrites();
        assertThat(steps(nodes)).containsExactly(2, 2);
        assertThat(safeStep(nodes)).isZero();

        restart(nodes, 3, atStep(2));
        TestNodes.await(() -> safeStep(nodes) == 3);
    }

    /** Restarts node 3 with settings for which the others must admit it at no port. */
    private static void assertRefused(TestNodes nodes, List<String> sets) {
        nodes.stop(3);
        nodes.start(3, sets.toArray(String[]::new));
        HistoryGate gate = new TestNamespaces(nodes).part(3, HistoryGate.class);
        TestNodes.await(() -> gate.links().stream()
                .allMatch(link -> link.connected() || link.problem().isPresent()));
        assertThat(gate.links()).extracting(PeerLink::connects).containsExactly(0L, 0L);
    }

    private TestNodes startWithThrift() throws IOException {
        CertificateAuthority authority = new CertificateAuthority("test");
        authority.writeTo(directory.resolve("ca.crt"));
        TestNodes nodes = TestNodes.configured(
                directory,
                NODES,
                "cluster.name=test",
                "consensus.engine=raft",
                "consensus.transport=thrift",
                "consensus.storage=wal");
        String toml = Files.readString(nodes.file());
        int port = firstOfAdjacentPorts();
        for (int id = 1; id <= NODES; id++) {
            authority.issue(directory, "node-" + id, "quorate://test/node/" + id);
            toml = toml.replace(directory.getFileName() + "-" + id, "127.0.0.1:" + port++);
        }
        Files.writeString(nodes.file(), toml);
        IntStream.rangeClosed(1, NODES).forEach(nodes::start);
        TestNodes.await(() -> nodes.leader() > 0);
        SHOP.create(nodes, NODES, "paxos");
        return nodes;
    }

    private static int firstOfAdjacentPorts() throws IOException {
        List<Integer> ports = UnusedPorts.find(2 * NODES);
        int first = ports.get(0);
        return ports.get(2 * NODES - 1) == first + 2 * NODES - 1 ? first : firstOfAdjacentPorts();
    }

    private static List<String> plainAtStep(int step) {
        return List.of(
                "transport_change.step=" + step, "transport_change.to=grpc", "transport_change.port_offset=" + NODES);
    }

    private List<String> atStep(int step) {
        return withTls("transport_change.grpc.", plainAtStep(step));
    }

    private List<String> withTls(String table, List<String> sets) {
        List<String> all = new ArrayList<>(sets);
        all.add(table + "tls_certificate=" + directory.resolve("node-{node}.crt"));
        all.add(table + "tls_key=" + directory.resolve("node-{node}.key"));
        all.add(table + "tls_trust=" + directory.resolve("ca.crt"));
        return all;
    }

    /** The others must take writes without the node, and it must then catch up with them. */
    private void restart(TestNodes nodes, int id, List<String> sets) {
        nodes.stop(id);
        long before = SHOP.replica(nodes, id % NODES + 1).engine().status().applied();
        awaitWrites();
        nodes.start(id, sets.toArray(String[]::new));
        TestNodes.await(() -> SHOP.replica(nodes, id).engine().status().applied() > before);
        TestNodes.await(() -> nodes.leader() > 0);
    }

    private void write(KvClient client) {
        while (!isDone) {
            client.now().put("default", key(written.get()), Bytes.EMPTY);
            written.incrementAndGet();
            LockSupport.parkNanos(WRITE_INTERVAL_NANOS);
        }
    }

    private void awaitWrites() {
        int before = written.get();
        TestNodes.await(() -> writer.isDone() || written.get() > before + 2);
        assertThat(writer).isNotDone();
    }

    private static Bytes key(int number) {
        return Bytes.utf8("key-" + number);
    }

    private static StatusReply status(TestNodes nodes, int id) {
        try (KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(id))))) {
            return client.status(false).join();
        }
    }

    private static int safeStep(TestNodes nodes) {
        return status(nodes, 1).getTransportChange().getSafeStep();
    }

    private static List<Integer> steps(TestNodes nodes) {
        return status(nodes, 1).getTransportChange().getNodesList().stream()
                .filter(NodeStep::hasStep)
                .map(NodeStep::getStep)
                .toList();
    }
}
