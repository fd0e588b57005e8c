package io.quorate.transport.net;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.Handshake;
import io.quorate.api.NodeId;
import io.quorate.api.ReservedGroups;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * An envelope that fills at least one packet, and that its receiver discards. A connection keeps
 * order, so nothing behind the padding arrives if the link loses large packets, as with a wrong
 * MTU. Such a link then carries no heartbeats either, and counts as broken. Thread-safe.
 *
 * <p>Each connection begins with padding. It gets more whenever the link is in doubt, but at most
 * once in a {@code keepalive_timeout}, which a thin link can afford.
 */
final class Padding {

    /** More than a jumbo frame holds, and less than TCP sends in its first round trip. */
    private static final int BYTES = 9 << 10;

    private static final Bytes INCOMPRESSIBLE = randomBytes();

    private final long intervalNanos;

    /** For each channel that is connected, when it last got padding. */
    private final Map<Channel, Long> sentNanos = new EnumMap<>(Channel.class);

    private final Envelope envelope;

    Padding(LocalNode local, NodeId peer) {
        this.intervalNanos = local.settings().keepaliveTimeoutNanos();
        this.envelope = envelope(local, peer);
    }

    private static Bytes randomBytes() {
        byte[] bytes = new byte[BYTES];
        new SplittableRandom(0).nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    static Envelope envelope(LocalNode local, NodeId peer) {
        Handshake self = local.handshake();
        Bytes payload = INCOMPRESSIBLE.slice(0, Math.min(BYTES, local.limits().payloadBytesMax()));
        return new Envelope(
                self.cluster(), ReservedGroups.PADDING, 0, self.node(), peer, 0, payload);
    }

    static boolean is(Envelope envelope) {
        return envelope.group() == ReservedGroups.PADDING;
    }

    synchronized void onConnected(Channel channel) {
        sentNanos.put(channel, System.nanoTime());
    }

    synchronized void onDisconnected(Channel channel) {
        sentNanos.remove(channel);
    }

    /** The padding, if the channel is connected and has had none for a while. */
    synchronized Optional<Envelope> takeIfDue(Channel channel) {
        long now = System.nanoTime();
        if (now - sentNanos.getOrDefault(channel, now) < intervalNanos) {
            return Optional.empty();
        }
        sentNanos.put(channel, now);
        return Optional.of(envelope);
    }
}
