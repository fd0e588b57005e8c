package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.Reply;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Summary;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.batch.BatchedWrite;
import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.kv.protocol.batch.ProgramCalls;
import io.quorate.kv.v1.ProgramCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/** Sends requests to the program. Each kind has its own batcher, so none waits for another. */
final class Routes {

    private static final int BATCH_BYTES_MAX = 512 << 10;

    /** As a query, this returns at once, with the {@link Summary} that every reply has. */
    private static final Request NO_OP = new Request.AwaitDeletion();

    private final KvNode node;
    private final Revisions revisions;
    private final BufferLimit buffers;
    private final CallLoop callLoop;
    private final ProgramCalls calls;
    private final List<RequestBatcher> all = new ArrayList<>();
    private final RequestBatcher writes;
    private final RequestBatcher renewals;
    private final RequestBatcher gets;
    private final RequestBatcher scans;
    private final RequestBatcher comparisons;
    private final RequestBatcher confirmations;
    private final RequestBatcher staleReads;
    private final RequestBatcher laterParts;
    private final RequestBatcher watches;

    /** Completes when the spool's thread has taken the parts that were read so far. */
    private volatile CompletableFuture<?> spooling = CompletableFuture.completedFuture(null);

    Routes(KvNode node, StoreLoops loops, Revisions revisions, BufferLimit buffers) {
        this.node = node;
        this.revisions = revisions;
        this.buffers = buffers;
        this.callLoop = loops.calls();
        this.calls = new ProgramCalls(node.batchService(), loops.calls());
        ProgramCalls renewing = new ProgramCalls(node.batchService(), loops.calls());
        ProgramCalls scanning = new ProgramCalls(node.batchService(), loops.scans());

        this.writes = writing(loops.calls(), calls, calls::mayOverlapWrites);
        this.renewals = writing(loops.calls(), renewing, Routes::neverOverlaps);
        this.gets =
                viaLeader(loops.calls(), requests -> calls.query(call(EtcdProgram.READ, requests)), calls::mayOverlap);
        this.scans = reading(loops.scans(), call -> afterSpooling(loops.scans(), () -> scanning.query(call)));
        this.comparisons = reading(loops.scans(), scanning::search);
        // Unlike the service for batches, this one never lets the leader answer.
        ProgramCalls confirming = new ProgramCalls(node.service(), loops.scans());
        this.confirmations = reading(loops.scans(), confirming::query);
        this.staleReads = localScans(loops.scans());
        this.laterParts = localScans(loops.scans());
        this.watches =
                batcher(loops.watches(), local(loops.watches(), KvNode.QueryPool.WATCHES), Routes::neverOverlaps);
    }

    /** For batches that go one at a time, such as scans with their large replies. */
    private static boolean neverOverlaps() {
        return false;
    }

    private RequestBatcher writing(CallLoop loop, ProgramCalls program, BooleanSupplier mayOverlap) {
        return batcher(
                loop, leader(requests -> program.write(new Write(requests))), mayOverlap, program::writeBytesMax);
    }

    private RequestBatcher reading(CallLoop loop, Function<ProgramCall, CompletionStage<ByteString>> program) {
        return viaLeader(loop, requests -> program.apply(call(EtcdProgram.READ, requests)), Routes::neverOverlaps);
    }

    private RequestBatcher viaLeader(
            CallLoop loop, Function<RequestBatch, CompletionStage<ByteString>> program, BooleanSupplier mayOverlap) {
        return batcher(loop, leader(program), mayOverlap);
    }

    private RequestBatcher.Destination leader(Function<RequestBatch, CompletionStage<ByteString>> program) {
        return requests -> program.apply(requests)
                .thenApply(reply -> decode(Bytes.wrap(reply.toByteArray()), revisions::observeLinearizable));
    }

    private record Write(RequestBatch requests) implements BatchedWrite {

        @Override
        public ProgramCall call() {
            return Routes.call(EtcdProgram.WRITE, requests);
        }

        @Override
        public boolean dropAbandoned() {
            return requests.dropAbandoned();
        }

        @Override
        public boolean isAbandoned() {
            return requests.isAbandoned();
        }

        @Override
        public void onWritten(long version) {
            requests.onWritten(version);
        }
    }

    private static ProgramCall call(Bytes kind, RequestBatch requests) {
        return ProgramCall.newBuilder()
                .setProgram(EtcdProgram.NAME)
                .addArguments(Messages.proto(kind))
                .addArguments(UnsafeByteOperations.unsafeWrap(requests.encode()))
                .build();
    }

    /** Holds back further scans, whose parts would pile up in front of the spool's thread. */
    void delayScansUntil(CompletableFuture<?> spooled) {
        if (!spooled.isDone()) {
            spooling = spooled.handle((done, failure) -> null);
        }
    }

    private <T> CompletionStage<T> afterSpooling(CallLoop loop, Supplier<CompletionStage<T>> scan) {
        CompletableFuture<?> awaited = spooling;
        return awaited.isDone() ? scan.get() : awaited.thenComposeAsync(done -> scan.get(), loop);
    }

    private RequestBatcher localScans(CallLoop loop) {
        RequestBatcher.Destination store = local(loop, KvNode.QueryPool.READS);
        return batcher(loop, requests -> afterSpooling(loop, () -> store.call(requests)), Routes::neverOverlaps);
    }

    private RequestBatcher.Destination local(CallLoop loop, KvNode.QueryPool pool) {
        return requests -> {
            List<Bytes> arguments = List.of(EtcdProgram.READ, Bytes.wrap(requests.encode()));
            return node.queryLocally(new io.quorate.kv.ProgramCall(EtcdProgram.NAME, arguments), pool)
                    .thenApply(reply -> decode(reply, revisions::observeApplied))
                    .whenCompleteAsync((reply, failure) -> {}, loop);
        };
    }

