package io.quorate.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a {@link VersionedStateMachine} may use besides its commands and stay deterministic: the group's time, its
 * position, its timers, and the version in use. All are the same on every replica at one position, and the replica
 * stores them with the state.
 *
 * <p>Use it while a command or a timer is applied, on that thread. Other uses are named.
 *
 * <p>A group has timers, and a time for {@linkplain Replica#propose proposed} commands, once every member has declared
 * a version. In a new group, that is so from the first command on. In one that began without versions, a replica
 * refuses the commands that {@linkplain VersionedStateMachine#requiresTimers may set timers} until then.
 */
public interface GroupContext {

    /** The position of the command or timer that is being applied. Timers may share a position. */
    long position();

    /**
     * The group's time, in whole milliseconds. It follows the median of the members' clocks, never goes back, and moves
     * only with the log. A query may call this, and gets the time of the last command or timer.
     */
    Instant now();

    /**
     * Sets a timer that fires once, no sooner than after {@code delay}. It replaces the timer with the same name.
     *
     * @return false if the group has no timers yet, so that nothing was set. That happens only for a command that a
     *     replica with older code has accepted, or that is declared to {@linkplain VersionedStateMachine#requiresTimers
     *     set none}
     */
    boolean setTimer(String name, Duration delay);

    /** As {@link #setTimer(String, Duration)}, for a point in the group's time. */
    boolean setTimer(String name, Instant due);

    /**
     * Cancels a timer, which then never fires, even if it is overdue.
     *
     * @return false if no timer has this name
     */
    boolean cancelTimer(String name);

    /** When a timer is due; empty if it has fired, was cancelled, or was never set. */
    Optional<Instant> timer(String name);

    /**
     * The highest version that a command has required so far, including the present one; at least 1 once the group has
     * timers, and 0 before. No replica of a lower version gets this far, so code that changes what an older command
     * does may depend on it. A state machine may also call this while it captures or loads a snapshot; a durable one
     * loads the session rows first, as for {@link #snapshotVersion}.
     */
    int versionInUse();

    /**
     * The version of the state machine that wrote the snapshot that is being loaded; 0 if it declared none. A
     * {@link DurableStateMachine} gets the version that last wrote its stored state: it calls this when it is attached,
     * or in {@code restore} after it has put the snapshot's session rows in place.
     */
    int snapshotVersion();
}
