package io.quorate.raft.core;

import io.quorate.runtime.core.ElectionBackoff;
import io.quorate.runtime.core.Priority;
import java.util.SplittableRandom;

/**
 * The election timeout (§5.2): a random number of ticks, which is larger for a node with a lower priority, and while
 * elections fail.
 */
final class ElectionTimeout {

    private final RaftConfig config;
    private final SplittableRandom random;
    private final ElectionBackoff backoff = new ElectionBackoff();

    ElectionTimeout(RaftConfig config, long seed) {
        this.config = config;
        this.random = new SplittableRandom(seed);
    }

    void onNewTerm() {
        backoff.onElection();
    }

    void onLeader() {
        backoff.reset();
    }

    /** Draws the next timeout, in ticks. A longer round trip also widens its range, so that votes are rarely split. */
    long draw(int roundTripTicks) {
        RaftConfig.Timing timing = config.timing();
        long drawn = random.nextInt(
                timing.electionTicksMin() + roundTripTicks, timing.electionTicksMax() + 2 * roundTripTicks + 1);
        return backoff.lengthen(Priority.electionTicks(drawn, config.elections().priority()));
    }
}
