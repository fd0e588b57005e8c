package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Selection;
import io.quorate.kv.etcd.v3.CompactionRequest;
import io.quorate.kv.etcd.v3.CompactionResponse;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.DeleteRangeResponse;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.TxnResponse;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.batch.CallLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** The calls of etcd's KV service. They throw an {@link EtcdException} for an invalid request. */
final class KvCalls {

    /**
     * The most attempts at a read that takes several parts. An attempt fails if compaction deletes its revision before
     * the last part is read.
     */
    private static final int READ_ATTEMPTS = 3;

    private static final long SWEEP_POLL_MILLIS = 50;
    private static final long SPACE_WAIT_MILLIS_MAX = 1_000;

    private final Routes routes;
    private final LongReads reads;
    private final BufferLimit buffers;
    private final Revisions revisions;
    private final CallLoop loop;
    private final int operationsMax;

    KvCalls(
            Routes routes,
            LongReads reads,
            Revisions revisions,
            BufferLimit buffers,
            CallLoop loop,
            int operationsMax) {
        this.routes = routes;
        this.reads = reads;
        this.buffers = buffers;
        this.revisions = revisions;
        this.loop = loop;
        this.operationsMax = operationsMax;
    }

    private <R> CompletableFuture<R> respond(
            SpooledReply spooled, Function<KvResponses, CompletableFuture<R>> builder) {
        return ReplyMemory.build(buffers, spooled, memory -> builder.apply(new KvResponses(reads, revisions, memory)));
    }

    CompletableFuture<RangeResponse> range(RangeRequest request, SpooledReply spooled) {
        Request.Range range = KvRequests.of(request);
        boolean isShort = range.selection().span().isSingle();
        return read(
                () -> request.getSerializable() ? routes.readStale(range) : routes.read(range, isShort),
                result -> {
                    Result.Part first = Errors.unlessRefused(result, Result.Part.class);
                    return respond(spooled, responses -> responses.of(range, first));
                },
                READ_ATTEMPTS);
    }

    /**
     * Runs a read, and restarts it if compaction deletes its revision before the last part is read. If the client asked
     * for that specific revision, the restarted read is refused as compacted.
     */
    private <R> CompletableFuture<R> read(
            Supplier<CompletableFuture<Result>> first, Function<Result, CompletableFuture<R>> rest, int attempts) {
        return first.get()
                .thenCompose(result -> rest.apply(result)
                        .exceptionallyCompose(failure -> isOvertaken(failure) && attempts > 1
                                ? read(first, rest, attempts - 1)
                                : CompletableFuture.failedFuture(failure)));
    }

    /**
     * Whether a later part of a read has failed because compaction has deleted its revision. That is the only reason
     * for such a part to fail with OUT_OF_RANGE.
     */
    private static boolean isOvertaken(Throwable failureOfLaterPart) {
        return EtcdException.of(failureOfLaterPart).code() == EtcdException.Code.OUT_OF_RANGE;
    }

    /**
     * Maps a failure to read a write's reply to UNKNOWN. The write has taken effect, so the error must not look like a
     * refusal.
     */
    private static <R> CompletableFuture<R> ofWrite(CompletableFuture<R> response) {
        if (response.isDone() && !response.isCompletedExceptionally()) {
            return response;
        }
        return response.exceptionallyCompose(failure -> CompletableFuture.failedFuture(EtcdException.ofServer(
                        EtcdException.Code.UNKNOWN,
                        "the request has taken effect, but its reply cannot be read ("
                                + EtcdException.of(failure).getMessage()
                                + ")")
                .withUnknownOutcome()));
    }

    CompletableFuture<PutResponse> put(PutRequest request, Sender sender, SpooledReply spooled) {
        Request.Put put = KvRequests.of(request);
        return routes.write(put, sender).thenCompose(result -> {
            Result.Stored stored = Errors.unlessRefused(result, Result.Stored.class);
            return ofWrite(respond(spooled, responses -> responses.of(put, stored)));
        });
    }

    CompletableFuture<DeleteRangeResponse> deleteRange(
            DeleteRangeRequest request, Sender sender, SpooledReply spooled) {
        Request.Delete delete = KvRequests.of(request);
        return routes.write(delete, sender).thenCompose(result -> {
            Result.Deleted deleted = Errors.unlessRefused(result, Result.Deleted.class);
            CompletableFuture<DeleteRangeResponse> response =
                    ofWrite(respond(spooled, responses -> responses.of(delete, deleted)));
            return deleted.isFinished() ? response : routes.awaitDeletion().thenCompose(done -> response);
        });
    }

