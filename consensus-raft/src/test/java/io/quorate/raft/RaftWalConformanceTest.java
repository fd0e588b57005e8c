package io.quorate.raft;

import io.quorate.testkit.engine.EngineTck;
import io.quorate.testkit.engine.EngineWorld;
import io.quorate.testkit.engine.InMemoryWorld;

/** Raft does what every engine must do, on the storage called {@code wal}. */
class RaftWalConformanceTest extends EngineTck {

    @Override
    protected boolean runsOptionalChecks() {
        return true;
    }

    @Override
    protected EngineWorld world() {
        return new InMemoryWorld(new RaftEngineProvider(), RaftMemoryConformanceTest.QUICK, "wal");
    }
}
