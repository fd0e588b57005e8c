package io.quorate.simulation.etcd;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.Condition;
import io.quorate.kv.etcd.program.Entry;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Selection;
import io.quorate.kv.etcd.program.Target;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.v3.CompactionRequest;
import io.quorate.kv.etcd.v3.Compare;
import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.etcd.v3.LeaseGrantResponse;
import io.quorate.kv.etcd.v3.LeaseKeepAliveRequest;
import io.quorate.kv.etcd.v3.LeaseKeepAliveResponse;
import io.quorate.kv.etcd.v3.LeaseRevokeRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.ResponseOp;
import io.quorate.kv.etcd.v3.TxnRequest;
import java.util.concurrent.CompletableFuture;

/** Turns the requests of the model into the messages of a client. */
final class Protos {

    private Protos() {}

    static ByteString of(Bytes bytes) {
        return ByteString.copyFrom(bytes.toByteArray());
    }

    static RequestOp of(Request.Operation operation, boolean isSerializable) {
        RequestOp.Builder op = RequestOp.newBuilder();
        if (operation instanceof Request.Range range) {
            op.setRequestRange(
                    of(range.selection()).setRevision(range.revision()).setSerializable(isSerializable));
        } else if (operation instanceof Request.Put put) {
            op.getRequestPutBuilder()
                    .setKey(of(put.key()))
                    .setValue(of(put.value()))
                    .setLease(put.lease())
                    .setPrevKv(put.wantsPrevious())
                    .setIgnoreValue(put.keepsValue())
                    .setIgnoreLease(put.keepsLease());
        } else if (operation instanceof Request.Delete delete) {
            op.getRequestDeleteRangeBuilder()
                    .setKey(of(delete.span().key()))
                    .setRangeEnd(of(delete.span().rangeEnd()))
                    .setPrevKv(delete.wantsPrevious());
        } else if (operation instanceof Request.Txn txn) {
            TxnRequest.Builder request = op.getRequestTxnBuilder();
            txn.conditions().forEach(condition -> request.addCompare(of(condition)));
            txn.success().forEach(each -> request.addSuccess(of(each, isSerializable)));
            txn.failure().forEach(each -> request.addFailure(of(each, isSerializable)));
        }
        return op.build();
    }

    private static String nameOf(Target target) {
        return target.name().replace("_REVISION", "");
    }

    private static RangeRequest.Builder of(Selection selection) {
        return RangeRequest.newBuilder()
                .setKey(of(selection.span().key()))
                .setRangeEnd(of(selection.span().rangeEnd()))
                .setLimit(selection.limit())
                .setCountOnly(selection.detail() == Selection.Detail.COUNT)
                .setKeysOnly(selection.detail() == Selection.Detail.KEYS)
                .setSortTarget(RangeRequest.SortTarget.valueOf(nameOf(selection.sortTarget())))
                .setSortOrder(selection.isDescending() ? RangeRequest.SortOrder.DESCEND : RangeRequest.SortOrder.NONE)
                .setMinModRevision(selection.mod().min())
                .setMaxModRevision(selection.mod().max())
                .setMinCreateRevision(selection.create().min())
                .setMaxCreateRevision(selection.create().max());
    }

    private static Compare.Builder of(Condition condition) {
        Compare.Builder compare = Compare.newBuilder()
                .setKey(of(condition.span().key()))
                .setRangeEnd(of(condition.span().rangeEnd()))
                .setResult(Compare.CompareResult.valueOf(condition.relation().name()))
                .setTarget(Compare.CompareTarget.valueOf(nameOf(condition.target())));
        return switch (condition.target()) {
            case VERSION -> compare.setVersion(condition.number());
            case CREATE_REVISION -> compare.setCreateRevision(condition.number());
            case MOD_REVISION -> compare.setModRevision(condition.number());
            case LEASE -> compare.setLease(condition.number());
            case KEY, VALUE -> compare.setValue(of(condition.value()));
        };
    }

    /** Calls the store, and returns the response in the form that the model has. */
    static CompletableFuture<?> call(EtcdStore store, Request request, boolean isSerializable) {
        if (request instanceof Request.Operation operation) {
            return call(store, of(operation, isSerializable))
                    .thenApply(response -> withoutIds(response).build());
        } else if (request instanceof Request.Grant grant) {
            return store.leaseGrant(
                            LeaseGrantRequest.newBuilder()
                                    .setID(grant.id())
                                    .setTTL(grant.seconds())
                                    .build(),
                            EtcdStore.PATIENT)
                    .thenApply(LeaseGrantResponse::getTTL);
        } else if (request instanceof Request.Renew renew) {
            return store.leaseKeepAlive(
                            LeaseKeepAliveRequest.newBuilder().setID(renew.id()).build(), EtcdStore.PATIENT)
                    .thenApply(LeaseKeepAliveResponse::getTTL);
        } else if (request instanceof Request.Revoke revoke) {
            return store.leaseRevoke(
                            LeaseRevokeRequest.newBuilder().setID(revoke.id()).build(), EtcdStore.PATIENT)
                    .thenApply(done -> 0L);
        }
        long revision = ((Request.Compact) request).revision();
        return store.compact(
                        CompactionRequest.newBuilder().setRevision(revision).build(), EtcdStore.PATIENT)
                .thenApply(done -> 0L);
    }

    private static CompletableFuture<ResponseOp.Builder> call(EtcdStore store, RequestOp op) {
        ResponseOp.Builder response = ResponseOp.newBuilder();
        return switch (op.getRequestCase()) {
            case REQUEST_RANGE -> store.range(op.getRequestRange()).thenApply(response::setResponseRange);
            case REQUEST_PUT -> store.put(op.getRequestPut(), EtcdStore.PATIENT).thenApply(response::setResponsePut);
            case REQUEST_DELETE_RANGE ->
                store.deleteRange(op.getRequestDeleteRange(), EtcdStore.PATIENT)
                        .thenApply(response::setResponseDeleteRange);
            default -> store.txn(op.getRequestTxn()).thenApply(response::setResponseTxn);
        };
    }

    private static ResponseOp.Builder withoutIds(ResponseOp.Builder response) {
        headerOf(response).clearClusterId().clearMemberId().clearRaftTerm();
        if (response.hasResponseTxn()) {
            response.getResponseTxnBuilder().getResponsesBuilderList().forEach(Protos::withoutIds);
        }
        return response;
    }

    static ResponseHeader.Builder headerOf(ResponseOp.Builder response) {
        return switch (response.getResponseCase()) {
            case RESPONSE_RANGE -> response.getResponseRangeBuilder().getHeaderBuilder();
            case RESPONSE_PUT -> response.getResponsePutBuilder().getHeaderBuilder();
            case RESPONSE_DELETE_RANGE ->
                response.getResponseDeleteRangeBuilder().getHeaderBuilder();
            default -> response.getResponseTxnBuilder().getHeaderBuilder();
        };
    }

    static Event of(Result.Change change) {
        Event.Builder event = Event.newBuilder()
                .setType(change.entry().isDeletion() ? Event.EventType.DELETE : Event.EventType.PUT)
                .setKv(of(change.entry()));
        change.previous().ifPresent(previous -> event.setPrevKv(of(previous)));
        return event.build();
    }

    private static KeyValue.Builder of(Entry entry) {
        return KeyValue.newBuilder()
                .setKey(of(entry.key()))
                .setValue(of(entry.value()))
                .setCreateRevision(entry.createRevision())
                .setModRevision(entry.modRevision())
                .setVersion(entry.version())
                .setLease(entry.lease());
    }
}
