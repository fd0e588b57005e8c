package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.program.CallLimits;
import io.quorate.kv.protocol.BufferLimit;
import org.junit.jupiter.api.Test;

class MemoryTest {

    @Test
    void theUnreadRepliesOfOneNamespaceHoldUpNoOtherButAllAreBounded() {
        BufferLimit buffers = new BufferLimit(1 << 20, () -> 0);
        Memory first = Memory.of(buffers, CallLimits.DEFAULT, () -> 0);
        Memory shop = first.ofNamespace("shop", buffers);

        shop.largeReplies().open(() -> {}).add(CallLimits.DEFAULT.bytesMax());
        assertThat(shop.hasRoomForLargeReply()).isFalse();
        assertThat(first.hasRoomForLargeReply()).isTrue();

        first.largeReplies().open(() -> {}).add(CallLimits.DEFAULT.bytesMax());
        assertThat(first.ofNamespace("blog", buffers).hasRoomForLargeReply()).isFalse();
    }
}
