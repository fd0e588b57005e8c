package io.quorate.kv.etcd.lock;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdException.Code;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.Sender;
import io.quorate.kv.etcd.v3.CampaignRequest;
import io.quorate.kv.etcd.v3.CampaignResponse;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaderKey;
import io.quorate.kv.etcd.v3.LeaderRequest;
import io.quorate.kv.etcd.v3.LeaderResponse;
import io.quorate.kv.etcd.v3.ProclaimRequest;
import io.quorate.kv.etcd.v3.ProclaimResponse;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.ResignRequest;
import io.quorate.kv.etcd.v3.ResignResponse;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.TxnRequest;
import java.util.concurrent.CompletableFuture;

/** etcd's Election service. The leader is the contender with the oldest key. */
public final class Elections {

    private final EtcdStore store;

    public Elections(EtcdStore store) {
        this.store = store;
    }

    /**
     * Completes when the caller has become the leader. Cancelling the future removes the caller from the queue of
     * candidates.
     */
    public CompletableFuture<CampaignResponse> campaign(CampaignRequest request, Sender sender) {
        ByteString name = request.getName();
        return new Contender<>(
                        store, new KeyQueue(name), request.getValue(), (header, own) -> elected(name, header, own))
                .start(request.getLease(), sender);
    }

    private static CampaignResponse elected(ByteString name, ResponseHeader header, KeyValue own) {
        return CampaignResponse.newBuilder()
                .setHeader(header)
                .setLeader(LeaderKey.newBuilder()
                        .setName(name)
                        .setKey(own.getKey())
                        .setRev(own.getCreateRevision())
                        .setLease(own.getLease()))
                .build();
    }

    public CompletableFuture<ProclaimResponse> proclaim(ProclaimRequest request, Sender sender) {
        if (!request.hasLeader()) {
            return CompletableFuture.failedFuture(leaderMissing());
        }
        LeaderKey leader = request.getLeader();
        if (leader.getRev() == 0) {
            // Refuse revision 0. A missing key has the create revision 0, so the comparison below
            // would pass and the put would create the key.
            return CompletableFuture.failedFuture(notLeader());
        }
        TxnRequest update = TxnRequest.newBuilder()
                .addCompare(KeyQueue.isCreatedAt(leader.getKey(), leader.getRev()))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(leader.getKey())
                                .setValue(request.getValue())
                                .setIgnoreLease(true)))
                .build();
        return Steps.single(store, store.txn(update, sender), response -> {
            if (!response.getSucceeded()) {
                throw notLeader();
            }
            return ProclaimResponse.newBuilder().setHeader(response.getHeader()).build();
        });
    }

    public CompletableFuture<ResignResponse> resign(ResignRequest request, Sender sender) {
        if (!request.hasLeader()) {
            return CompletableFuture.failedFuture(leaderMissing());
        }
        return Steps.single(
                store,
                store.txn(
                        KeyQueue.deletion(
                                request.getLeader().getKey(),
                                request.getLeader().getRev()),
                        sender),
                response -> ResignResponse.newBuilder()
                        .setHeader(response.getHeader())
                        .build());
    }

    public CompletableFuture<LeaderResponse> leader(LeaderRequest request) {
        return Steps.single(
                store, store.range(new KeyQueue(request.getName()).head().build()), head -> {
                    if (head.getKvsCount() == 0) {
                        throw new EtcdException(Code.UNKNOWN, "election: no leader");
                    }
                    return LeaderResponse.newBuilder()
                            .setHeader(head.getHeader())
                            .setKv(head.getKvs(0))
                            .build();
                });
    }

    /** Returns the current leader, or waits for one if there is none. Cancelling the future stops the wait. */
    public CompletableFuture<Observation> observe(LeaderRequest request) {
        return new LeaderSearch(store, request.getName()).first();
    }

    /** Waits until the leader or its value differs from the given observation. Cancelling the future stops the wait. */
    public CompletableFuture<Observation> observeAfter(Observation last) {
        return new LeaderSearch(store, last.name()).after(last);
    }

    private static EtcdException notLeader() {
        return new EtcdException(Code.UNKNOWN, "election: not leader");
    }

    private static EtcdException leaderMissing() {
        return new EtcdException(Code.UNKNOWN, "\"leader\" field must be provided");
    }
}
