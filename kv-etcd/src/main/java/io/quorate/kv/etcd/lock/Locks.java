package io.quorate.kv.etcd.lock;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LockRequest;
import io.quorate.kv.etcd.v3.LockResponse;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.UnlockRequest;
import io.quorate.kv.etcd.v3.UnlockResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** etcd's Lock service. */
public final class Locks {

    private final EtcdStore store;

    public Locks(EtcdStore store) {
        this.store = store;
    }

    /**
     * Completes when the caller holds the lock. Cancelling the future removes the caller from the
     * queue of waiters.
     */
    public CompletableFuture<LockResponse> lock(LockRequest request, BooleanSupplier hasGivenUp) {
        return new Contender<>(
                        store, new KeyQueue(request.getName()), ByteString.EMPTY, Locks::held)
                .start(request.getLease(), hasGivenUp);
    }

    private static LockResponse held(ResponseHeader header, KeyValue own) {
        return LockResponse.newBuilder().setHeader(header).setKey(own.getKey()).build();
    }

    public CompletableFuture<UnlockResponse> unlock(
            UnlockRequest request, BooleanSupplier hasGivenUp) {
        return Steps.single(
                store,
                store.deleteRange(
                        DeleteRangeRequest.newBuilder().setKey(request.getKey()).build(),
                        hasGivenUp),
                deleted -> UnlockResponse.newBuilder().setHeader(deleted.getHeader()).build());
    }
}
