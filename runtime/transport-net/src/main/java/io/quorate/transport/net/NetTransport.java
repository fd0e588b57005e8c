package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.TlsStatus;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.internal.TransferBudget;
import io.quorate.support.OpenParts;
import io.quorate.support.net.HostLookups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transport between processes. This class holds everything that does not depend on the wire protocol; a
 * {@link Network} supplies the rest.
 *
 * <p>It opens two connections to each peer, one for messages and one for bulk, and sends over these only. Envelopes
 * from peers arrive over the connections that the peers open.
 */
public final class NetTransport implements Transport {

    private static final Logger LOG = LoggerFactory.getLogger(NetTransport.class);
    private static final int PAYLOAD_BYTES_MAX = 1 << 30;
    private static final long CLOSE_NANOS = TimeUnit.MILLISECONDS.toNanos(4_500);

    /** How long connections and listeners get to finish when the transport closes. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final TransportContext context;
    private final LocalNode local;
    private final Network network;
    private final TransferBudget transfers;
    private final Optional<TlsReload> tls;
    private final HostPort address;
    private final HostLookups lookups;
    private final Listeners listeners = new Listeners();
    private final Map<NodeId, Link> links = new ConcurrentSkipListMap<>();

    /** The addresses that the peers had when this transport was created. */
    private final Map<NodeId, String> configured = new HashMap<>();

    private final Inbound inbound;

    /** Held while the transport starts, which blocks. The loop needs this object's monitor. */
    private final Object startLock = new Object();

    /** Null before the start, and after the close. */
    private volatile Network.@Nullable Running running;

    /** Whether {@link #start} or {@link #close} has been called, even if that call failed. */
    private boolean used;

    private boolean closed;

    /**
     * Creates a transport that is not started yet.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the address is invalid, or payloads may be
     *     larger than 1 GiB
     */
    public NetTransport(TransportContext context, NetSettings settings, Network network) {
        this(context, settings, network, Optional.empty());
    }

    /**
     * Creates a transport whose network may use TLS. The transport reports the status of the TLS files that {@code tls}
     * loads.
     */
    public NetTransport(TransportContext context, NetSettings settings, Network network, Optional<TlsReload> tls) {
        if (context.limits().payloadBytesMax() > PAYLOAD_BYTES_MAX) {
            throw new ConsensusError.Invalid("payloads of up to "
                            + PAYLOAD_BYTES_MAX
                            + " bytes can be carried, not "
                            + context.limits().payloadBytesMax())
                    .asException();
        }
        this.context = context;
        this.local = new LocalNode(context.handshake(), settings, context.limits(), network.carriesLargePayloads());
        this.transfers = TransferBudget.of(
                NetSettings.transferRate(context.settings()), context.limits().queueBytesMax());
        this.network = network;
        this.tls = tls;
        this.lookups = new HostLookups(context.names()::lookUp);
        this.inbound = new Inbound(local, listeners, links::get);
        this.address = HostPort.parse(context.listenAddress());
        context.peers().forEach(peer -> configured.put(peer.id(), peer.address()));
        updatePeers(context.peers());
    }

    private NodeId self() {
        return context.handshake().node();
    }

    @Override
    public void listen(int group, EnvelopeListener listener) {
        listeners.listen(group, listener);
    }

    @Override
    public TlsStatus tls() {
        return tls.map(TlsReload::status).orElse(TlsStatus.NONE);
    }

    @Override
    public void unlisten(int group) {
        listeners.unlisten(group);
    }

    @Override
    public void start() {
        synchronized (startLock) {
            if (used) {
                throw new IllegalStateException("started or closed before");
            }
            used = true;
            Network.Running started = network.start(address, inbound);
            synchronized (this) {
                running = started;
                links.values().forEach(link -> link.open(started, local));
            }
        }
        LOG.info("node {} listens for peers at {}", self(), address());
    }

    @Override
    public String address() {
        Network.Running now = running;
        return now == null ? context.listenAddress() : now.address().toString();
    }

    /**
     * {@inheritDoc}
     *
     * <p>Envelopes for a peer are dropped at once if there is neither a connection to it nor an attempt in progress.
     *
     * @throws IllegalArgumentException also if the envelope names another cluster
     */
    @Override
    public boolean send(Channel channel, Envelope envelope) {
        int size = envelope.payload().size();
        if (size > carriedBytesMax()) {
            throw new ConsensusError.TooLarge("payload", size, carriedBytesMax()).asException();
        }
        if (!envelope.from().equals(self())
                || !envelope.cluster().equals(context.handshake().cluster())) {
            throw new IllegalArgumentException("an envelope from node "
                    + envelope.from()
                    + " of cluster '"
                    + envelope.cluster()
                    + "' at node "
                    + self()
                    + " of cluster '"
                    + context.handshake().cluster()
                    + "'");
        }
        Link link = running == null ? null : links.get(envelope.to());
        return link != null && link.offer(channel, envelope);
    }

    @Override
    public int payloadBytesMax() {
        return context.limits().payloadBytesMax();
    }

    @Override
    public TransferBudget transfers() {
        return transfers;
    }

    @Override
    public Optional<String> refusedStranger() {
        return inbound.strangerRefusedWithin(reconnectMax().multipliedBy(2));
    }

    @Override
    public Duration reconnectMax() {
        return Duration.ofNanos(local.settings().reconnectMaxNanos());
    }

    @Override
    public int carriedBytesMax() {
        return local.carriedBytesMax();
    }

    @Override
    public synchronized void updatePeers(List<Member> members) {
        if (closed) {
            return;
        }
        Map<NodeId, String> wanted = new HashMap<>();
        for (Member member : members) {
            if (!member.id().equals(self())) {
                wanted.put(member.id(), member.address());
            }
        }
        for (NodeId id : List.copyOf(links.keySet())) {
            if (!wanted.containsKey(id)) {
                forget(id);
            }
        }
        wanted.forEach(this::connect);
    }

    private void forget(NodeId id) {
        Link link = links.remove(id);
        if (link != null) {
            link.close();
        }
        inbound.disconnect(id);
    }

    private void connect(NodeId id, String where) {
        Link known = links.get(id);
        if (known == null) {
            Dialer dialer = new Dialer(id, lookups, local.settings().connectTimeoutNanos());
            Link link = new Link(id, where, configured.get(id), dialer);
            link.onUnreachable(() -> inbound.reportIfDown(id));
            links.put(id, link);
            Network.Running now = running;
            if (now != null) {
                link.open(now, local);
            }
        } else if (!known.listed().equals(where)) {
            known.moveTo(where);
        }
    }

    @Override
    public List<PeerLink> links() {
        List<PeerLink> result = new ArrayList<>();
        links.values().forEach(link -> result.add(link.toPeerLink()));
        return result;
    }

    @Override
    public void close() {
        Network.Running stopping;
        synchronized (startLock) {
            used = true;
            synchronized (this) {
                closed = true;
                stopping = running;
                running = null;
            }
        }
        if (stopping == null) {
            return;
        }
        long now = System.nanoTime();
        long graceDeadline = now + GRACE_NANOS;
        OpenParts.closeAll(
                () -> Link.close(links.values(), graceDeadline),
                () -> stopping.stop(graceDeadline),
                () -> listeners.close(graceDeadline),
                () -> stopping.close(now + CLOSE_NANOS),
                lookups);
        LOG.info("node {} has stopped listening for peers", self());
    }
}
