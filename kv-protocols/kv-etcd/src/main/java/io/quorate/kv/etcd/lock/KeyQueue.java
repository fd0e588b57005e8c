package io.quorate.kv.etcd.lock;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.v3.Compare;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.TxnRequest;

/**
 * The keys of a lock or an election. Each contender has the key {@code NAME/LEASE}, and the oldest key wins. Clients
 * that build locks from transactions use the same keys, so their locks and those of the Lock service exclude each
 * other.
 */
record KeyQueue(ByteString name) {

    ByteString start() {
        return name.concat(ByteString.copyFromUtf8("/"));
    }

    /** The first key after all keys of the queue. */
    ByteString end() {
        return name.concat(ByteString.copyFromUtf8("0"));
    }

    ByteString keyOf(long lease) {
        return start().concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
    }

    /** Reads the oldest key. */
    RangeRequest.Builder head() {
        return byAge(RangeRequest.SortOrder.ASCEND);
    }

    /** Reads the newest key among those that were created before the given revision. */
    RangeRequest.Builder predecessor(long revision) {
        return byAge(RangeRequest.SortOrder.DESCEND)
                .setMaxCreateRevision(revision - 1)
                .setKeysOnly(true);
    }

    private RangeRequest.Builder byAge(RangeRequest.SortOrder order) {
        return RangeRequest.newBuilder()
                .setKey(start())
                .setRangeEnd(end())
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(order)
                .setLimit(1);
    }

    /** Compares a key's {@code create_revision}, which is 0 if the key does not exist. */
    static Compare.Builder isCreatedAt(ByteString key, long revision) {
        return Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.CREATE)
                .setCreateRevision(revision);
    }

    /** Deletes a key, unless it has been deleted and created again. */
    static TxnRequest deletion(ByteString key, long createRevision) {
        return TxnRequest.newBuilder()
                .addCompare(isCreatedAt(key, createRevision))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key)))
                .build();
    }

    static RequestOp put(ByteString key, ByteString value, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(
                        PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
                .build();
    }
}
