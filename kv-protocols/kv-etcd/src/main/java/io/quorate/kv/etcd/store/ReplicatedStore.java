package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Summary;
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
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link EtcdStore} that runs its requests in the node's {@code etcd} program. */
final class ReplicatedStore implements EtcdStore {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedStore.class);

    private static final long TICK_MILLIS = 500;

    private final KvNode node;
    private final StoreLoops loops;
    private final int requestBytesMax;
    private final Revisions revisions = new Revisions(this::keepTicking);
    private final Routes routes;
    private final KvCalls keys;
    private final LeaseCalls leases;
    private final WatchCalls watches;
    private final Retention retention;
    private final Runnable stopListening;
    private final AtomicBoolean isWarm = new AtomicBoolean();
    private CompletableFuture<?> compaction = CompletableFuture.completedFuture(null);
    private final AtomicLong leaders = new AtomicLong();
    private long ledEpoch;
    private boolean isCompactionDue;
    private volatile boolean isClosed;

    private final boolean maySleep;
    private final AtomicBoolean isTicking = new AtomicBoolean();

    /** Whether a call has come or the state has changed since the last tick. */
    private final AtomicBoolean wasUsed = new AtomicBoolean();

    /** Wakes a sleeping store to compact by age. */
    private volatile Future<?> alarm = CompletableFuture.completedFuture(null);

    ReplicatedStore(KvNode node, BufferLimit buffers, StoreSettings settings, StoreLoops loops, String namespace) {
        this.maySleep = !namespace.equals(NamespaceRouter.DEFAULT);
        this.node = node;
        this.loops = loops;
        this.requestBytesMax = settings.requestBytesMax();
        this.routes = new Routes(node, loops, revisions, buffers);
        LongReads reads =
                new LongReads(routes, new RangeCounts(loops.scans(), routes::readAtPlace), new Sorts(buffers));
        this.keys = new KvCalls(routes, reads, revisions, buffers, loops.scans(), settings.txnOperationsMax());
        this.leases = new LeaseCalls(routes, revisions, buffers);
        this.watches = new WatchCalls(loops.watches(), routes, revisions, buffers, settings.progressInterval());
        this.retention = new Retention(settings);
        revisions.observe(node.status(), namespace);
        this.stopListening = node.listen(EtcdProgram.NAME, watches);
        if (maySleep) {
            watches.startAsleep();
            wake();
        } else {
            watches.start();
            scheduleTick();
        }
    }

    @Override
    public void wake() {
        if (keepTicking()) {
            revisions.observeEpoch(node.epoch());
            routes.readRevisions();
        }
    }

    /** Returns whether the store was asleep. */
    private boolean keepTicking() {
        if (!maySleep) {
            return false;
        }
        wasUsed.set(true);
        boolean wasAsleep = !isTicking.get() && isTicking.compareAndSet(false, true);
        if (wasAsleep) {
            scheduleTick();
        }
        return wasAsleep;
    }

    private void scheduleTick() {
        loops.scans().schedule(this::tick, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        if (isClosed) {
            return;
        }
        if (wasUsed.getAndSet(false) || !maySleep || isCompactionDue || watches.streamCount() > 0) {
            scheduleTick();
        } else {
            sleep();
            return;
        }
        long epoch = node.epoch();
        revisions.observeEpoch(epoch);
        if (epoch != ledEpoch && hasLeader()) {
            ledEpoch = epoch;
            leaders.incrementAndGet();
        }
        long due = retention.due(loops.scans().nanoTime(), revisions.known(), revisions.compacted());
        isCompactionDue = due > 0;
        if (isCompactionDue && compaction.isDone() && hasLeader()) {
            // Another node may compact first, or the call may fail. The next tick checks again.
            LOG.debug("compacting the history before revision {}", due);
            compaction = routes.write(new Request.Compact(due), PATIENT);
        }
    }

    private void sleep() {
        alarm.cancel(false);
        retention
                .nextCheckNanos(revisions.known(), revisions.compacted())
                .ifPresent(nanos -> alarm = loops.scans().schedule(this::keepTicking, nanos, TimeUnit.NANOSECONDS));
        isTicking.set(false);
        if (wasUsed.get()) {
            keepTicking();
        }
    }

    private <Q extends Message, R> CompletableFuture<R> checked(Q request, Function<Q, CompletableFuture<R>> call) {
        try {
            if (request.getSerializedSize() > requestBytesMax) {
                // Clients compare the error's text, so only the log can name the setting.
                LOG.warn(
                        "refuses a request of {} bytes: etcd.request_bytes_max is {}",
                        request.getSerializedSize(),
                        requestBytesMax);
                throw EtcdException.requestTooLarge();
            }
            return call.apply(request);
        } catch (EtcdException invalid) {
            return CompletableFuture.failedFuture(invalid);
        }
    }

    @Override
    public void warmUp() {
        if (isWarm.compareAndSet(false, true)) {
            // Only open the session. A warm-up write would run the etcd program through the log,
            // after which the cluster could not be downgraded to a release without that program.
            routes.prepareWrites();
            range(RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("warm-up"))
                    .build());
        }
    }

    @Override
    public CompletableFuture<RangeResponse> range(RangeRequest request, SpooledReply spooled) {
        return checked(request, valid -> keys.range(valid, spooled));
    }

    @Override
    public CompletableFuture<PutResponse> put(PutRequest request, Sender sender, SpooledReply spooled) {
        return checked(request, valid -> keys.put(valid, sender, spooled));
    }

    @Override
    public CompletableFuture<DeleteRangeResponse> deleteRange(
            DeleteRangeRequest request, Sender sender, SpooledReply spooled) {
        return checked(request, valid -> keys.deleteRange(valid, sender, spooled));
    }

    @Override
    public CompletableFuture<TxnResponse> txn(TxnRequest request, Sender sender, SpooledReply spooled) {
        return checked(request, valid -> keys.txn(valid, sender, spooled));
    }

    @Override
    public CompletableFuture<CompactionResponse> compact(CompactionRequest request, Sender sender) {
        return keys.compact(request, sender);
    }

    @Override
    public CompletableFuture<Void> defragment(BooleanSupplier lacksSpace) {
        return keys.defragment(PATIENT, lacksSpace);
    }

    @Override
    public CompletableFuture<LeaseGrantResponse> leaseGrant(LeaseGrantRequest request, Sender sender) {
        return leases.grant(request, sender);
    }

    @Override
    public CompletableFuture<LeaseRevokeResponse> leaseRevoke(LeaseRevokeRequest request, Sender sender) {
        return leases.revoke(request, sender);
    }

    @Override
    public CompletableFuture<LeaseKeepAliveResponse> leaseKeepAlive(LeaseKeepAliveRequest request, Sender sender) {
        return leases.keepAlive(request, sender);
    }

    @Override
    public CompletableFuture<LeaseTimeToLiveResponse> leaseTimeToLive(
            LeaseTimeToLiveRequest request, Sender sender, SpooledReply spooled) {
        return leases.timeToLive(request, sender, spooled);
    }

    @Override
    public CompletableFuture<LeaseLeasesResponse> leaseLeases(
            LeaseLeasesRequest request, Sender sender, SpooledReply spooled) {
        return leases.list(sender, spooled);
    }

    @Override
    public WatchStream watch(WatchSink sink) {
        return watches.open(sink);
    }

    @Override
    public CompletableFuture<StoreHash> hash(long revision) {
        return keys.hash(revision);
    }

    @Override
    public ResponseHeader header() {
        return revisions.header();
    }

    @Override
    public void observeRevision(long revision) {
        revisions.observeRevision(revision);
    }

    @Override
    public CompletableFuture<?> confirmRevision() {
        return routes.confirmRevisions();
    }

    @Override
    public boolean hasLeader() {
        return node.servingState().isServing();
    }

    @Override
    public StoreCounts counts() {
        Summary state = revisions.local();
        return new StoreCounts(
                state.revision(),
                state.compacted(),
                state.keys(),
                state.leases(),
                state.bytes(),
                watches.streamCount(),
                watches.watchCount(),
                watches.slowCount(),
                state.isImporting(),
                leaders.get());
    }

    @Override
    public void close() {
        isClosed = true;
        alarm.cancel(false);
        stopListening.run();
        watches.close();
        routes.close();
        loops.stop().run();
    }
}
