package io.quorate.simulation;

import io.quorate.testkit.submit.SubmitWorld;
import java.util.Optional;

/** The {@link SubmitWorlds}, with feeds on the simulated disks. */
public final class StoredFeedWorlds {

    private StoredFeedWorlds() {}

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return run(seed).report().failure();
    }

    static SubmitWorlds.Run run(long seed) {
        return SubmitWorlds.run(seed, SubmitWorld::keepFeedsOnDisk);
    }
}
