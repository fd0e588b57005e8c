package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.replica.KvReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clients of a follower that applies nothing, as while it waits for a snapshot. */
@Tag("slow")
class LaggingFollowerTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"raft, default", "paxos, default", "raft, shop"})
    void theyReadTheNewestValueUntilItHasCaughtUp(String engine, String namespace) throws IOException {
        try (TestNodes nodes =
                TestNodes.configured(directory, 3, "consensus.engine=" + engine, "consensus.storage=wal")) {
            nodes.start(1);
            nodes.start(2, "consensus." + engine + ".priority=0");
            nodes.start(3, "consensus." + engine + ".priority=0");
            TestNodes.await(() -> nodes.leader() == 1);
            TestNamespaces namespaces = new TestNamespaces(nodes);
            if (!namespace.equals("default")) {
                namespaces.create(namespace, engine, 1, 2, 3);
            }
            KvReplica follower = namespaces.replica(3, namespace);
            KvService clients = follower.group()
                    .forwardingFor(new MethodTable(new Failures(member -> "")), member -> "")
                    .to(KvCaller.ofPeer(null, null), () -> false);
            CompletableFuture<Boolean> hanging = new CompletableFuture<>();
            CompletableFuture<Boolean> resumed = new CompletableFuture<>();
            follower.versions().addListener(() -> {
                hanging.complete(true);
                resumed.join();
            });
            try {
                put(namespaces.replica(1, namespace), "old");
                hanging.join();
                put(namespaces.replica(1, namespace), "new");
                TestNodes.await(follower.group().lag()::needsLeaderForReads);

                assertThat(get(clients)).isEqualTo("new");
            } finally {
                resumed.complete(true);
            }
            TestNodes.await(() -> !follower.group().lag().needsLeaderForReads());
        }
    }

    /** Retries until the namespace has its leader. */
    private static void put(KvReplica at, String value) {
        KvService service = at.group().forwardingFor(new MethodTable(new Failures(member -> "")), member -> "");
        WriteRequest.Builder write = WriteRequest.newBuilder();
        write.getPutBuilder().setColumnFamily("default").setKey(KEY).setValue(ByteString.copyFromUtf8(value));
        TestNodes.await(() -> service.call(KvMethod.WRITE, write.build())
                .handle((reply, failure) -> failure == null)
                .toCompletableFuture()
                .join());
    }

    private static String get(KvService at) {
        return at.call(
                        KvMethod.GET,
                        GetRequest.newBuilder()
                                .setColumnFamily("default")
                                .setKey(KEY)
                                .build())
                .toCompletableFuture()
                .join()
                .getValue()
                .toStringUtf8();
    }
}
