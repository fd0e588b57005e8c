package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BoundedCloseTest {

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    @Test
    void closesOnce() {
        AtomicInteger closed = new AtomicInteger();
        BoundedClose close = new BoundedClose(closed::incrementAndGet, Duration.ofMinutes(2), failures::add);
        close.await();
        close.await();
        assertThat(closed).hasValue(1);
        assertThat(failures).isEmpty();
    }

    @Test
    void doesNotWaitForWhatHangs() {
        CountDownLatch never = new CountDownLatch(1);
        BoundedClose close = new BoundedClose(
                () -> {
                    try {
                        never.await();
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                },
                Duration.ofMillis(10),
                failures::add);
        close.await();
        close.await();
        assertThat(failures).singleElement().isInstanceOf(TimeoutException.class);
        never.countDown();
    }
}