    private RequestBatcher batcher(CallLoop loop, RequestBatcher.Destination destination, BooleanSupplier mayOverlap) {
        return batcher(loop, destination, mayOverlap, IntUnaryOperator.identity());
    }

    /** @param batchBytes gives the size of the next batch, from the limit */
    private RequestBatcher batcher(
            CallLoop loop,
            RequestBatcher.Destination destination,
            BooleanSupplier mayOverlap,
            IntUnaryOperator batchBytes) {
        int bytesMax = Math.min(BATCH_BYTES_MAX, node.limits().commandBytesMax() / 2);
        RequestBatcher batcher = new RequestBatcher(
                loop, () -> batchBytes.applyAsInt(bytesMax), buffers, destination, mayOverlap, node::roundTripNanos);
        all.add(batcher);
        return batcher;
    }

    private static Reply decode(Bytes encoded, Consumer<Summary> observer) {
        Reply reply = Reply.decode(encoded);
        observer.accept(reply.summary());
        return reply;
    }

    void prepareWrites() {
        callLoop.execute(calls::prepareWrites);
    }

    CompletableFuture<Result> write(Request request, Sender sender) {
        return offer(writes, request, sender);
    }

    private static CompletableFuture<Result> offer(RequestBatcher batcher, Request request, Sender sender) {
        Request sent = sender.restrict(request);
        CompletableFuture<Result> result = batcher.offer(sent, sender);
        if (!(sent instanceof Request.Restricted)) {
            return result;
        }
        return result.whenComplete((outcome, failure) -> {
            if (outcome == Result.Refusal.DENIED) {
                sender.onDenied();
            }
        });
    }

    /** Waits for the last step of a large deletion that has begun. Reads do not see the deletion until then. */
    CompletableFuture<Result> awaitDeletion() {
        return writes.submit(new Request.AwaitDeletion()).exceptionally(failure -> {
            throw EtcdException.of(failure).withUnknownOutcome();
        });
    }

    /** Renews a lease. Renewals have their own batcher, since a long deletion holds up other writes. */
    CompletableFuture<Result> renew(Request.Renew request, Sender sender) {
        return offer(renewals, request, sender);
    }

    /** A linearizable read of leases. */
    CompletableFuture<Result> readLeases(Request.OfLeases request, boolean isShort, Sender sender) {
        return offer(isShort ? gets : scans, request, sender);
    }

    /** A linearizable read. */
    CompletableFuture<Result> read(Request request, boolean isShort) {
        if (request.comparesRanges()) {
            // Comparing a range can take long, so such requests have their own batcher, which does
            // not start a second (hedged) attempt when the first is slow.
            return comparisons.offer(request);
        }
        return (isShort ? gets : scans).offer(request);
    }

    /**
     * Reads this node's local state. Falls back to a linearizable read if that state may be behind a revision that this
     * node has returned to a client, or if it lacks the requested revision, which the client may have from another
     * node.
     */
    CompletableFuture<Result> readStale(Request request) {
        return readStale(request, () -> read(request, false));
    }

    /** As {@link #readStale}, but waits for this node where the leader would answer instead. */
    CompletableFuture<Result> readOwnState(Request request) {
        return readStale(request, () -> confirmations.offer(request));
    }

    private CompletableFuture<Result> readStale(Request request, Supplier<CompletableFuture<Result>> linearizable) {
        if (!revisions.isConfirmed() || revisions.applied() < revisions.known()) {
            return linearizable.get();
        }
        return staleReads
                .offer(request)
                .thenCompose(result -> result == Result.Refusal.FUTURE_REVISION
                        ? linearizable.get()
                        : CompletableFuture.completedFuture(result));
    }

    /**
     * Updates the {@link Revisions} from this node's state, and tries to {@linkplain Revisions#isConfirmed confirm}
     * them. During an election, it may succeed without that.
     */
    CompletableFuture<Result> refreshRevisions() {
        return readRevisions().thenCompose(this::confirm);
    }

    /** Updates the {@link Revisions} from this node's state, without asking the leader. */
    CompletableFuture<Result> readRevisions() {
        return watches.submit(NO_OP);
    }

    /** Updates the {@link Revisions} with a linearizable read, which waits for an election. */
    CompletableFuture<Result> confirmRevisions() {
        ServingState state = node.servingState();
        return state.isServing() || state == ServingState.ELECTING
                ? confirmations.submit(NO_OP)
                : CompletableFuture.failedFuture(EtcdException.noLeader());
    }

    private CompletableFuture<Result> confirm(Result local) {
        if (revisions.isConfirmed()) {
            return CompletableFuture.completedFuture(local);
        }
        // Without a leader, the read's retries would count as refused calls in the metrics.
        ServingState state = node.servingState();
        if (state.isServing()) {
            return confirmations.submit(NO_OP);
        }
        return state == ServingState.ELECTING
                ? CompletableFuture.completedFuture(local)
                : CompletableFuture.failedFuture(EtcdException.noLeader());
    }

    /**
     * Reads or counts keys at a fixed position in the history: from the local state if this node has applied that far,
     * and otherwise with a linearizable query.
     */
    CompletableFuture<Result> readAtPlace(Request request) {
        return laterParts
                .submit(request)
                .thenCompose(result -> result == Result.Refusal.BEHIND
                        ? scans.submit(request)
                        : CompletableFuture.completedFuture(result));
    }

    CompletableFuture<Result> readForWatches(Request request) {
        return watches.submit(request);
    }

    void close() {
        all.forEach(RequestBatcher::close);
    }
}
