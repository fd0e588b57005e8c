package io.quorate.runtime.host.link;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides to which peers a replica may send. {@code BootHandshake}, which documents the methods, allows a peer only
 * once that peer has recorded this node's present boot.
 *
 * <p>{@link #OPEN} allows all peers, and is used where a {@code NodeHandshake} already makes this check for all groups
 * of the node.
 */
public interface PeerGate {
    PeerGate OPEN = new PeerGate() {};

    default void begin(long lsn) {}

    default boolean maySendTo(NodeId peer) {
        return true;
    }

    default boolean isKnownTo(NodeId peer) {
        return true;
    }

    default boolean isKnownToMajority(int members) {
        return true;
    }

    default void onTick(List<Member> members, long durableLsn) {}

    default boolean isSaving() {
        return false;
    }

    default long quietTicks() {
        return Long.MAX_VALUE;
    }

    default boolean isRecordedBoot(NodeId peer, @Nullable UUID presented) {
        return true;
    }

    default Runnable read(NodeId from, int kind, Bytes payload, @Nullable UUID presented) {
        throw new IllegalArgumentException("kind " + kind);
    }

    default @Nullable String peerDataLoss() {
        return null;
    }
}
