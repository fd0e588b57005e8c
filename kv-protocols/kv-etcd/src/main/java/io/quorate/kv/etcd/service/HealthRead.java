package io.quorate.kv.etcd.service;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.protocol.access.Rights;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Serves reads, and fails the one by which {@code etcdctl endpoint health} checks a node while writes would fail. That
 * is a linearizable read of the key {@code health}. It fails only if it finds nothing, so that a stored key of that
 * name stays readable. A user who may not read that key is denied it if the node is healthy, which the command takes
 * for success.
 */
record HealthRead(KvNode node, EtcdStore store) {

    private static final RangeRequest CHECK =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).build();

    private static boolean isCheck(RangeRequest request) {
        return request.getKey().equals(CHECK.getKey()) && request.equals(CHECK);
    }

    static Optional<Lack> lack(Rights rights, RangeRequest request) {
        return isCheck(request) ? Optional.empty() : KeyRules.range(rights, request);
    }

    CompletableFuture<RangeResponse> range(RangeRequest request, CallGuard guard, SpooledReply spooled) {
        if (!isCheck(request)) {
            return store.range(request, spooled);
        }
        if (KeyRules.range(guard.rights(), request).isPresent()) {
            return node.writeObstacle().thenCompose(this::deny);
        }
        return node.writeObstacle()
                .thenCompose(obstacle -> obstacle.isEmpty() ? readOwnState() : unlessStored(obstacle.get()));
    }

    /** Scripts wait for this check between restarts, so the leader must not answer it for a node that lags. */
    private CompletableFuture<RangeResponse> readOwnState() {
        return store.confirmRevision()
                .thenCompose(caughtUp ->
                        store.range(CHECK.toBuilder().setSerializable(true).build()));
    }

    private CompletableFuture<RangeResponse> deny(Optional<WriteObstacle> obstacle) {
        return obstacle.isPresent()
                ? CompletableFuture.failedFuture(error(obstacle.get()))
                : readOwnState().thenCompose(read -> CompletableFuture.failedFuture(EtcdException.permissionDenied()));
    }

    /** After UNAVAILABLE, the client would retry until its deadline, and show no reason. */
    private static EtcdException error(WriteObstacle obstacle) {
        return EtcdException.ofServer(EtcdException.Code.FAILED_PRECONDITION, obstacle.text());
    }

    private CompletableFuture<RangeResponse> unlessStored(WriteObstacle obstacle) {
        return store.range(CHECK).handle((response, failure) -> {
            if (failure == null && response.getCount() > 0) {
                return response;
            }
            throw error(obstacle);
        });
    }
}
