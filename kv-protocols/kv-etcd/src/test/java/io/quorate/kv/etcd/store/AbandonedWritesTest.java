package io.quorate.kv.etcd.store;

import static io.quorate.kv.etcd.store.VirtualNode.deletionOf;
import static io.quorate.kv.etcd.store.VirtualNode.prefix;
import static io.quorate.kv.etcd.store.VirtualNode.putOf;
import static io.quorate.kv.etcd.store.VirtualNode.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.lock.Locks;
import io.quorate.kv.etcd.v3.CompactionRequest;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.etcd.v3.LeaseKeepAliveRequest;
import io.quorate.kv.etcd.v3.LeaseRevokeRequest;
import io.quorate.kv.etcd.v3.LockRequest;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.protocol.KvFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Writes whose clients give up while the node has no leader. */
class AbandonedWritesTest {

    private final VirtualNode node = new VirtualNode();
    private final AtomicBoolean hasGivenUp = new AtomicBoolean();

    private void loseLeader() {
        node.writeFailure = KvFailure.answer(KvErrorCode.NOT_LEADER, "no leader", false);
    }

    private void giveUpAndElect() {
        node.pass(Duration.ofSeconds(1));
        hasGivenUp.set(true);
        node.writeFailure = null;
        node.pass(Duration.ofSeconds(1));
    }

    @Test
    void writeIsDroppedAndTheOthersOfItsBatchGetTheirOwnReplies() {
        node.put("kept", "first");
        loseLeader();
        var dropped = node.store.put(putOf("dropped", "v").build(), hasGivenUp::get);
        var kept = node.store.put(putOf("kept", "second").setPrevKv(true).build(), EtcdStore.PATIENT);

        giveUpAndElect();

        assertThat(dropped).isCompletedExceptionally();
        assertThat(node.await(kept).getPrevKv().getValue()).isEqualTo(text("first"));
        assertThat(node.count("dropped")).isZero();
        assertThat(node.range(prefix("kept")).getKvs(0).getVersion()).isEqualTo(2);
    }

    @Test
    void everyKindOfWriteIsDroppedAlsoBeforeTheFirstSession() {
        loseLeader();
        Sender gone = hasGivenUp::get;
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().setRequestPut(putOf("k", "v"));
        List<CompletableFuture<?>> writes = List.of(
                node.store.txn(txn.build(), gone),
                node.store.deleteRange(deletionOf("k").build(), gone),
                node.store.compact(CompactionRequest.getDefaultInstance(), gone),
                node.store.leaseGrant(LeaseGrantRequest.getDefaultInstance(), gone),
                node.store.leaseRevoke(LeaseRevokeRequest.getDefaultInstance(), gone),
                node.store.leaseKeepAlive(LeaseKeepAliveRequest.getDefaultInstance(), gone),
                new Locks(node.store).lock(LockRequest.newBuilder().setLease(1).build(), gone));

        giveUpAndElect();

        assertThat(writes).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(node.writeCalls).isZero();
    }

    @Test
    void contenderLeavesTheQueueIfItsJoiningHasAnUnknownOutcome() {
        Locks locks = new Locks(node.store);
        LockRequest.Builder lock = LockRequest.newBuilder().setName(text("lock"));
        ByteString held = node.await(locks.lock(lock.setLease(node.grant(60)).build(), () -> false))
                .getKey();
        lock.setLease(node.grant(60));
        node.afterCall = () -> {
            node.afterCall = () -> {};
            hasGivenUp.set(true);
            throw KvFailure.answer(KvErrorCode.OUTCOME_UNKNOWN, "the reply is lost", true);
        };

        var abandoned = locks.lock(lock.build(), hasGivenUp::get);
        node.pass(Duration.ofSeconds(1));

        assertThat(abandoned).isCompletedExceptionally();
        assertThat(node.range(prefix("lock/")).getKvsList())
                .extracting(KeyValue::getKey)
                .containsExactly(held);
    }

    @Test
    void writeThatWaitsBehindAnotherBatchIsDropped() {
        loseLeader();
        var kept = node.store.put(putOf("kept", "v").build(), EtcdStore.PATIENT);
        node.settle();
        node.store.put(putOf("dropped", "v").build(), hasGivenUp::get);

        giveUpAndElect();

        assertThat(kept).isCompleted();
        assertThat(node.count("dropped")).isZero();
    }
}
