package io.quorate.testkit.sim;

import java.time.Duration;

/**
 * A liveness check: a situation that the simulated cluster is put into after the faults have stopped, and the time
 * within which it must recover. See {@link Simulation#recovering}.
 */
public sealed interface RecoveryRule {

    /**
     * All nodes are killed after many commands that their state machines have not made durable. They must decide a new
     * command soon after they start.
     *
     * @param commands how many commands are decided before the nodes are killed
     * @param sync how long each sync of a log takes from then on
     * @param latency how long a message travels from then on
     * @param limit the time from the restart to the first new decision
     */
    record Backlog(int commands, Duration sync, Duration latency, Duration limit) implements RecoveryRule {}

    /**
     * A follower misses so many commands that it needs a snapshot, and installing a snapshot is slow. It must catch up
     * while clients keep writing, which leaves it no time for a second install.
     *
     * @param install how long the install of a snapshot takes
     * @param writesPerSecond the load throughout
     * @param limit the time from the follower's return until it has caught up
     */
    record SlowInstall(Duration install, int writesPerSecond, Duration limit) implements RecoveryRule {}

    /**
     * The leader's state machine hangs while clients keep writing. Leadership must move once, to a node that applies.
     * If all state machines hang, it must stay.
     *
     * @param hang how long the state machine hangs
     * @param isEverywhere whether the followers' state machines hang too
     * @param limit the time until another node leads, and until all have caught up after the hang
     */
    record Hang(Duration hang, boolean isEverywhere, Duration limit) implements RecoveryRule {}
}
