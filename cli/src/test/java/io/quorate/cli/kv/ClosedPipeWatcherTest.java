package io.quorate.cli.kv;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ClosedPipeWatcherTest {

    @Test
    void aWaitingCommandIsInterruptedWhenItsPipeIsClosed() {
        CountDownLatch never = new CountDownLatch(1);
        ClosedPipeWatcher watch = ClosedPipeWatcher.of(() -> false);
        assertThatThrownBy(never::await).isInstanceOf(InterruptedException.class);
        watch.close();
    }
}
