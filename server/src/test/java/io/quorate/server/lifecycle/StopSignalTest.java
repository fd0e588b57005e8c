package io.quorate.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StopSignalTest {

    @Test
    void ownerIsNotifiedAlsoIfTheClientsCannotBe() throws Exception {
        ConsensusError why = new ConsensusError.StorageFailed("broken");
        StopSignal signal = new StopSignal();
        signal.handle(
                () -> {
                    throw new NoClassDefFoundError("gone");
                },
                Runnable::run);
        signal.raise(why);
        assertThat(signal.stopped().toCompletableFuture().get(30, TimeUnit.SECONDS))
                .isEqualTo(why);
    }
}
