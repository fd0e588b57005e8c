package io.quorate.testkit.engine;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Setting;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportProvider;
import io.quorate.api.internal.TransferBudget;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Wraps the transports of another provider, and drops the envelopes between partitioned nodes. */
final class PartitionedTransports implements TransportProvider {

    private final TransportProvider delegate;
    private final Set<Cut> cuts = ConcurrentHashMap.newKeySet();

    private record Cut(NodeId from, NodeId to) {}

    PartitionedTransports(TransportProvider delegate) {
        this.delegate = delegate;
    }

    /** Drops all envelopes between {@code node} and each of {@code others}, in both directions. */
    void isolate(NodeId node, List<NodeId> others) {
        for (NodeId other : others) {
            cuts.add(new Cut(node, other));
            cuts.add(new Cut(other, node));
        }
    }

    /** Undoes every cut. */
    void heal() {
        cuts.clear();
    }

    @Override
    public String name() {
        return delegate.name();
    }

    @Override
    public String description() {
        return delegate.description();
    }

    @Override
    public List<Setting> settings() {
        return delegate.settings();
    }

    @Override
    public boolean crossesProcesses() {
        return delegate.crossesProcesses();
    }

    @Override
    public Transport create(TransportContext context) {
        return new PartitionedTransport(delegate.create(context));
    }

    private final class PartitionedTransport implements Transport {

        private final Transport transport;

        PartitionedTransport(Transport transport) {
            this.transport = transport;
        }

        @Override
        public boolean send(Channel channel, Envelope envelope) {
            return !cuts.contains(new Cut(envelope.from(), envelope.to())) && transport.send(channel, envelope);
        }

        @Override
        public void listen(int group, EnvelopeListener listener) {
            transport.listen(group, listener);
        }

        @Override
        public void unlisten(int group) {
            transport.unlisten(group);
        }

        @Override
        public void start() {
            transport.start();
        }

        @Override
        public String address() {
            return transport.address();
        }

        @Override
        public int payloadBytesMax() {
            return transport.payloadBytesMax();
        }

        @Override
        public TransferBudget transfers() {
            return transport.transfers();
        }

        @Override
        public Duration reconnectMax() {
            return transport.reconnectMax();
        }

        @Override
        public int carriedBytesMax() {
            return transport.carriedBytesMax();
        }

        @Override
        public void updatePeers(List<Member> members) {
            transport.updatePeers(members);
        }

        @Override
        public List<PeerLink> links() {
            return transport.links();
        }

        @Override
        public void close() {
            transport.close();
        }
    }
}
