package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import org.junit.jupiter.api.Test;

class FullDiskTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final TestFrontEnd.Peer peer = frontEnd.connect();

    @Test
    void onlyTheCommandOfABatchThatAddsDataIsRefused() {
        peer.ask("mset a 1 b 2");
        frontEnd.node.onWrite =
                units -> {
                    if (units.contains("added")) {
                        throw new IllegalStateException("the batch adds data");
                    }
                };
        frontEnd.node.otherwise =
                run -> {
                    try {
                        return run.get();
                    } catch (IllegalStateException adds) {
                        return FakeNode.failed(KvErrorCode.DISK_FULL);
                    }
                };

        assertThat(peer.ask("del a", "set c added", "del b", "exists a b c"))
                .isEqualTo(":1 -ERR DISK_FULL :1 :0");
    }
}
