package io.quorate.api;

import static io.quorate.api.OperationProgress.Kind.DIGEST;
import static io.quorate.api.OperationProgress.Kind.SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressTest {

    private final AtomicLong shared = new AtomicLong();
    private final Progress progress = new Progress(SNAPSHOT, shared);

    @Test
    void bytesCountBeforeTheyLeaveABufferAndOnlyOnce() throws IOException {
        progress.during("saves", () -> {
            OutputStream inner = Progress.counted(OutputStream.nullOutputStream());
            OutputStream out = Progress.counted(new BufferedOutputStream(inner));
            out.write(new byte[3]);
            assertThat(progress.read().orElseThrow().bytes()).isEqualTo(3);
            out.flush();
            return out;
        });
        Progress.add(100);

        assertThat(progress.read().orElseThrow().bytes()).isEqualTo(3);
        progress.end();
        assertThat(progress.read()).isEmpty();
    }

    @Test
    void theWorkOfOthersCountsOnlyWhileItWaitsForItsTurn() {
        progress.awaitTurn();
        assertThat(advancesWithAnother()).isTrue();

        progress.begin("hangs");
        assertThat(advancesWithAnother()).isFalse();
    }

    @Test
    void anotherKindOfWorkCountsOnlyWhileItWaitsForAThread() {
        AtomicLong neighbours = new AtomicLong();
        Progress waiting = new Progress(SNAPSHOT, shared, neighbours);
        waiting.awaitTurn();
        Optional<OperationProgress> before = waiting.read();
        neighbours.incrementAndGet();
        assertThat(waiting.read()).isEqualTo(before);

        waiting.awaitThread();
        before = waiting.read();
        neighbours.incrementAndGet();
        assertThat(waiting.read()).isNotEqualTo(before);
    }

    @Test
    void theWorkAheadCountsOnlyAtTheStepThatWaitsForIt() {
        OperationProgress waiting = new OperationProgress(SNAPSHOT, Progress.WAITS_FOR_STATE, 0, 1);

        assertThat(Progress.behind(waiting, Progress.WAITS_FOR_STATE, 2).ticks())
                .isEqualTo(3);
        assertThat(Progress.behind(waiting, Progress.WAITS_FOR_THREAD, 2)).isEqualTo(waiting);
    }

    private boolean advancesWithAnother() {
        Optional<OperationProgress> before = progress.read();
        return new Progress(DIGEST, shared).during("hashes", () -> {
            Progress.add(1 << 16);
            return !progress.read().equals(before);
        });
    }
}
