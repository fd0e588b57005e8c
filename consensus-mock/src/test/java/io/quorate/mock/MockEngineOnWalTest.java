package io.quorate.mock;

import io.quorate.testkit.engine.EngineTck;
import io.quorate.testkit.engine.EngineWorld;
import org.junit.jupiter.api.Tag;

/** As {@link MockEngineConformanceTest}, with the log on disk. */
@Tag("slow")
class MockEngineOnWalTest extends EngineTck {

    @Override
    protected boolean runsOptionalChecks() {
        return true;
    }

    @Override
    protected EngineWorld world() {
        return new MockWorld("wal");
    }
}
