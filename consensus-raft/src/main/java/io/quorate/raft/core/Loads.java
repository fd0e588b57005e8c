package io.quorate.raft.core;

import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The disk reads in progress, for entries that have left the cache. No log record may be released for deletion until
 * these reads finish.
 */
final class Loads {

    /**
     * A read in progress.
     *
     * @param peer the peer that needs the entries; empty if this node needs them itself
     * @param session the replication session that needs them; see {@link Progress}
     */
    record Load(long fromLsn, Optional<NodeId> peer, long session) {}

    private final List<Load> inProgress = new ArrayList<>();

    boolean isIdle() {
        return inProgress.isEmpty();
    }

    void forSelf(long fromLsn, long toLsn, long bytesMax, Effects<?> effects) {
        start(new Load(fromLsn, Optional.empty(), 0), toLsn, bytesMax, effects);
    }

    void forPeer(NodeId peer, long session, long fromLsn, long toLsn, long bytesMax, Effects<?> effects) {
        start(new Load(fromLsn, Optional.of(peer), session), toLsn, bytesMax, effects);
    }

    private void start(Load load, long toLsn, long bytesMax, Effects<?> effects) {
        for (Load other : inProgress) {
            if (other.peer().equals(load.peer()) && other.session() == load.session()) {
                return;
            }
        }
        inProgress.add(load);
        effects.load(load.fromLsn(), toLsn, bytesMax);
    }

    /** Removes and returns the oldest read that started at this LSN. */
    Optional<Load> ended(long fromLsn) {
        for (Load load : inProgress) {
            if (load.fromLsn() == fromLsn) {
                inProgress.remove(load);
                return Optional.of(load);
            }
        }
        return Optional.empty();
    }
}
