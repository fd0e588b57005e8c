package io.quorate.kv.etcd.lock;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.Sender;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LockRequest;
import io.quorate.kv.etcd.v3.LockResponse;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.UnlockRequest;
import io.quorate.kv.etcd.v3.UnlockResponse;
import java.util.concurrent.CompletableFuture;

/** etcd's Lock service. */
public final class Locks {

    private final EtcdStore store;

    public Locks(EtcdStore store) {
        this.store = store;
    }

    /** Completes when the caller holds the lock. Cancelling the future removes the caller from the queue of waiters. */
    public CompletableFuture<LockResponse> lock(LockRequest request, Sender sender) {
        return new Contender<>(store, new KeyQueue(request.getName()), ByteString.EMPTY, Locks::held)
                .start(request.getLease(), sender);
    }

    /** The keys of the lock or the election with this name. */
    public static KeySpan keysOf(ByteString name) {
        KeyQueue queue = new KeyQueue(name);
        return new KeySpan(
                Bytes.wrap(queue.start().toByteArray()), Bytes.wrap(queue.end().toByteArray()));
    }

    private static LockResponse held(ResponseHeader header, KeyValue own) {
        return LockResponse.newBuilder().setHeader(header).setKey(own.getKey()).build();
    }

    public CompletableFuture<UnlockResponse> unlock(UnlockRequest request, Sender sender) {
        return Steps.single(
                store,
                store.deleteRange(
                        DeleteRangeRequest.newBuilder().setKey(request.getKey()).build(), sender),
                deleted -> UnlockResponse.newBuilder()
                        .setHeader(deleted.getHeader())
                        .build());
    }
}
