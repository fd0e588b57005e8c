package io.quorate.testgroup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.FutureFailure;
import java.util.concurrent.CompletionStage;

/** Waits for calls, which the test group bounds. */
final class Stages {

    private Stages() {}

    static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    static ConsensusError errorOf(CompletionStage<?> stage) {
        Throwable failure = join(stage.handle((_, thrown) -> thrown));
        assertThat(failure).isNotNull();
        return ((ConsensusException) FutureFailure.of(failure)).error();
    }
}