    CompletableFuture<TxnResponse> txn(TxnRequest request, Sender sender, SpooledReply spooled) {
        Request.Txn txn = KvRequests.of(request, operationsMax);
        Function<Result, CompletableFuture<TxnResponse>> respond = result -> {
            Result.Branch branch = Errors.unlessRefused(result, Result.Branch.class);
            return respond(spooled, responses -> responses.of(txn, branch));
        };
        if (!KvRequests.isReadOnly(request)) {
            return routes.write(txn, sender)
                    .thenCompose(result -> isFinished(result)
                            ? ofWrite(respond.apply(result))
                            : routes.awaitDeletion().thenCompose(done -> ofWrite(respond.apply(result))));
        }
        boolean isSerializable = KvRequests.isSerializable(request);
        return read(() -> isSerializable ? routes.readStale(txn) : routes.read(txn, false), respond, READ_ATTEMPTS);
    }

    /** Whether a transaction has left no deletion to later steps. */
    private static boolean isFinished(Result result) {
        if (result instanceof Result.Branch branch) {
            return branch.results().stream().allMatch(KvCalls::isFinished);
        }
        return !(result instanceof Result.Deleted deleted) || deleted.isFinished();
    }

    CompletableFuture<CompactionResponse> compact(CompactionRequest request, Sender sender) {
        return routes.write(new Request.Compact(request.getRevision()), sender).thenCompose(result -> {
            long revision = Errors.unlessRefused(result, Result.Done.class).revision();
            CompletableFuture<CompactionResponse> response = new CompletableFuture<>();
            awaitSweep(
                    request.getPhysical() ? request.getRevision() : 0,
                    () -> response.complete(CompactionResponse.newBuilder()
                            .setHeader(revisions.header(revision))
                            .build()));
            return response;
        });
    }

    CompletableFuture<Void> defragment(Sender sender, BooleanSupplier lacksSpace) {
        return routes.write(new Request.Defragment(), sender)
                .exceptionally(this::ignoreIfUnsupported)
                .thenCompose(result -> {
                    Errors.unlessRefused(result, Result.Done.class);
                    CompletableFuture<Void> done = new CompletableFuture<>();
                    awaitSweep(revisions.compacted(), () -> awaitSpace(lacksSpace, SPACE_WAIT_MILLIS_MAX, done));
                    return done;
                });
    }

    /** Until all members have the request, it is invalid, and there is only the sweep to await. */
    private Result ignoreIfUnsupported(Throwable failure) {
        EtcdException error = EtcdException.of(failure);
        if (error.code() != EtcdException.Code.INVALID_ARGUMENT) {
            throw error;
        }
        return new Result.Done(revisions.known(), true);
    }

    private void awaitSpace(BooleanSupplier lacksSpace, long leftMillis, CompletableFuture<Void> done) {
        if (leftMillis <= 0 || !lacksSpace.getAsBoolean()) {
            done.complete(null);
        } else {
            loop.schedule(
                    () -> awaitSpace(lacksSpace, leftMillis - SWEEP_POLL_MILLIS, done),
                    SWEEP_POLL_MILLIS,
                    TimeUnit.MILLISECONDS);
        }
    }

    private void awaitSweep(long revision, Runnable then) {
        if (revisions.local().swept() >= revision) {
            then.run();
        } else {
            loop.schedule(() -> awaitSweep(revision, then), SWEEP_POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Hashes with a serializable read, since clients compare the hashes of different nodes. */
    CompletableFuture<StoreHash> hash(long revision) {
        Selection all = Selection.of(KeySpan.ALL, Selection.Detail.VALUES);
        return read(
                () -> routes.readOwnState(new Request.Range(all, Math.max(0, revision))),
                result -> {
                    Result.Part first = Errors.unlessRefused(result, Result.Part.class);
                    return reads.hash(all, first)
                            .thenApply(
                                    hash -> new StoreHash(hash, first.place().lastRevision(), revisions.compacted()));
                },
                READ_ATTEMPTS);
    }
}
