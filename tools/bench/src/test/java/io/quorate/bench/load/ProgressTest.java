package io.quorate.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class ProgressTest {

    private final BlockingQueue<Load.Call> inFlight = new LinkedBlockingQueue<>();

    private boolean complete(int count) {
        for (int i = 0; i < count; i++) {
            inFlight.remove().complete(Outcome.DONE);
        }
        return false;
    }

    @Test
    void aPeriodThatBeginsWithinABurstEndsAtThatPlaceOfALaterOne() throws InterruptedException {
        Target target = call -> {
            inFlight.add(call);
            return null;
        };
        try (Load load = Load.closed(target, 8)) {
            inFlight.add(inFlight.take());
            complete(3);
            Progress first = Progress.now(load);
            complete(5 + 8);

            assertThat(first.afterWholeBursts(load, () -> complete(8)).done()).isEqualTo(3 + 16);
        }
    }
}
