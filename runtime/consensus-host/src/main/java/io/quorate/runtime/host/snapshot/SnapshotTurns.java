package io.quorate.runtime.host.snapshot;

import io.quorate.api.Channel;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.Outbox;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.runtime.platform.Lanes;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lets the replicas of a group capture their states one after the other, since each applies nothing meanwhile. A
 * replica tells its peers when a capture begins and ends. One whose snapshot is due waits until no peer captures, and
 * then one gap for each member with a lower ID. A lost message only makes captures overlap, or delays one. Used on the
 * loop lane.
 */
final class SnapshotTurns {

    /** The position in the messages about turns. No snapshot has it, so release 0.4.0 ignores them. */
    static final long NO_POSITION = 0;

    /** Covers how much later a peer finds its snapshot due, apart from the round trip. */
    static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The longest wait for a turn, and for a peer's capture to end. */
    static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private final NodeId self;
    private final Supplier<Membership> members;
    private final Lanes lanes;
    private final Outbox<?> outbox;
    private final Loop<?> loop;

    /** The peers that capture, and since when. */
    private final Map<NodeId, Long> capturing = new HashMap<>();

    private boolean isWaiting;
    private long waitingSinceNanos;
    private long freeSinceNanos;
    private long gapsNanos;
    private boolean hasTimer;
    private boolean isAnnounced;

    SnapshotTurns(NodeId self, Supplier<Membership> members, Lanes lanes, Outbox<?> outbox, Loop<?> loop) {
        this.self = self;
        this.members = members;
        this.lanes = lanes;
        this.outbox = outbox;
        this.loop = loop;
    }

    /** Whether it is this replica's turn. If not, the loop soon runs another batch, also while it sleeps. */
    boolean tryTake() {
        long now = lanes.nanoTime();
        if (!isWaiting) {
            isWaiting = true;
            waitingSinceNanos = now;
            freeSinceNanos = now;
            gapsNanos = peers().filter(peer -> peer.compareTo(self) < 0).count() * (GAP_NANOS + loop.roundTripNanos());
        }
        capturing.values().removeIf(since -> now - since >= WAIT_NANOS_MAX);
        boolean isTurn =
                (capturing.isEmpty() && now - freeSinceNanos >= gapsNanos) || now - waitingSinceNanos >= WAIT_NANOS_MAX;
        if (!isTurn && !hasTimer) {
            hasTimer = true;
            lanes.loopAfter(GAP_NANOS / 2, () -> loop.onLoop(() -> hasTimer = false));
        }
        return isTurn;
    }

    /** Ends the wait for a turn, if there is one. */
    void stopWaiting() {
        isWaiting = false;
    }

    void onCaptureBegun() {
        isAnnounced = true;
        tellPeers(HostMessages.CAPTURE_BEGUN);
    }

    void onCaptureEnded() {
        if (isAnnounced) {
            isAnnounced = false;
            tellPeers(HostMessages.CAPTURE_ENDED);
        }
    }

    void onPeerBegun(NodeId peer) {
        capturing.put(peer, lanes.nanoTime());
    }

    void onPeerEnded(NodeId peer) {
        capturing.remove(peer);
        freeSinceNanos = lanes.nanoTime();
    }

    private void tellPeers(int kind) {
        peers().forEach(peer -> outbox.send(Channel.MESSAGES, peer, kind, HostMessages.position(NO_POSITION)));
    }

    private Stream<NodeId> peers() {
        return members.get().members().stream().map(Member::id).filter(id -> !id.equals(self));
    }
}
