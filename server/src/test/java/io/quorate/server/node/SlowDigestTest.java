package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.LongOperations;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server whose digest does not end until the test lets it. */
class SlowDigestTest {

    private static final Bytes KEY = Bytes.utf8("key");

    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    private final AtomicInteger digests = new AtomicInteger();

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void clientsGoOnAndRepeatedRequestsShareOneMoreDigest(String protocol, @TempDir Path directory) throws IOException {
        try (TestNodes nodes = TestNodes.standalone(directory, "flipping-memory")) {
            String folder = nodes.config(1).dataDirectory().toString();
            FlippingKvStoreProvider.AFTER_DIGEST.put(folder, () -> {
                digests.incrementAndGet();
                mayEnd.join();
            });
            try {
                check(new KvClientConfig(List.of(nodes.address(1, protocol)), TestNodes.PATIENCE, false, protocol));
            } finally {
                mayEnd.complete(null);
                FlippingKvStoreProvider.AFTER_DIGEST.remove(folder);
            }
        }
    }

    private void check(KvClientConfig config) {
        try (KvClient client = KvClient.create(config);
                KvAdmin admin = KvAdmin.create(config)) {
            CompletableFuture<StatusReply> first = client.status(true);
            TestNodes.await(() -> digests.get() == 1);
            client.put("default", KEY, KEY).join();
            List<CompletableFuture<StatusReply>> repeated =
                    Stream.generate(() -> client.status(true)).limit(50).toList();

            LongOperations.Patience second =
                    new LongOperations.Patience(Duration.ofSeconds(1), (node, operation) -> {});
            assertThatThrownBy(() -> admin.longOperations(config.endpoints().get(0), second)
                            .digest(0))
                    .hasMessageContaining("node 1 has made no progress with its digest for 1 s: it hashes its state");
            assertThat(digests).hasValue(1);
            assertThat(client.get("default", KEY, ReadMode.LINEARIZABLE).join()).contains(KEY);

            mayEnd.complete(null);
            long before = first.join().getDigestPosition();
            assertThat(repeated).allMatch(each -> each.join().getDigestPosition() > before);
            assertThat(digests).hasValue(2);
        }
    }
}
