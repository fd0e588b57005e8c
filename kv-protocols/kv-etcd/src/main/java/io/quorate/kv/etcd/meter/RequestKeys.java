package io.quorate.kv.etcd.meter;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.v3.CampaignRequest;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.LeaderRequest;
import io.quorate.kv.etcd.v3.LockRequest;
import io.quorate.kv.etcd.v3.ProclaimRequest;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.ResignRequest;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.UnlockRequest;
import io.quorate.kv.etcd.v3.WatchRequest;

/** Finds the key by which the meters know a request. */
public final class RequestKeys {

    private RequestKeys() {}

    /** The first key, or the name of the lock or election; empty if there is none. */
    public static ByteString first(Message request) {
        if (request instanceof RangeRequest range) {
            return range.getKey();
        } else if (request instanceof PutRequest put) {
            return put.getKey();
        } else if (request instanceof TxnRequest txn) {
            return firstOf(txn);
        } else if (request instanceof DeleteRangeRequest deletion) {
            return deletion.getKey();
        } else if (request instanceof WatchRequest watch) {
            return watch.getCreateRequest().getKey();
        }
        return ofQueue(request);
    }

    private static ByteString ofQueue(Message request) {
        if (request instanceof LockRequest lock) {
            return lock.getName();
        } else if (request instanceof UnlockRequest unlock) {
            return unlock.getKey();
        } else if (request instanceof CampaignRequest campaign) {
            return campaign.getName();
        } else if (request instanceof ProclaimRequest proclaim) {
            return proclaim.getLeader().getKey();
        } else if (request instanceof ResignRequest resign) {
            return resign.getLeader().getKey();
        }
        return request instanceof LeaderRequest leader ? leader.getName() : ByteString.EMPTY;
    }

    private static ByteString firstOf(TxnRequest txn) {
        if (txn.getCompareCount() > 0) {
            return txn.getCompare(0).getKey();
        }
        if (txn.getSuccessCount() == 0) {
            return ByteString.EMPTY;
        }
        RequestOp op = txn.getSuccess(0);
        return switch (op.getRequestCase()) {
            case REQUEST_RANGE -> op.getRequestRange().getKey();
            case REQUEST_PUT -> op.getRequestPut().getKey();
            case REQUEST_DELETE_RANGE -> op.getRequestDeleteRange().getKey();
            case REQUEST_TXN -> firstOf(op.getRequestTxn());
            case REQUEST_NOT_SET -> ByteString.EMPTY;
        };
    }

    /** The same key, from the request that the program gets. */
    static Bytes first(Request request) {
        if (request instanceof Request.Txn txn) {
            if (!txn.conditions().isEmpty()) {
                return txn.conditions().get(0).span().key();
            }
            return txn.success().isEmpty() ? Bytes.EMPTY : first(txn.success().get(0));
        } else if (request instanceof Request.Range range) {
            return range.selection().span().key();
        } else if (request instanceof Request.Put put) {
            return put.key();
        }
        return request instanceof Request.Delete delete ? delete.span().key() : Bytes.EMPTY;
    }
}
