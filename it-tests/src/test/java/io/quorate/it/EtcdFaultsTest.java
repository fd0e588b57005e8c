package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.it.EtcdClient.Replies;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.WatchResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A watch at a follower, while the engine changes and the leader dies. */
@Tag("slow")
class EtcdFaultsTest {

    @ParameterizedTest
    @CsvSource({"raft, paxos", "paxos, raft"})
    void watchHasEveryAcknowledgedWriteOnceAndInOrder(String engine, String next, @TempDir Path directory)
            throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, engine, 3, "server.admin=local")) {
            Map<Long, String> acknowledged = new TreeMap<>();
            List<Replies<WatchResponse>> watches = new ArrayList<>();
            List<String> addresses =
                    IntStream.range(0, 3).mapToObj(cluster::address).toList();
            addresses.forEach(
                    address -> watches.add(cluster.client(watches.size()).watch("a", 2)));

            writeDuring(cluster.client(0), acknowledged, () -> {
                Quorate.Result result = Quorate.runHere(
                        "cluster",
                        "switch-engine",
                        next,
                        "--timeout",
                        "120",
                        "--endpoints",
                        cluster.node(0).clientAddress());
                assertThat(result.exit()).as(result.err()).isZero();
            });
            cluster.sortLeaderLast();
            EtcdClient writer = cluster.client(0);
            writeDuring(writer, acknowledged, cluster.node(2)::kill);

            long last = writer.from("a").getHeader().getRevision();
            for (int survivor = 0; survivor < 2; survivor++) {
                List<KeyValue> seen = eventsUpTo(watches.get(addresses.indexOf(cluster.address(survivor))), last);
                assertThat(seen)
                        .extracting(KeyValue::getModRevision)
                        .isEqualTo(LongStream.rangeClosed(2, last).boxed().toList());
                assertThat(seen).extracting(KeyValue::getValue).doesNotHaveDuplicates();
                assertThat(seen.stream()
                                .collect(Collectors.toMap(
                                        KeyValue::getModRevision,
                                        key -> key.getValue().toStringUtf8())))
                        .containsAllEntriesOf(acknowledged);
            }
        }
    }

    /** Writes before, during and after a fault. */
    private static void writeDuring(EtcdClient writer, Map<Long, String> acknowledged, Runnable fault) {
        write(writer, acknowledged, 20);
        CompletableFuture<Void> done = CompletableFuture.runAsync(fault, task -> new Thread(task).start());
        while (!done.isDone()) {
            write(writer, acknowledged, 1);
        }
        done.join();
        write(writer, acknowledged, 20);
    }

    private static void write(EtcdClient writer, Map<Long, String> acknowledged, int count) {
        int goal = acknowledged.size() + count;
        for (int attempt = 0; acknowledged.size() < goal; attempt++) {
            String value = goal + "." + attempt;
            try {
                assertThat(acknowledged.put(writer.put("a", value), value)).isNull();
            } catch (StatusRuntimeException e) {
                assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
            }
        }
    }

    private static List<KeyValue> eventsUpTo(Replies<WatchResponse> watch, long last) {
        List<KeyValue> seen = new ArrayList<>();
        while (seen.isEmpty() || seen.get(seen.size() - 1).getModRevision() < last) {
            watch.next().getEventsList().forEach(event -> seen.add(event.getKv()));
        }
        return seen;
    }
}
