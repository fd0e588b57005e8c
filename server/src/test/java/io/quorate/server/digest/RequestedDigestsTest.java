package io.quorate.server.digest;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequestedDigestsTest {

    private static final class Letter implements StateSnapshot {
        @Override
        public long position() {
            return 7;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            out.write('a');
        }

        @Override
        public void close() {}
    }

    private final List<Runnable> worker = new ArrayList<>();
    private final RequestedDigests digests = new RequestedDigests(Letter::new, worker::add);

    @Test
    void aPositionThatWasReachedIsNotGivenUp() {
        var digest = digests.at(7).thenApply(hash -> hash.orElseThrow().toHex().substring(0, 8));
        digests.reached(7);
        digests.giveUp(7);
        worker.forEach(Runnable::run);
        assertThat(digest).isCompletedWithValue("ca978112");
    }

    @Test
    void fewRequestsAreOpenAtATime() {
        var first = digests.at(1);
        assertThat(digests.at(2)).isNotDone();
        digests.reached(2);
        assertThat(digests.at(5)).isCompletedWithValue(Optional.empty());

        digests.giveUp(1);
        assertThat(first).isCompletedWithValue(Optional.empty());
        assertThat(digests.at(5)).isNotDone();
    }
}
