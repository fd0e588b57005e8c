package io.quorate.runtime.host;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.loop.Counters;
import io.quorate.runtime.host.loop.Supervisor;
import io.quorate.runtime.platform.Lanes;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that a node's storage was wiped or rolled back, with one {@link BootHandshake} for all groups of the node.
 * Used on the loop lane of the constructor's {@link Lanes}, except for {@link #begin}.
 */
public final class NodeHandshake {
    private static final Logger LOG = LoggerFactory.getLogger(NodeHandshake.class);

    private final BootHandshake handshake;

    /**
     * @param context has the node's transport and storage, a reserved group, and only this node as a member
     * @param onFailure receives {@link ConsensusError.Amnesia}, or the error of a failed write
     */
    public NodeHandshake(EngineContext context, Lanes lanes, Consumer<ConsensusError> onFailure) {
        this.handshake = new BootHandshake(
                context,
                lanes,
                new Counters(),
                new Supervisor() {
                    @Override
                    public void onLoop(Runnable action) {
                        lanes.loop(action);
                    }

                    @Override
                    public void stopFor(Throwable cause) {
                        onFailure.accept(
                                cause instanceof ConsensusException known
                                        ? known.error()
                                        : new ConsensusError.InvariantBroken(cause.toString()));
                    }
                },
                message -> {});
    }

    /**
     * Durably records this boot.
     *
     * @param progress a count of the storage's writes, which decreases only if data is lost
     */
    public void begin(long progress) {
        handshake.begin(progress);
    }

    /** Handles a handshake message: an envelope of the reserved group that the constructor's {@code context} names. */
    public void receive(Envelope envelope) {
        receive(envelope, null);
    }

    /** Like {@link #receive(Envelope)}, given what the sender presented in its handshake; null if that is unknown. */
    public void receive(Envelope envelope, @Nullable UUID presented) {
        Runnable handler;
        try {
            handler = handshake.read(envelope.from(), envelope.kind(), envelope.payload(), presented);
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", envelope.from(), e.getMessage());
            return;
        }
        handler.run();
    }

    /**
     * Sends this boot's identity to the peers that have not acknowledged it, and reports {@code progress}, the count of
     * the storage's writes, to the other peers.
     */
    public void onTick(Collection<NodeId> peers, long progress) {
        peers.forEach(this::introduceTo);
        handshake.onTick(List.of(), progress);
    }

    /** Sends this boot's identity to a node, unless that has acknowledged it. */
    public void introduceTo(NodeId node) {
        if (!isKnownTo(node)) {
            handshake.introduce(node);
        }
    }

    /** Whether a peer has acknowledged this boot, so that the groups may send to it. */
    public boolean isKnownTo(NodeId peer) {
        return handshake.isKnownTo(peer);
    }

    /** Whether an envelope comes from the peer's recorded boot. May be called on any thread. */
    public boolean isRecordedBoot(NodeId peer, @Nullable UUID presented) {
        return handshake.isRecordedBoot(peer, presented);
    }
}
