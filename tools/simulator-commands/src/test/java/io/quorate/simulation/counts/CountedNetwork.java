package io.quorate.simulation.counts;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.api.TransportLimits;
import io.quorate.support.Burst;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Transports that count their envelopes. As on a socket, those that wait for one peer travel together, which is one
 * hand-over, and arrive in one {@link Burst}.
 */
final class CountedNetwork {

    private final CountedThreads threads;
    private final Map<NodeId, Endpoint> endpoints = new TreeMap<>();
    private long messages;
    private long roundTripNanos;

    CountedNetwork(CountedThreads threads) {
        this.threads = threads;
    }

    Transport connect(NodeId node, UUID token) {
        Endpoint endpoint = new Endpoint(token);
        endpoints.put(node, endpoint);
        return endpoint;
    }

    /** From now on, each envelope travels alone, and takes half of this time. */
    void lengthen(Duration roundTrip) {
        roundTripNanos = roundTrip.toNanos();
    }

    long messages() {
        return messages;
    }

    private record Sent(Channel channel, Envelope envelope) {}

    private final class Endpoint implements Transport {
        private final UUID token;
        private final Map<Integer, EnvelopeListener> listeners = new HashMap<>();
        private final Map<NodeId, List<Sent>> waiting = new HashMap<>();

        Endpoint(UUID token) {
            this.token = token;
        }

        @Override
        public boolean send(Channel channel, Envelope envelope) {
            messages++;
            if (roundTripNanos > 0) {
                Endpoint peer = Objects.requireNonNull(endpoints.get(envelope.to()));
                threads.schedule(roundTripNanos / 2, () -> peer.receive(new Sent(channel, envelope), token));
                return true;
            }
            List<Sent> batch = waiting.computeIfAbsent(envelope.to(), peer -> new ArrayList<>());
            batch.add(new Sent(channel, envelope));
            if (batch.size() == 1) {
                threads.execute(() -> deliver(envelope.to()));
            }
            return true;
        }

        private void deliver(NodeId to) {
            List<Sent> batch = Objects.requireNonNull(waiting.remove(to));
            Endpoint peer = Objects.requireNonNull(endpoints.get(to));
            Burst.run(() -> batch.forEach(sent -> peer.receive(sent, token)));
        }

        private void receive(Sent sent, UUID presented) {
            EnvelopeListener listener = listeners.get(sent.envelope.group());
            if (listener != null) {
                listener.onEnvelope(sent.channel, sent.envelope, presented);
            }
        }

        @Override
        public List<PeerLink> links() {
            return endpoints.entrySet().stream()
                    .filter(entry -> !entry.getValue().equals(this))
                    .map(entry -> new PeerLink(
                            entry.getKey(),
                            "",
                            true,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            1,
                            roundTripNanos,
                            Optional.empty(),
                            -1))
                    .toList();
        }

        @Override
        public void listen(int group, EnvelopeListener listener) {
            listeners.put(group, listener);
        }

        @Override
        public void unlisten(int group) {
            listeners.remove(group);
        }

        @Override
        public void start() {}

        @Override
        public String address() {
            return "counted";
        }

        @Override
        public Duration reconnectMax() {
            return Duration.ZERO;
        }

        @Override
        public int payloadBytesMax() {
            return TransportLimits.DEFAULT.payloadBytesMax();
        }

        @Override
        public void updatePeers(List<Member> members) {}

        @Override
        public void close() {}
    }
}
