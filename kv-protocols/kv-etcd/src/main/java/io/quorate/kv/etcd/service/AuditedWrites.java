package io.quorate.kv.etcd.service;

import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.v3.CompactionRequest;
import io.quorate.kv.etcd.v3.CompactionResponse;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.DeleteRangeResponse;
import io.quorate.kv.etcd.v3.LeaseRevokeRequest;
import io.quorate.kv.etcd.v3.LeaseRevokeResponse;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.ResponseOp;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.TxnResponse;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Grants;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The writes that may destroy much. It records them before their clients get the reply. */
record AuditedWrites(EtcdStore store) {

    /** More ranges of a transaction are left out of its entry. */
    private static final int SPANS_MAX = 8;

    CompletableFuture<DeleteRangeResponse> deleteRange(
            DeleteRangeRequest request, CallGuard guard, SpooledReply spooled) {
        CompletableFuture<DeleteRangeResponse> reply = store.deleteRange(request, guard, spooled);
        return request.getRangeEnd().isEmpty()
                ? reply
                : reply.whenComplete((done, failure) ->
                        record(guard, List.of(request), failure == null ? done.getDeleted() : 0, failure));
    }

    CompletableFuture<TxnResponse> txn(TxnRequest request, CallGuard guard, SpooledReply spooled) {
        return store.txn(request, guard, spooled).whenComplete((done, failure) -> {
            if (failure != null) {
                record(guard, possibleDeletions(request).toList(), 0, failure);
            } else {
                long keys = deletedBy(done);
                if (keys > 0) {
                    record(guard, deletions(request, done).toList(), keys, null);
                }
            }
        });
    }

    private static long deletedBy(TxnResponse response) {
        long keys = 0;
        for (int i = 0; i < response.getResponsesCount(); i++) {
            ResponseOp op = response.getResponses(i);
            keys += op.hasResponseTxn()
                    ? deletedBy(op.getResponseTxn())
                    : op.getResponseDeleteRange().getDeleted();
        }
        return keys;
    }

    /** The deletions of the branches that have run. */
    private static Stream<DeleteRangeRequest> deletions(TxnRequest request, TxnResponse response) {
        List<RequestOp> branch = response.getSucceeded() ? request.getSuccessList() : request.getFailureList();
        return IntStream.range(0, branch.size())
                .boxed()
                .flatMap(i -> branch.get(i).hasRequestTxn()
                        ? deletions(
                                branch.get(i).getRequestTxn(),
                                response.getResponses(i).getResponseTxn())
                        : deletionIn(branch.get(i)));
    }

    private static Stream<DeleteRangeRequest> possibleDeletions(TxnRequest request) {
        return Stream.concat(request.getSuccessList().stream(), request.getFailureList().stream())
                .flatMap(op -> op.hasRequestTxn() ? possibleDeletions(op.getRequestTxn()) : deletionIn(op));
    }

    private static Stream<DeleteRangeRequest> deletionIn(RequestOp op) {
        return op.hasRequestDeleteRange() ? Stream.of(op.getRequestDeleteRange()) : Stream.empty();
    }

    /** A deletion with an unknown outcome is recorded if it may be large. */
    private static void record(
            CallGuard guard, List<DeleteRangeRequest> deletions, long keys, @Nullable Throwable failure) {
        List<KeySpan> spans = deletions.stream()
                .map(each -> KeyRules.span(each.getKey(), each.getRangeEnd()))
                .toList();
        boolean isFlush = spans.contains(KeySpan.ALL);
        boolean isLarge = failure == null
                ? isFlush || keys >= AuditLog.LARGE_DELETION_KEYS
                : EtcdException.of(failure).isOutcomeUnknown()
                        && (spans.size() >= AuditLog.LARGE_DELETION_KEYS
                                || !spans.stream().allMatch(KeySpan::isSingle));
        if (isLarge) {
            guard.record(
                    isFlush ? AuditEvent.Kind.FLUSH : AuditEvent.Kind.DELETION,
                    isFlush ? "all keys" : describe(spans),
                    failure == null ? OptionalLong.of(keys) : OptionalLong.empty(),
                    failure);
        }
    }

    private static String describe(List<KeySpan> spans) {
        return spans.stream()
                .limit(SPANS_MAX)
                .map(span -> Grants.describe(span.key(), span.bound()))
                .collect(Collectors.joining(", ", "", spans.size() > SPANS_MAX ? ", and more" : ""));
    }

    CompletableFuture<LeaseRevokeResponse> revoke(LeaseRevokeRequest request, CallGuard guard) {
        return store.leaseRevoke(request, guard).whenComplete((done, failure) -> {
            OptionalLong keys = failure == null ? guard.revokedKeys() : OptionalLong.empty();
            if (failure == null
                    ? keys.orElse(Long.MAX_VALUE) >= AuditLog.LARGE_DELETION_KEYS
                    : EtcdException.of(failure).isOutcomeUnknown()) {
                guard.record(AuditEvent.Kind.DELETION, "lease " + Long.toHexString(request.getID()), keys, failure);
            }
        });
    }

    CompletableFuture<CompactionResponse> compact(CompactionRequest request, CallGuard guard) {
        return store.compact(request, guard)
                .whenComplete((done, failure) -> guard.record(
                        AuditEvent.Kind.FLUSH,
                        "the history before revision " + request.getRevision(),
                        OptionalLong.empty(),
                        failure));
    }
}
