package io.quorate.kv.etcd.traffic;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.v3.Compare;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.DeleteRangeResponse;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.TxnResponse;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.kv.protocol.traffic.Traffic;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes as a Kubernetes API server does. Each step is one conditional write: a client creates an object, and updates
 * it in its next step. One watch receives all changes, with previous values.
 */
final class KubernetesTraffic implements Traffic {

    /** A key, and the revision of its last change; 0 if the key does not exist. */
    record Stored(ByteString key, long revision) {}

    private final TrafficPlan plan;
    private final EtcdClient etcd;
    private final Map<Integer, Stored> createdByClient = new ConcurrentHashMap<>();
    private final AtomicLong objects = new AtomicLong();
    private long watchedRevision;
    private final AtomicLong events = new AtomicLong();

    private KubernetesTraffic(TrafficPlan plan) {
        this.plan = plan;
        this.etcd = new EtcdClient(plan);
    }

    static KubernetesTraffic open(TrafficPlan plan) throws IOException {
        KubernetesTraffic traffic = new KubernetesTraffic(plan);
        try {
            // A read at each node opens the connections.
            plan.nodes().forEach(node -> traffic.list(1).join());
            traffic.watch().join();
            return traffic;
        } catch (CompletionException e) {
            traffic.etcd.close();
            throw e.getCause() instanceof IOException cause
                    ? cause
                    : new IOException(plan.nodes().get(0) + " has not opened a watch", e);
        }
    }

    private CompletableFuture<?> watch() {
        WatchCreateRequest.Builder watch = WatchCreateRequest.newBuilder()
                .setKey(etcd.key(""))
                .setRangeEnd(etcd.end())
                .setPrevKv(true)
                .setProgressNotify(true);
        return etcd.stream(
                "Watch/Watch",
                WatchRequest.newBuilder().setCreateRequest(watch).build(),
                WatchResponse.getDefaultInstance(),
                this::count);
    }

    /** An event that comes twice or out of order does not count, so it cannot hide a lost one. */
    private synchronized void count(WatchResponse reply) {
        for (var event : reply.getEventsList()) {
            if (event.getKv().getModRevision() > watchedRevision) {
                watchedRevision = event.getKv().getModRevision();
                events.incrementAndGet();
            }
        }
    }

    @Override
    public CompletableFuture<?> step(int client) {
        Stored created = createdByClient.remove(client);
        return created == null ? create(0).thenAccept(object -> createdByClient.put(client, object)) : update(created);
    }

    EtcdClient etcd() {
        return etcd;
    }

    /** Creates an object with a lease, or without one if {@code lease} is 0. */
    CompletableFuture<Stored> create(long lease) {
        return put(new Stored(etcd.key("object-" + objects.incrementAndGet()), 0), lease);
    }

    CompletableFuture<Stored> update(Stored object) {
        return put(object, 0);
    }

    private CompletableFuture<Stored> put(Stored object, long lease) {
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(object.key())
                .setValue(ByteString.copyFrom(plan.newValue()))
                .setLease(lease);
        return ifUnchanged(object, RequestOp.newBuilder().setRequestPut(put));
    }

    CompletableFuture<Stored> delete(Stored object) {
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder().setKey(object.key());
        return ifUnchanged(object, RequestOp.newBuilder().setRequestDeleteRange(delete));
    }

    private CompletableFuture<Stored> ifUnchanged(Stored object, RequestOp.Builder change) {
        TxnRequest.Builder txn = TxnRequest.newBuilder().addSuccess(change);
        txn.addCompareBuilder()
                .setKey(object.key())
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(object.revision());
        if (object.revision() > 0) {
            txn.addFailureBuilder().getRequestRangeBuilder().setKey(object.key());
        }
        return etcd.call("KV/Txn", txn.build(), TxnResponse.getDefaultInstance())
                .thenApply(reply -> {
                    if (!reply.getSucceeded()) {
                        throw new IllegalStateException("another client has changed a key");
                    }
                    return new Stored(object.key(), reply.getHeader().getRevision());
                });
    }

    CompletableFuture<RangeResponse> list(int limit) {
        return range(RangeRequest.newBuilder()
                .setKey(etcd.key(""))
                .setRangeEnd(etcd.end())
                .setLimit(limit));
    }

    CompletableFuture<RangeResponse> range(RangeRequest.Builder request) {
        return etcd.call("KV/Range", request.build(), RangeResponse.getDefaultInstance());
    }

    @Override
    public long events() {
        return events.get();
    }

    /**
     * Deletes all keys with the prefix, and disconnects.
     *
     * @throws CompletionException if the keys may still be there
     */
    @Override
    public void close() {
        try (etcd) {
            DeleteRangeRequest all = DeleteRangeRequest.newBuilder()
                    .setKey(etcd.key(""))
                    .setRangeEnd(etcd.end())
                    .build();
            etcd.call("KV/DeleteRange", all, DeleteRangeResponse.getDefaultInstance())
                    .join();
        }
    }
}
