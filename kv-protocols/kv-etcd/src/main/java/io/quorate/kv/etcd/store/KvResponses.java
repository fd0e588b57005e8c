package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Selection;
import io.quorate.kv.etcd.v3.DeleteRangeResponse;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.ResponseOp;
import io.quorate.kv.etcd.v3.TxnResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Builds the responses of the KV service to one request. If the program has returned only the first part of a read,
 * this class reads the rest.
 */
final class KvResponses {
    private final LongReads reads;
    private final Revisions revisions;
    private final ReplyMemory memory;

    KvResponses(LongReads reads, Revisions revisions, ReplyMemory memory) {
        this.reads = reads;
        this.revisions = revisions;
        this.memory = memory;
    }

    CompletableFuture<RangeResponse> of(Request.Range range, Result.Part first) {
        return reads.complete(range.selection(), first, memory, RangeResponse.KVS_FIELD_NUMBER)
                .thenApply(listing -> {
                    RangeResponse.Builder response = RangeResponse.newBuilder()
                            .setHeader(revisions.header(first.revision()))
                            .setCount(listing.count())
                            .setMore(listing.hasMore());
                    listing.keyValues().addTo(response, response::addAllKvs);
                    return response.build();
                });
    }

    CompletableFuture<PutResponse> of(Request.Put put, Result.Stored stored) {
        PutResponse.Builder response = PutResponse.newBuilder().setHeader(revisions.header(stored.revision()));
        if (stored.previous().isEmpty()) {
            return CompletableFuture.completedFuture(response.build());
        }
        return reads.complete(
                        Selection.of(KeySpan.of(put.key()), Selection.Detail.VALUES),
                        stored.previous().get(),
                        memory,
                        PutResponse.PREV_KV_FIELD_NUMBER)
                .thenApply(previous -> {
                    previous.keyValues().addTo(response, atMostOne -> atMostOne.forEach(response::setPrevKv));
                    return response.build();
                });
    }

    CompletableFuture<DeleteRangeResponse> of(Request.Delete delete, Result.Deleted deleted) {
        Result.Part before = deleted.before();
        Selection.Detail detail = delete.wantsPrevious() ? Selection.Detail.VALUES : Selection.Detail.COUNT;
        return reads.complete(
                        Selection.of(delete.span(), detail), before, memory, DeleteRangeResponse.PREV_KVS_FIELD_NUMBER)
                .thenApply(listing -> {
                    long revision = listing.count() > 0 ? before.place().revision() : before.revision();
                    DeleteRangeResponse.Builder response = DeleteRangeResponse.newBuilder()
                            .setHeader(revisions.header(revision))
                            .setDeleted(listing.count());
                    listing.keyValues().addTo(response, response::addAllPrevKvs);
                    return response.build();
                });
    }

    /** Builds the responses of the operations one by one, so that a transaction runs only one long read at a time. */
    CompletableFuture<TxnResponse> of(Request.Txn txn, Result.Branch branch) {
        List<Request.Operation> operations = branch.succeeded() ? txn.success() : txn.failure();
        TxnResponse.Builder response = TxnResponse.newBuilder()
                .setHeader(revisions.header(branch.revision()))
                .setSucceeded(branch.succeeded());
        CompletableFuture<?> done = CompletableFuture.completedFuture(null);
        for (int i = 0; i < operations.size(); i++) {
            Request.Operation operation = operations.get(i);
            Result result = branch.results().get(i);
            done = done.thenCompose(before -> of(operation, result)).thenAccept(op -> add(op, response));
        }
        return done.thenApply(all -> response.build());
    }

    /** A deletion in steps may have found its first key only after the transaction's reply. */
    private static void add(ResponseOp op, TxnResponse.Builder response) {
        ResponseHeader own = op.hasResponseTxn()
                ? op.getResponseTxn().getHeader()
                : op.getResponseDeleteRange().getHeader();
        if (own.getRevision() > response.getHeader().getRevision()) {
            response.setHeader(own);
        }
        response.addResponses(op);
    }

    private CompletableFuture<ResponseOp> of(Request.Operation operation, Result result) {
        ResponseOp.Builder op = ResponseOp.newBuilder();
        CompletableFuture<ResponseOp.Builder> built;
        if (operation instanceof Request.Put put) {
            built = of(put, (Result.Stored) result).thenApply(op::setResponsePut);
        } else if (operation instanceof Request.Range range) {
            built = of(range, (Result.Part) result).thenApply(op::setResponseRange);
        } else if (operation instanceof Request.Delete delete) {
            built = of(delete, (Result.Deleted) result).thenApply(op::setResponseDeleteRange);
        } else {
            built = of((Request.Txn) operation, (Result.Branch) result).thenApply(op::setResponseTxn);
        }
        return built.thenApply(ResponseOp.Builder::build);
    }
}
