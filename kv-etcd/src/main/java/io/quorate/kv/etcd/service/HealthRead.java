package io.quorate.kv.etcd.service;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.WriteObstacle;
import java.util.concurrent.CompletableFuture;

/**
 * Serves reads, and fails the one by which {@code etcdctl endpoint health} checks a node while
 * writes would fail. That is a linearizable read of the key {@code health}. It fails only if it
 * finds nothing, so that a stored key of that name stays readable.
 */
record HealthRead(KvNode node, EtcdStore store) {

    private static final RangeRequest CHECK =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).build();

    CompletableFuture<RangeResponse> range(RangeRequest request, SpooledReply spooled) {
        if (!request.getKey().equals(CHECK.getKey()) || !request.equals(CHECK)) {
            return store.range(request, spooled);
        }
        return node.writeObstacle()
                .thenCompose(
                        obstacle ->
                                obstacle.isEmpty()
                                        ? store.range(request)
                                        : unlessStored(obstacle.get()));
    }

    private CompletableFuture<RangeResponse> unlessStored(WriteObstacle obstacle) {
        return store.range(CHECK)
                .handle(
                        (response, failure) -> {
                            if (failure == null && response.getCount() > 0) {
                                return response;
                            }
                            // After UNAVAILABLE, the client would retry until its deadline, and
                            // show no reason.
                            throw EtcdException.ofServer(
                                    EtcdException.Code.FAILED_PRECONDITION, obstacle.text());
                        });
    }
}
