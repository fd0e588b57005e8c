package io.quorate.server.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SpaceWaitTest {

    private static String startAfter(String error, AtomicInteger pauses) {
        return SpaceWait.start(
                NodeId.of(1),
                () -> {
                    if (pauses.get() == 0) {
                        throw new UncheckedIOException("cannot open", new IOException(error));
                    }
                    return "started";
                },
                pauses::incrementAndGet);
    }

    @Test
    void aStartWaitsForSpaceAndForNothingElse() {
        assertThat(startAfter("No space left on device", new AtomicInteger())).isEqualTo("started");
        assertThat(startAfter("Disk quota exceeded", new AtomicInteger())).isEqualTo("started");
        assertThatThrownBy(() -> startAfter("Too many open files", new AtomicInteger()))
                .isInstanceOf(UncheckedIOException.class);
    }
}
