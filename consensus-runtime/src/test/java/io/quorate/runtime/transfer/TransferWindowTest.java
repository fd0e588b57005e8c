package io.quorate.runtime.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferWindowTest {

    private static final int CHUNK_BYTES = 256 << 10;
    private static final long SIZE = 256L << 20;

    @ParameterizedTest
    @CsvSource({"40, 10", "100, 100", "100, 1000", "600, 10", "600, 100", "600, 10000"})
    void fillsTheLinkWithoutALongQueue(int roundTripMillis, int megabits) {
        long roundTrip = roundTripMillis * 1_000_000L;
        long chunkNanos = CHUNK_BYTES * 8_000L / megabits;
        TransferWindow window = new TransferWindow(SIZE, 0);
        ArrayDeque<Long> arrivals = new ArrayDeque<>();
        long now = 0;
        long lastArrival = 0;
        long longestWait = 0;
        int mostChunks = 0;

        while (window.received() < SIZE) {
            while (window.hasRoom()) {
                window.request(CHUNK_BYTES, now);
                lastArrival = Math.max(lastArrival, now + roundTrip) + chunkNanos;
                arrivals.add(lastArrival);
                longestWait = Math.max(longestWait, lastArrival - now);
            }
            mostChunks = Math.max(mostChunks, arrivals.size());
            now = arrivals.remove();
            window.onChunk(CHUNK_BYTES, now);
        }

        long byLink = SIZE / CHUNK_BYTES * chunkNanos;
        long byMemory = SIZE / TransferWindow.AHEAD_BYTES_MAX * roundTrip;
        assertThat(now).isLessThan(Math.max(byLink, byMemory) + 6 * (roundTrip + chunkNanos));
        assertThat(longestWait).isLessThanOrEqualTo(2 * roundTrip + 5 * chunkNanos);
        assertThat((mostChunks - 1L) * CHUNK_BYTES)
                .isLessThanOrEqualTo(TransferWindow.AHEAD_BYTES_MAX);
    }
}
