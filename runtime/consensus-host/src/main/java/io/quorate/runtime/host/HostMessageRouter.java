package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.link.FailOver;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.LivenessProbes;
import io.quorate.runtime.host.link.PeerGate;
import io.quorate.runtime.host.loop.Sleep;
import io.quorate.runtime.host.snapshot.Snapshots;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each of the {@link HostMessages} to the part of the host that handles its kind. */
record HostMessageRouter(
        PeerGate handshake, Snapshots<?> snapshots, Sleep sleep, LivenessProbes<?> probes, FailOver<?> failOver) {
    private static final Logger LOG = LoggerFactory.getLogger(HostMessageRouter.class);

    /** Handles a message on the loop lane, or logs that it is malformed. */
    void handle(Envelope envelope, @Nullable UUID presented) {
        if (HostMessages.isLiveness(envelope)) {
            if (probes.onMessage(envelope)) {
                failOver.onAnnouncement();
            }
            return;
        }
        NodeId from = envelope.from();
        Runnable handler;
        try {
            handler = handlerOf(from, envelope.kind(), envelope.payload(), presented);
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", from, e.getMessage());
            return;
        }
        handler.run();
    }

    private Runnable handlerOf(NodeId from, int kind, Bytes payload, @Nullable UUID presented) {
        if (kind >= HostMessages.SLEEP) {
            return sleep.read(from, kind, payload);
        }
        if (HostMessages.isHandshake(kind)) {
            return handshake.read(from, kind, payload, presented);
        }
        sleep.onMessage(from);
        return snapshots.read(from, kind, payload);
    }
}
