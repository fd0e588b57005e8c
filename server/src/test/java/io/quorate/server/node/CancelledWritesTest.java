package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvSession;
import io.quorate.kv.client.RetryPolicy;
import io.quorate.kv.protocol.Backoff;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes of a {@link KvClient} that are cancelled before any node takes them. */
@Tag("slow")
class CancelledWritesTest {

    private static final String FAMILY = "default";
    private static final Bytes VALUE = Bytes.utf8("v");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void cancelledWritesAreNotRetriedOnceThereIsALeader(String protocol) throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 3, "consensus.engine=raft", "consensus.storage=wal")) {
            int lone = nodes.stopAllButAFollower();
            List<Integer> others =
                    IntStream.rangeClosed(1, 3).filter(id -> id != lone).boxed().toList();
            KvClientConfig config = new KvClientConfig(
                            List.of(nodes.address(lone, protocol)), Duration.ofSeconds(90), true, protocol)
                    .withRetryPolicy(RetryPolicy.of(Backoff.fixed(Duration.ofMillis(10))));
            try (KvClient client = KvClient.create(config);
                    KvSession session = client.session()) {
                List<CompletableFuture<?>> writes = List.of(
                        client.put(FAMILY, Bytes.utf8("plain"), VALUE),
                        session.put(FAMILY, Bytes.utf8("in a session"), VALUE),
                        client.run(transaction -> {
                            transaction.put(FAMILY, Bytes.utf8("in a transaction"), VALUE);
                            return CompletableFuture.completedFuture(0);
                        }));
                CompletableFuture<Long> awaited = session.put(FAMILY, Bytes.utf8("awaited"), VALUE);

                writes.forEach(write -> write.cancel(false));
                others.forEach(nodes::start);

                awaited.join();
                client.now().deleteRange(FAMILY, Bytes.utf8("z"), Optional.empty());
                assertThat(client.listKeys(FAMILY, Bytes.EMPTY, 10, ReadMode.LINEARIZABLE)
                                .join()
                                .entries())
                        .extracting(entry -> entry.key().toUtf8())
                        .containsExactly("awaited");
            }
        }
    }
}
