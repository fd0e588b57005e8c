package io.quorate.transport.net;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.Handshake;
import io.quorate.api.NodeId;
import io.quorate.support.ReservedGroups;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * An envelope that fills at least one packet, and that its receiver discards. A connection keeps order, so nothing
 * behind the padding arrives if the link loses large packets, as with a wrong MTU. Such a link then carries no
 * heartbeats either, and counts as broken. Thread-safe.
 *
 * <p>Each connection begins with padding. It gets more whenever the link is in doubt, but at most once in a
 * {@code keepalive_timeout}, which a thin link can afford.
 */
final class Padding {

    /** More than a jumbo frame holds, and less than TCP sends in its first round trip. */
    static final int FULL_BYTES = 9 << 10;

    /** More than a usual packet holds. It hardly delays what follows, even on a very thin link. */
    static final int SMALL_BYTES = 1_600;

    private static final Bytes INCOMPRESSIBLE = randomBytes();

    private record Use(Channel channel, int bytes) {}

    private final LocalNode local;
    private final NodeId peer;

    /** For each channel that is connected, when it last got padding of each size. */
    private final Map<Use, Long> sentNanos = new HashMap<>();

    Padding(LocalNode local, NodeId peer) {
        this.local = local;
        this.peer = peer;
    }

    private static Bytes randomBytes() {
        byte[] bytes = new byte[FULL_BYTES];
        new SplittableRandom(0).nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    static Envelope envelope(LocalNode local, NodeId peer, int bytes) {
        Handshake self = local.handshake();
        Bytes payload = INCOMPRESSIBLE.slice(0, Math.min(bytes, local.limits().payloadBytesMax()));
        return new Envelope(self.cluster(), ReservedGroups.PADDING, 0, self.node(), peer, 0, payload);
    }

    static boolean is(Envelope envelope) {
        return envelope.group() == ReservedGroups.PADDING;
    }

    synchronized void onConnected(Channel channel) {
        sentNanos.put(new Use(channel, FULL_BYTES), System.nanoTime());
        sentNanos.put(new Use(channel, SMALL_BYTES), System.nanoTime());
    }

    synchronized void onDisconnected(Channel channel) {
        sentNanos.keySet().removeIf(use -> use.channel == channel);
    }

    /** The padding, if the channel is connected and has had none of this size for a while. */
    synchronized Optional<Envelope> takeIfDue(Channel channel, int bytes) {
        long now = System.nanoTime();
        Use use = new Use(channel, bytes);
        if (now - sentNanos.getOrDefault(use, now) < local.settings().keepaliveTimeoutNanos()) {
            return Optional.empty();
        }
        sentNanos.put(use, now);
        return Optional.of(envelope(local, peer, bytes));
    }
}
