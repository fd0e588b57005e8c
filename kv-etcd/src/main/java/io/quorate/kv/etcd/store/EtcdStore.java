package io.quorate.kv.etcd.store;

import io.quorate.api.Settings;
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
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvNode;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * etcd's KV, Watch and Lease services at one node. It validates requests, but does not authorize
 * them. Thread-safe; no method blocks or throws.
 *
 * <p>A future fails with an {@link EtcdException}. It completes on a thread of the store, which its
 * callbacks must not block. Until it completes, the store counts the reply against the node's
 * {@link BufferLimit}; the caller counts requests and unsent replies.
 *
 * <p>A write takes a test of whether its client has given up, which any thread may call. From then
 * on the write is dropped, and its future fails, unless it may have reached a leader. Without the
 * test, the client is {@link #PATIENT}.
 *
 * <p>A call with a {@link SpooledReply} may leave the long lists of its response there. Without
 * one, the response is complete, and must fit into the memory for clients.
 */
public interface EtcdStore extends AutoCloseable {

    /** For the writes of a caller that never gives up. */
    BooleanSupplier PATIENT = () -> false;

    /**
     * Starts the store of a front end on its own threads. {@code settings} has the values of {@link
     * StoreSettings#ALL}.
     */
    static EtcdStore start(FrontEndContext context, Settings settings) {
        return start(
                context.node().orElseThrow(),
                context.budget().buffers(),
                StoreSettings.of(settings),
                StoreLoops.onThreads());
    }

    /** Starts a store that uses only the threads and clocks of the given loops. */
    static EtcdStore start(
            KvNode node, BufferLimit buffers, StoreSettings settings, StoreLoops loops) {
        return new ReplicatedStore(node, buffers, settings, loops);
    }

    /** Whether a transaction has no write in any branch, so that the role {@code read} suffices. */
    static boolean isReadOnly(TxnRequest request) {
        return KvRequests.isReadOnly(request);
    }

    /**
     * Does the work that would delay the first requests: it opens the session for writes, which
     * connects to the leader, and loads the code of a read. It does not change the store, and only
     * the first call has an effect.
     */
    void warmUp();

    CompletableFuture<RangeResponse> range(RangeRequest request, SpooledReply spooled);

    default CompletableFuture<RangeResponse> range(RangeRequest request) {
        return range(request, SpooledReply.NONE);
    }

    CompletableFuture<PutResponse> put(
            PutRequest request, BooleanSupplier hasGivenUp, SpooledReply spooled);

    default CompletableFuture<PutResponse> put(PutRequest request, BooleanSupplier hasGivenUp) {
        return put(request, hasGivenUp, SpooledReply.NONE);
    }

    default CompletableFuture<PutResponse> put(PutRequest request) {
        return put(request, PATIENT);
    }

    CompletableFuture<DeleteRangeResponse> deleteRange(
            DeleteRangeRequest request, BooleanSupplier hasGivenUp, SpooledReply spooled);

    default CompletableFuture<DeleteRangeResponse> deleteRange(
            DeleteRangeRequest request, BooleanSupplier hasGivenUp) {
        return deleteRange(request, hasGivenUp, SpooledReply.NONE);
    }

    default CompletableFuture<DeleteRangeResponse> deleteRange(DeleteRangeRequest request) {
        return deleteRange(request, PATIENT);
    }

    CompletableFuture<TxnResponse> txn(
            TxnRequest request, BooleanSupplier hasGivenUp, SpooledReply spooled);

    default CompletableFuture<TxnResponse> txn(TxnRequest request, BooleanSupplier hasGivenUp) {
        return txn(request, hasGivenUp, SpooledReply.NONE);
    }

    default CompletableFuture<TxnResponse> txn(TxnRequest request) {
        return txn(request, PATIENT);
    }

    CompletableFuture<CompactionResponse> compact(
            CompactionRequest request, BooleanSupplier hasGivenUp);

    default CompletableFuture<CompactionResponse> compact(CompactionRequest request) {
        return compact(request, PATIENT);
    }

    CompletableFuture<LeaseGrantResponse> leaseGrant(
            LeaseGrantRequest request, BooleanSupplier hasGivenUp);

    default CompletableFuture<LeaseGrantResponse> leaseGrant(LeaseGrantRequest request) {
        return leaseGrant(request, PATIENT);
    }

    CompletableFuture<LeaseRevokeResponse> leaseRevoke(
            LeaseRevokeRequest request, BooleanSupplier hasGivenUp);

    default CompletableFuture<LeaseRevokeResponse> leaseRevoke(LeaseRevokeRequest request) {
        return leaseRevoke(request, PATIENT);
    }

    /** Renews a lease once. Renewals complete in the order of their calls. */
    CompletableFuture<LeaseKeepAliveResponse> leaseKeepAlive(
            LeaseKeepAliveRequest request, BooleanSupplier hasGivenUp);

    default CompletableFuture<LeaseKeepAliveResponse> leaseKeepAlive(
            LeaseKeepAliveRequest request) {
        return leaseKeepAlive(request, PATIENT);
    }

    CompletableFuture<LeaseTimeToLiveResponse> leaseTimeToLive(
            LeaseTimeToLiveRequest request, SpooledReply spooled);

    default CompletableFuture<LeaseTimeToLiveResponse> leaseTimeToLive(
            LeaseTimeToLiveRequest request) {
        return leaseTimeToLive(request, SpooledReply.NONE);
    }

    CompletableFuture<LeaseLeasesResponse> leaseLeases(
            LeaseLeasesRequest request, SpooledReply spooled);

    default CompletableFuture<LeaseLeasesResponse> leaseLeases(LeaseLeasesRequest request) {
        return leaseLeases(request, SpooledReply.NONE);
    }

    /** Opens a stream of watches, which the caller must close. */
    WatchStream watch(WatchSink sink);

    /** Hashes the keys as they were at a revision; 0 means the present one. */
    CompletableFuture<StoreHash> hash(long revision);

    /**
     * A response header with the highest revision that this node has seen since its start. That
     * revision never decreases, but after a crash it may at first be lower than before.
     */
    ResponseHeader header();

    /** Whether this node knows a leader now. */
    boolean hasLeader();

    /** The counts at this node, which are at most about a second old. */
    StoreCounts counts();

    /** Fails the waiting calls, ends all streams, and stops the threads. */
    @Override
    void close();
}
