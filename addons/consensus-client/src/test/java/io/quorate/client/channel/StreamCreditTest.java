package io.quorate.client.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StreamCreditTest {

    private static final int REPLY_BYTES = 20_000;

    private long nanos;
    private long read;
    private final StreamCredit credit = new StreamCredit(() -> nanos);

    private void pass(int millis) {
        nanos += Duration.ofMillis(millis).toNanos();
    }

    private void readReply() {
        read += REPLY_BYTES;
        credit.onRead(REPLY_BYTES);
    }

    @Test
    void fastReaderFillsALongLinkWithinTenRoundTrips() {
        pass(200);
        credit.onOpened();
        for (int trip = 0; trip < 10; trip++) {
            long arrived = credit.granted();
            while (read < arrived) {
                readReply();
            }
            pass(200);
        }

        assertThat(credit.granted() - read)
                .isBetween(StreamCredit.AHEAD_BYTES_MAX * 3 / 4, StreamCredit.AHEAD_BYTES_MAX);
    }

    @Test
    void slowReaderHoldsLittleAndNeverRunsDry() {
        pass(1);
        credit.onOpened();
        for (int i = 0; i < 1_000; i++) {
            readReply();
            pass(20);
            assertThat(credit.granted() - read).isBetween(1L, 2 * StreamCredit.AHEAD_BYTES_MIN);
        }
    }
}
