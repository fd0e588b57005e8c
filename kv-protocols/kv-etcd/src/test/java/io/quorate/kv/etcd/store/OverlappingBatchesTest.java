package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Reply;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.protocol.KvFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Which writes are sent while earlier batches have no reply. */
class OverlappingBatchesTest {

    private final VirtualNode node = new VirtualNode();
    private final List<CompletableFuture<Reply>> calls = new ArrayList<>();
    private final RequestBatcher batcher =
            new RequestBatcher(node, () -> 1_000, node.buffers, this::call, () -> true, () -> 0);

    private CompletableFuture<Reply> call(RequestBatch requests) {
        calls.add(new CompletableFuture<>());
        return calls.get(calls.size() - 1);
    }

    private void send(Request write) {
        batcher.submit(write);
        node.settle();
        node.pass(Duration.ofMillis(100));
    }

    private static Request.Put put(String key) {
        return new Request.Put(Bytes.utf8(key), Bytes.EMPTY, 0, false, false, false);
    }

    @Test
    void writesOfDifferentKeysOverlapUpToABound() {
        for (int i = 0; i < 40; i++) {
            send(put("k" + i));
        }

        assertThat(calls).hasSize(16);
    }

    @Test
    void writeWaitsForTheLastOneOfItsKey() {
        send(put("a"));
        send(put("b"));
        send(new Request.Txn(List.of(), List.of(), List.of(put("a"))));
        assertThat(calls).hasSize(2);

        calls.get(0).completeExceptionally(KvFailure.answer(KvErrorCode.CORRUPT, "", false));
        node.pass(Duration.ofMillis(100));

        assertThat(calls).hasSize(3);
    }

    @Test
    void writeOfARangeWaitsForAllOthers() {
        send(put("a"));
        send(new Request.Delete(KeySpan.ALL, false));

        assertThat(calls).hasSize(1);
    }

    @Test
    void allWritesWaitForOneOfALease() {
        send(new Request.Revoke(1));
        send(put("a"));

        assertThat(calls).hasSize(1);
    }
}
