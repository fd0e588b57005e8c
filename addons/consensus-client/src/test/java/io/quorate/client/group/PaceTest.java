package io.quorate.client.group;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PaceTest {

    private final Pace pace = new Pace();

    /** Sends as many commands as may be sent, lets all succeed, and returns their number. */
    private int roundTrip(int waiting) {
        int sent = 0;
        while (sent < waiting && pace.hasRoom(sent)) {
            pace.onSent(++sent);
        }
        for (int i = 0; i < sent; i++) {
            pace.onSucceeded(1);
        }
        return sent;
    }

    @Test
    void aBacklogDoublesTheWindowWithEachRoundTrip() {
        for (int expected : new int[] {32, 64, 128, 256, 512, 1_024, 1_024}) {
            assertThat(roundTrip(10_000)).isEqualTo(expected);
        }
    }

    @Test
    void aLightLoadDoesNotOpenTheWindow() {
        for (int i = 0; i < 2_000; i++) {
            roundTrip(1);
        }

        assertThat(roundTrip(10_000)).isEqualTo(32);
    }
}
