package io.quorate.raft;

import io.quorate.testkit.engine.EngineTck;
import io.quorate.testkit.engine.EngineWorld;
import io.quorate.testkit.engine.InMemoryWorld;
import java.util.Map;

/** Raft does what every engine must do, on the storage called {@code memory}. */
class RaftMemoryConformanceTest extends EngineTck {

    @Override
    protected boolean runsOptionalChecks() {
        return true;
    }

    static final Map<String, String> QUICK = Map.of(
            "heartbeat_interval", "50ms",
            "election_timeout_min", "300ms",
            "election_timeout_max", "600ms",
            "kept_entries", "2");

    @Override
    protected EngineWorld world() {
        return new InMemoryWorld(new RaftEngineProvider(), QUICK, "memory");
    }
}
