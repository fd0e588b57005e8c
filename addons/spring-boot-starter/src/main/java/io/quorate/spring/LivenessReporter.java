package io.quorate.spring;

import io.quorate.api.ConsensusError;
import io.quorate.api.Replica;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

/**
 * Marks the application as broken when its replica fails, since only a restart recovers from that. Reporting begins
 * once the application is ready: Spring sets the liveness state to {@code CORRECT} just before that, which would
 * overwrite an earlier report.
 */
final class LivenessReporter implements ApplicationListener<ApplicationReadyEvent> {

    private final Replica replica;

    LivenessReporter(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent ready) {
        CompletableFuture<ConsensusError> failure = new CompletableFuture<>();
        replica.engine().addListener(event -> replica.failure().ifPresent(failure::complete));
        replica.failure().ifPresent(failure::complete);
        failure.thenAccept(
                why -> AvailabilityChangeEvent.publish(ready.getApplicationContext(), why, LivenessState.BROKEN));
    }
}
