package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.ErrorDetail;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FullDiskTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final TestFrontEnd.Peer peer = frontEnd.connect();

    @Test
    void onlyTheCommandOfABatchThatAddsDataIsRefused() {
        peer.ask("mset a 1 b 2");
        frontEnd.node.onWrite = units -> {
            if (units.contains("added")) {
                throw new IllegalStateException("the batch adds data");
            }
        };
        frontEnd.node.otherwise = run -> {
            try {
                return run.get();
            } catch (IllegalStateException adds) {
                return FakeNode.failed(KvErrorCode.DISK_FULL);
            }
        };

        assertThat(peer.ask("del a", "set c added", "del b", "exists a b c")).isEqualTo(":1 -ERR DISK_FULL :1 :0");
    }

    @Test
    void fullQuotaIsTheErrorForNoMemory() {
        String problem = "any words";
        peer.ask("set a 1");
        ErrorDetail error = ErrorDetail.newBuilder()
                .setCode(KvErrorCode.DISK_FULL)
                .setReason("QUOTA_FULL")
                .setMessage(problem)
                .build();
        frontEnd.node.otherwise = run -> CompletableFuture.failedStage(KvFailure.answer(error));

        assertThat(peer.ask("set a 2")).isEqualTo("-OOM command not allowed: " + problem);
    }
}
