package io.quorate.kv.etcd.store;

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
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * etcd's KV, Watch and Lease services at one node. It validates requests, but does not authorize the keys that they
 * name. Thread-safe; no method blocks or throws.
 *
 * <p>A future fails with an {@link EtcdException}. It completes on a thread of the store, which its callbacks must not
 * block. Until it completes, the store counts the reply against the node's {@link BufferLimit}; the caller counts
 * requests and unsent replies.
 *
 * <p>A call without a {@link Sender} is that of a {@link #PATIENT} one.
 *
 * <p>A call with a {@link SpooledReply} may leave the long lists of its response there. Without one, the response is
 * complete, and must fit into the memory for clients.
 */
public interface EtcdStore extends AutoCloseable {

    /** A caller with all rights who never gives up. */
    Sender PATIENT = () -> false;

    /** Starts a store that uses only the threads and clocks of the given loops. */
    static EtcdStore start(KvNode node, BufferLimit buffers, StoreSettings settings, StoreLoops loops) {
        return new ReplicatedStore(node, buffers, settings, loops, NamespaceRouter.DEFAULT);
    }

    /**
     * Starts the store of a further namespace. It sleeps while it has no watch and is not used: it then has no timer,
     * except to compact by age.
     */
    static EtcdStore startAsleep(
            String namespace, KvNode node, BufferLimit buffers, StoreSettings settings, StoreLoops loops) {
        return new ReplicatedStore(node, buffers, settings, loops, namespace);
    }

    /** Whether a transaction has no write in any branch. */
    static boolean isReadOnly(TxnRequest request) {
        return KvRequests.isReadOnly(request);
    }

    /** Whether a transaction that is read-only accepts this node's state, however old it is. */
    static boolean isSerializable(TxnRequest request) {
        return KvRequests.isSerializable(request);
    }

    /**
     * Does the work that would delay the first requests: it opens the session for writes, which connects to the leader,
     * and loads the code of a read. It does not change the store, and only the first call has an effect.
     */
    void warmUp();

    /** Brings the {@link #header} of a sleeping store up to date. Call it before each call. Cheap. */
    void wake();

    CompletableFuture<RangeResponse> range(RangeRequest request, SpooledReply spooled);

    default CompletableFuture<RangeResponse> range(RangeRequest request) {
        return range(request, SpooledReply.NONE);
    }

    CompletableFuture<PutResponse> put(PutRequest request, Sender sender, SpooledReply spooled);

    default CompletableFuture<PutResponse> put(PutRequest request, Sender sender) {
        return put(request, sender, SpooledReply.NONE);
    }

    CompletableFuture<DeleteRangeResponse> deleteRange(DeleteRangeRequest request, Sender sender, SpooledReply spooled);

    default CompletableFuture<DeleteRangeResponse> deleteRange(DeleteRangeRequest request, Sender sender) {
        return deleteRange(request, sender, SpooledReply.NONE);
    }

    CompletableFuture<TxnResponse> txn(TxnRequest request, Sender sender, SpooledReply spooled);

    default CompletableFuture<TxnResponse> txn(TxnRequest request, Sender sender) {
        return txn(request, sender, SpooledReply.NONE);
    }

    default CompletableFuture<TxnResponse> txn(TxnRequest request) {
        return txn(request, PATIENT);
    }

    CompletableFuture<CompactionResponse> compact(CompactionRequest request, Sender sender);

    /**
     * Frees all that was compacted, even by the newest revision. It then waits a moment for the node to notice, unless
     * it has space already.
     */
    CompletableFuture<Void> defragment(BooleanSupplier lacksSpace);

    CompletableFuture<LeaseGrantResponse> leaseGrant(LeaseGrantRequest request, Sender sender);

    CompletableFuture<LeaseRevokeResponse> leaseRevoke(LeaseRevokeRequest request, Sender sender);

    /** Renews a lease once. Renewals complete in the order of their calls. */
    CompletableFuture<LeaseKeepAliveResponse> leaseKeepAlive(LeaseKeepAliveRequest request, Sender sender);

    CompletableFuture<LeaseTimeToLiveResponse> leaseTimeToLive(
            LeaseTimeToLiveRequest request, Sender sender, SpooledReply spooled);

    CompletableFuture<LeaseLeasesResponse> leaseLeases(LeaseLeasesRequest request, Sender sender, SpooledReply spooled);

    /** Opens a stream of watches, which the caller must close. */
    WatchStream watch(WatchSink sink);

    /** Hashes the keys as they were at a revision; 0 means the present one. */
    CompletableFuture<StoreHash> hash(long revision);

    /**
     * A response header with the highest revision that this node has seen since its start. That revision never
     * decreases, but after a crash it may at first be lower than before.
     */
    ResponseHeader header();

    /** Raises the revision of the {@link #header} to one that another replica has returned. */
    void observeRevision(long revision);

    /**
     * Raises the revision of the {@link #header} to the cluster's, with a linearizable read of this node's own state.
     */
    CompletableFuture<?> confirmRevision();

    /** Whether this node knows a leader now. */
    boolean hasLeader();

    /** The counts at this node, which are at most about a second old. */
    StoreCounts counts();

    /** Fails the waiting calls, ends all streams, and stops the threads. */
    @Override
    void close();
}
