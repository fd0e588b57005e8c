package io.quorate.runtime.support;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the status of an engine that has no running replica to ask. */
public final class IdleStatus {

    private IdleStatus() {}

    /** The status of an engine that is still starting, or has failed with {@code failure}. */
    public static EngineStatus of(EngineContext context, String engine, @Nullable ConsensusError failure) {
        return new EngineStatus(
                context.self(),
                engine,
                failure == null ? EngineStatus.Health.STARTING : EngineStatus.Health.FAILED,
                "none",
                false,
                Optional.empty(),
                0,
                0,
                0,
                0,
                context.initialMembers(),
                List.of(),
                Optional.ofNullable(failure));
    }
}
