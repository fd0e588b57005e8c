package io.quorate.kv.etcd.lock;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.Sender;
import io.quorate.kv.etcd.v3.Compare;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.TxnResponse;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Joins a {@link KeyQueue}, and waits until its key is the oldest. It watches only its predecessor's key and its own
 * key, so a release wakes one contender.
 *
 * @param <R> the reply to the client
 */
final class Contender<R> {

    /** The TTL of the lease that is granted if the client's request names no lease. */
    private static final long LEASE_SECONDS = 60;

    private final EtcdStore store;
    private final KeyQueue queue;
    private final ByteString value;
    private final BiFunction<ResponseHeader, KeyValue, R> reply;
    private final Steps<R> steps;

    /** @param reply builds the reply from the contender's key, once that key is the oldest in the queue */
    Contender(EtcdStore store, KeyQueue queue, ByteString value, BiFunction<ResponseHeader, KeyValue, R> reply) {
        this.store = store;
        this.queue = queue;
        this.value = value;
        this.reply = reply;
        this.steps = new Steps<>(store);
    }

    /** Starts to wait. If the future fails or is cancelled, the contender leaves the queue. */
    CompletableFuture<R> start(long lease, Sender sender) {
        if (lease == 0) {
            steps.after(
                    store.leaseGrant(
                            LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build(), sender),
                    granted -> join(granted.getID(), sender));
        } else {
            join(lease, sender);
        }
        return steps.result();
    }

    private void join(long lease, Sender sender) {
        ByteString key = queue.keyOf(lease);
        CompletableFuture<TxnResponse> joined = store.txn(joining(key, lease), sender);
        steps.result().whenComplete((won, failure) -> {
            if (failure != null) {
                ownKey(joined, key).thenAccept(own -> own.ifPresent(this::leave));
            }
        });
        steps.after(joined, response -> {
            KeyValue own = keyIn(response, 1).orElseThrow();
            if (keyIn(response, 2).orElseThrow().getCreateRevision() == own.getCreateRevision()) {
                steps.result().complete(reply.apply(response.getHeader(), own));
            } else {
                check(own);
            }
        });
    }

    /** The key that the joining has left in the queue, also if its reply was lost. */
    private CompletableFuture<Optional<KeyValue>> ownKey(CompletableFuture<TxnResponse> joined, ByteString key) {
        return joined.thenApply(response -> keyIn(response, 1))
                .exceptionallyCompose(failure -> EtcdException.of(failure).isOutcomeUnknown()
                        ? store.txn(readAfterWrites(key)).thenApply(response -> keyIn(response, 0))
                        : CompletableFuture.completedFuture(Optional.empty()));
    }

    /**
     * Builds a read that counts as a write, because of a branch that never runs. An earlier write of this node cannot
     * take effect after it, as it could after a plain read.
     */
    private static TxnRequest readAfterWrites(ByteString key) {
        return TxnRequest.newBuilder()
                .addSuccess(read(key))
                .addFailure(RequestOp.newBuilder().setRequestTxn(KeyQueue.deletion(key, 0)))
                .build();
    }

    /**
     * Builds the transaction that joins the queue of waiters: it puts this contender's key, and reads that key and the
     * oldest key of the queue. If the key exists already, as after a retried call, it keeps its position in the queue,
     * and is written only if its value differs.
     */
    private TxnRequest joining(ByteString key, long lease) {
        TxnRequest.Builder putIfChanged = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setValue(value))
                .addFailure(KeyQueue.put(key, value, lease));
        return TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestTxn(putIfChanged))
                .addSuccess(read(key))
                .addSuccess(RequestOp.newBuilder().setRequestRange(queue.head().setKeysOnly(true)))
                .build();
    }

    private void check(KeyValue own) {
        TxnRequest position = TxnRequest.newBuilder()
                .addSuccess(read(own.getKey()))
                .addSuccess(RequestOp.newBuilder().setRequestRange(queue.predecessor(own.getCreateRevision())))
                .build();
        steps.afterRead(() -> store.txn(position), response -> onPosition(own, response));
    }

    private void onPosition(KeyValue own, TxnResponse response) {
        if (keyIn(response, 0)
                .filter(now -> now.getCreateRevision() == own.getCreateRevision())
                .isEmpty()) {
            throw new EtcdException(EtcdException.Code.UNKNOWN, "mutex: session is expired");
        }
        Optional<KeyValue> predecessor = keyIn(response, 1);
        if (predecessor.isEmpty()) {
            steps.result().complete(reply.apply(response.getHeader(), own));
            return;
        }
        long from = response.getHeader().getRevision() + 1;
        steps.afterChange(List.of(deletionOf(predecessor.get(), from), deletionOf(own, from)), revision -> check(own));
    }

    /**
     * Deletes the contender's key, unless that key has become the oldest: a retry of the call at another node may then
     * have reported success to the client. In that case, or if the deletion fails, the key is removed when its lease
     * ends.
     */
    private void leave(KeyValue own) {
        long created = own.getCreateRevision();
        store.txn(TxnRequest.newBuilder()
                .addCompare(KeyQueue.isCreatedAt(queue.start(), created - 1)
                        .setRangeEnd(queue.end())
                        .setResult(Compare.CompareResult.GREATER))
                .addFailure(RequestOp.newBuilder().setRequestTxn(KeyQueue.deletion(own.getKey(), created)))
                .build());
    }

    private static RequestOp read(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(key).setKeysOnly(true))
                .build();
    }

    private static Optional<KeyValue> keyIn(TxnResponse response, int index) {
        return response.getResponses(index).getResponseRange().getKvsList().stream()
                .findFirst();
    }

    private static WatchCreateRequest deletionOf(KeyValue key, long from) {
        return WatchCreateRequest.newBuilder()
                .setKey(key.getKey())
                .setStartRevision(from)
                .addFilters(WatchCreateRequest.FilterType.NOPUT)
                .build();
    }
}
