package io.quorate.server.node;

import io.quorate.api.ConsensusError;
import java.util.Map;
import java.util.Objects;

/**
 * The reason why a node has stopped permanently.
 *
 * @param error the error that stopped it
 */
public record NodeStop(ConsensusError error) {

    /** For each error, whether a restart helps. This class fails to load if an error is missing. */
    private static final Map<Class<?>, Boolean> RESTART_HELPS = Map.ofEntries(
            Map.entry(ConsensusError.NotLeader.class, true),
            Map.entry(ConsensusError.NoQuorum.class, true),
            Map.entry(ConsensusError.Overloaded.class, true),
            Map.entry(ConsensusError.Timeout.class, true),
            Map.entry(ConsensusError.TooLarge.class, true),
            Map.entry(ConsensusError.LeadershipLost.class, true),
            Map.entry(ConsensusError.StorageFailed.class, true),
            Map.entry(ConsensusError.DiskFull.class, true),
            Map.entry(ConsensusError.Corrupt.class, false),
            Map.entry(ConsensusError.Mismatch.class, false),
            Map.entry(ConsensusError.Amnesia.class, false),
            Map.entry(ConsensusError.StaleMembership.class, true),
            Map.entry(ConsensusError.Unsupported.class, true),
            Map.entry(ConsensusError.Invalid.class, true),
            Map.entry(ConsensusError.VersionLacking.class, true),
            Map.entry(ConsensusError.ApplyFailed.class, true),
            Map.entry(ConsensusError.Diverged.class, false),
            Map.entry(ConsensusError.InvariantBroken.class, true),
            Map.entry(ConsensusError.Closed.class, true));

    static {
        for (Class<?> error : ConsensusError.class.getPermittedSubclasses()) {
            if (!RESTART_HELPS.containsKey(error)) {
                throw new IllegalStateException("RESTART_HELPS has no entry for " + error.getName());
            }
        }
    }

    /**
     * Whether the node can continue after a restart, with everything that it has acknowledged. If not, an operator must
     * act first.
     */
    public boolean restartHelps() {
        return Objects.requireNonNull(RESTART_HELPS.get(error.getClass()));
    }

    /** The error message, with recovery advice if the state has diverged. */
    public String message() {
        return error instanceof ConsensusError.Diverged
                ? error.message() + ": Node.rebuild gives the closed node the state of another one"
                : error.message();
    }
}
