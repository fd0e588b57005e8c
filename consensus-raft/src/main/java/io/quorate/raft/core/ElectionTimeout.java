package io.quorate.raft.core;

import io.quorate.runtime.core.Priority;
import java.util.SplittableRandom;

/**
 * The election timeout (§5.2): a random number of ticks, which is larger for a node with a lower
 * priority.
 */
final class ElectionTimeout {

    private final RaftConfig config;
    private final SplittableRandom random;

    ElectionTimeout(RaftConfig config, long seed) {
        this.config = config;
        this.random = new SplittableRandom(seed);
    }

    /** Draws the next timeout, in ticks. */
    long draw() {
        RaftConfig.Timing timing = config.timing();
        long drawn = random.nextInt(timing.electionTicksMin(), timing.electionTicksMax() + 1);
        return Priority.electionTicks(drawn, config.elections().priority());
    }
}
