package io.quorate.bench.switching;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KillWindowTest {

    @Test
    void killsFallOnBothSidesOfTheAnswerOnFastAndSlowMachines() {
        assertThat(unansweredOfHundred(Duration.ofMillis(10))).isBetween(40, 60);
        assertThat(unansweredOfHundred(Duration.ofSeconds(3))).isBetween(40, 60);
    }

    private static int unansweredOfHundred(Duration answer) {
        Random random = new Random(1);
        KillWindow window = new KillWindow(Duration.ofMillis(500).toNanos());
        int unanswered = 0;
        for (int i = 0; i < 100; i++) {
            boolean early = window.draw(random) < answer.toNanos();
            unanswered += early ? 1 : 0;
            window = window.after(early ? ChangeSample.Phase.UNANSWERED : ChangeSample.Phase.COMPLETING);
        }
        return unanswered;
    }
}
