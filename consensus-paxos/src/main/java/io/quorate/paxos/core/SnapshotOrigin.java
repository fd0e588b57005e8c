package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The peer whose snapshot this node is installing, or has installed and is catching up from. Only that peer retains the
 * slots after the snapshot for this node; any other peer would offer a new snapshot instead. So this node keeps
 * fetching from that peer as long as it responds.
 */
final class SnapshotOrigin {

    /**
     * The minimum time for which the snapshot's sender must be silent before this node gives up on it. It is several
     * times the interval at which a sender repeats its snapshot offer during a transfer.
     */
    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(3);

    private static final int ELECTION_TIMEOUTS_MIN = 6;

    private final long timeoutTicks;
    private @Nullable NodeId peer;
    private boolean installing;
    private long silentTicks;

    SnapshotOrigin(int electionTicks, Duration tick) {
        this.timeoutTicks = Math.max((long) ELECTION_TIMEOUTS_MIN * electionTicks, TIMEOUT_MIN.dividedBy(tick));
    }

    Optional<NodeId> peer() {
        return Optional.ofNullable(peer);
    }

    boolean isInstalling() {
        return installing;
    }

    /** Whether this node would take a snapshot from {@code from}. */
    boolean admits(NodeId from) {
        return peer == null || peer.equals(from);
    }

    void onOfferAccepted(NodeId from) {
        peer = from;
        installing = true;
        silentTicks = 0;
    }

    void onInstalled(NodeId from) {
        peer = from;
        installing = false;
        silentTicks = 0;
    }

    void onLearned(NodeId from) {
        if (!installing && from.equals(peer)) {
            silentTicks = 0;
        }
    }

    /** @param isBehind whether this node still lacks decided slots */
    void onTick(boolean isBehind) {
        if (peer != null && (++silentTicks > timeoutTicks || !(installing || isBehind))) {
            peer = null;
            installing = false;
        }
    }
}
