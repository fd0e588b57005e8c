package io.quorate.kv.fake;

import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.Sender;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.store.StoreCounts;
import io.quorate.kv.etcd.store.StoreHash;
import io.quorate.kv.etcd.store.WatchSink;
import io.quorate.kv.etcd.store.WatchStream;
import io.quorate.kv.etcd.v3.CompactionRequest;
import io.quorate.kv.etcd.v3.CompactionResponse;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.DeleteRangeResponse;
import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.etcd.v3.LeaseGrantResponse;
import io.quorate.kv.etcd.v3.LeaseKeepAliveRequest;
import io.quorate.kv.etcd.v3.LeaseKeepAliveResponse;
import io.quorate.kv.etcd.v3.LeaseLeasesRequest;
import io.quorate.kv.etcd.v3.LeaseLeasesResponse;
import io.quorate.kv.etcd.v3.LeaseRevokeRequest;
import io.quorate.kv.etcd.v3.LeaseRevokeResponse;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveRequest;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveResponse;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.TxnResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Supports only the methods that a subclass overrides. */
public class StubEtcdStore implements EtcdStore {

    @Override
    public void warmUp() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<RangeResponse> range(RangeRequest request, SpooledReply spooled) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<PutResponse> put(PutRequest request, Sender sender, SpooledReply spooled) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<DeleteRangeResponse> deleteRange(
            DeleteRangeRequest request, Sender sender, SpooledReply spooled) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<TxnResponse> txn(TxnRequest request, Sender sender, SpooledReply spooled) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<CompactionResponse> compact(CompactionRequest request, Sender sender) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<LeaseGrantResponse> leaseGrant(LeaseGrantRequest request, Sender sender) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<LeaseRevokeResponse> leaseRevoke(LeaseRevokeRequest request, Sender sender) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<LeaseKeepAliveResponse> leaseKeepAlive(LeaseKeepAliveRequest request, Sender sender) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<LeaseTimeToLiveResponse> leaseTimeToLive(
            LeaseTimeToLiveRequest request, Sender sender, SpooledReply spooled) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<LeaseLeasesResponse> leaseLeases(
            LeaseLeasesRequest request, Sender sender, SpooledReply spooled) {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchStream watch(WatchSink sink) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<StoreHash> hash(long revision) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ResponseHeader header() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void observeRevision(long revision) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<?> confirmRevision() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean hasLeader() {
        throw new UnsupportedOperationException();
    }

    @Override
    public StoreCounts counts() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void wake() {}

    @Override
    public CompletableFuture<Void> defragment(BooleanSupplier lacksSpace) {
        throw new UnsupportedOperationException();
    }
}
