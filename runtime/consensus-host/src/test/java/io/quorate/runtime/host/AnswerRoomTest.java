package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AnswerRoomTest {

    private final AnswerRoom room = new AnswerRoom(1_000);

    /** Whether a second query runs while the first one does. Both run in the end. */
    private boolean runsTwoAtOnce() throws InterruptedException {
        AtomicBoolean hasRun = new AtomicBoolean();
        Thread second = new Thread(() -> room.run(() -> hasRun.getAndSet(true)));
        boolean hasRunAtOnce = room.run(() -> {
            second.start();
            while (second.isAlive() && second.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            return hasRun.get();
        });
        second.join();
        assertThat(hasRun).isTrue();
        return hasRunAtOnce;
    }

    @Test
    void queriesTakeTurnsWhileTheirAnswersAreLarge() throws InterruptedException {
        room.onAnswer(5_000);
        assertThat(runsTwoAtOnce()).isFalse();

        for (int i = 0; i < 20; i++) {
            room.onAnswer(10);
        }
        assertThat(runsTwoAtOnce()).isTrue();
    }
}
