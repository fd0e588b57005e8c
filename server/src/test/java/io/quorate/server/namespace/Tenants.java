package io.quorate.server.namespace;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Nodes with real files, and one key in each of their namespaces. */
final class Tenants implements AutoCloseable {
    final TestNodes nodes;
    final TestNamespaces namespaces;

    Tenants(Path directory) throws IOException {
        this(directory, 3);
    }

    Tenants(Path directory, int count) throws IOException {
        nodes = TestNodes.replicated(
                directory,
                count,
                "consensus.engine=raft",
                "consensus.storage=wal",
                "kv.store=rocksdb",
                "storage.wal.scrub_share=0.5");
        namespaces = new TestNamespaces(nodes);
    }

    NodeConfig config(int node) {
        return nodes.node(node).config();
    }

    int group(String namespace) {
        return namespaces
                .part(1, LocalCatalog.class)
                .known(namespace)
                .orElseThrow()
                .getGroup();
    }

    ReplicaFolder folder(int node, String namespace) {
        return ReplicaFolder.of(config(node), group(namespace));
    }

    /** Retries through changes of the leader, which balancing causes. */
    void put(int node, String namespace, String value) {
        KvService service = namespaces
                .replica(node, namespace)
                .group()
                .forwardingFor(new MethodTable(new Failures(member -> "")), member -> "");
        WriteRequest.Builder write = WriteRequest.newBuilder();
        write.getPutBuilder()
                .setColumnFamily("default")
                .setKey(ByteString.copyFromUtf8("key"))
                .setValue(ByteString.copyFromUtf8(value));
        TestNodes.await(() -> service.call(KvMethod.WRITE, write.build())
                .handle((reply, failure) -> failure == null)
                .toCompletableFuture()
                .join());
    }

    void awaitValue(int node, String namespace, String value) {
        TestNodes.await(() -> {
            try {
                return namespaces
                        .replica(node, namespace)
                        .versions()
                        .get("default", Bytes.utf8("key"))
                        .equals(Optional.of(Bytes.utf8(value)));
            } catch (RuntimeException closedMeanwhile) {
                return false;
            }
        });
    }

    void awaitVoter(int node, String namespace) {
        TestNodes.await(() -> state(node, namespace).getVotes());
    }

    void awaitProblem(int node, String namespace, String text) {
        TestNodes.await(() -> state(node, namespace).getProblem().contains(text));
    }

    ReplicaState state(int node, String namespace) {
        return namespaces
                .part(node, ReplicaReports.class)
                .of(NodeId.of(node))
                .getOrDefault(group(namespace), ReplicaState.getDefaultInstance());
    }

    void whileStopped(int node, ReplicaTasks.Work change) throws IOException {
        nodes.stop(node);
        change.run();
        nodes.start(node);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
