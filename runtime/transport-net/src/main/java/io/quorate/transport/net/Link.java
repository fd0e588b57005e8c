package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The address, the connections and the counters of one peer.
 *
 * <p>The membership and this node's config may have different addresses for the peer, if only one of them was updated.
 * While there is no connection, the two are tried in turn; the handshake verifies that the right node responds.
 */
public final class Link {

    private static final Logger LOG = LoggerFactory.getLogger(Link.class);

    private final NodeId peer;
    private final Dialer dialer;
    private final LongAdder sent = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();
    private final LongAdder batches = new LongAdder();
    private final LongAdder encodedBytes = new LongAdder();
    private final LongAdder wireBytes = new LongAdder();
    private final LongAdder received = new LongAdder();
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder dropped = new LongAdder();
    private final LongAdder connects = new LongAdder();
    private final RoundTrips roundTrips = new RoundTrips();
    private volatile Optional<Padding> padding = Optional.empty();
    private volatile Runnable onUnreachable = () -> {};
    private final @Nullable String configured;
    private volatile String listed;
    private volatile String address;
    private volatile boolean connected;
    private volatile boolean isInDoubt;
    private volatile long lostNanos;
    private volatile @Nullable String problem;

    /** The last error at the peer's other address, if the peer has two addresses that are tried in turn. */
    private volatile @Nullable String problemElsewhere;

    /** Whether the peer's address in the membership has changed since the last connection attempt. */
    private boolean moved;

    /** Whether there was a connection since the last reported outage. */
    private boolean wasUp;

    /** Whether an attempt has failed since the last connection. */
    private boolean isUnreachable;

    private volatile @Nullable Outbound messages;
    private volatile @Nullable Outbound bulk;

    /**
     * @param listed the peer's address in the membership
     * @param configured the peer's address in this node's config; null if it has none
     */
    Link(NodeId peer, String listed, @Nullable String configured, Dialer dialer) {
        this.peer = peer;
        this.dialer = dialer;
        this.listed = listed;
        this.configured = configured;
        this.address = listed;
    }

    /** The peer's ID. */
    public NodeId peer() {
        return peer;
    }

    /** The address of the current connection or connection attempt. */
    public String address() {
        return address;
    }

    /** The peer's address in the membership. */
    String listed() {
        return listed;
    }

    /**
     * Opens a connection to the peer within {@code connect_timeout}, and never blocks. It looks up the host apart, and
     * begins staggered attempts at the peer's IP addresses, of which the first to succeed wins. Cancelling the future
     * ends all attempts.
     *
     * <p>Send the greeting only on the connection that is returned, and check the peer's certificate against
     * {@code target}. The link may also use the functions later, to find out whether the peer is still there.
     *
     * @param target the {@link #address} of this attempt
     * @param loop a single thread
     * @param connect begins an attempt at one IP address, on the loop, and must not block; it must end the attempt if
     *     its future is cancelled
     * @param close closes a connection that is not needed, on any thread
     */
    public <T> CompletableFuture<T> dial(
            Channel channel,
            HostPort target,
            ScheduledExecutorService loop,
            Function<InetSocketAddress, CompletableFuture<T>> connect,
            Consumer<T> close) {
        return dialer.dial(channel, target, loop, connect, close);
    }

    /** Records that a process of the peer has passed the handshake on an incoming connection. */
    void called(InboundSession session, UUID process, InetAddress from) {
        dialer.called(session, process, from, () -> outbounds().forEach(Outbound::reconnect));
    }

    /** Records that an incoming connection has ended. */
    void hungUp(InboundSession session) {
        dialer.hungUp(session);
    }

    /** Sets what runs after each failed attempt to connect. */
    void onUnreachable(Runnable callback) {
        onUnreachable = callback;
    }

    /** Starts to connect on both channels. */
    void open(Network.Running network, LocalNode local) {
        padding = Optional.of(new Padding(local, peer));
        Outbound forMessages = network.outbound(this, Channel.MESSAGES);
        Outbound forBulk = network.outbound(this, Channel.BULK);
        messages = forMessages;
        bulk = forBulk;
        forMessages.open();
        forBulk.open();
    }

    /**
     * Changes the peer's address in the membership, and reconnects unless the link is already connected to that
     * address.
     */
    void moveTo(String newAddress) {
        synchronized (this) {
            listed = newAddress;
            problemElsewhere = null;
            if (connected && address.equals(newAddress)) {
                return;
            }
            address = newAddress;
            moved = true;
        }
        outbounds().forEach(Outbound::reconnect);
    }

    /** Cuts any back-off short, because the peer is known to be up. */
    void nudge() {
        outbounds().forEach(Outbound::nudge);
    }

    /** Closes the links permanently, and waits for them until the deadline. */
    static void close(Collection<Link> links, long deadlineNanos) {
        links.forEach(Link::close);
        for (Link link : links) {
            link.outbounds().forEach(outbound -> outbound.awaitClosed(deadlineNanos));
        }
    }

    /** Closes the link permanently. */
    void close() {
        outbounds().forEach(Outbound::close);
        dialer.close();
    }

    private List<Outbound> outbounds() {
        Outbound forMessages = messages;
        Outbound forBulk = bulk;
        return forMessages == null || forBulk == null ? List.of() : List.of(forMessages, forBulk);
    }

    /** Queues an envelope, or counts it as dropped if the queue refuses it. */
    boolean offer(Channel channel, Envelope envelope) {
        Outbound outbound = channel == Channel.BULK ? bulk : messages;
        boolean taken = outbound != null && outbound.offer(envelope);
        if (!taken) {
            dropped.increment();
        }
        return taken;
    }

    /**
     * Records that a ping on the channel for messages is late, although the peer's keep-alives arrive. Either the link
     * is busy, or it loses large packets. In that case the bulk connection must stop too, or its small messages would
     * keep a leader that cannot replicate.
     */
    public void pingIsLate() {
        isInDoubt = true;
        pad(Channel.BULK, Padding.SMALL_BYTES);
    }

    /** Whether a ping was late, or padding was lost, and no ping has been answered since. */
    boolean isInDoubt() {
        return isInDoubt;
    }

    /** Called when a connection may have failed for its large packets. Tests the other one. */
    void doubt(Channel failed) {
        isInDoubt = true;
        pad(failed == Channel.BULK ? Channel.MESSAGES : Channel.BULK, Padding.FULL_BYTES);
    }

    /** Sends {@link Padding} on a channel, which stalls its connection if large packets are lost. */
    void pad(Channel channel, int bytes) {
        Outbound outbound = channel == Channel.BULK ? bulk : messages;
        if (outbound != null) {
            padding.flatMap(each -> each.takeIfDue(channel, bytes)).ifPresent(outbound::offer);
        }
    }

    /** Records that a handshake with the peer has succeeded. */
    public void connected(Channel channel) {
        padding.ifPresent(each -> each.onConnected(channel));
        dialer.established(channel);
        if (channel == Channel.MESSAGES) {
            synchronized (this) {
                wasUp = true;
                isUnreachable = false;
            }
            roundTrips.restart();
            connects.increment();
            connected = true;
            problem = null;
            problemElsewhere = null;
            if (!address.equals(listed)) {
                LOG.warn(
                        "node {} is at {}, as this node's config says, but the members list it at"
                                + " {}: change its address there, too",
                        peer,
                        address,
                        listed);
            }
        }
    }

    /**
     * Records that a connection attempt has failed, or that the connection was lost.
     *
     * @param why the reason, as free text for operators
     */
    public synchronized void disconnected(Channel channel, String why) {
        padding.ifPresent(each -> each.onDisconnected(channel));
        if (channel != Channel.MESSAGES) {
            return;
        }
        boolean failed = !connected && !moved;
        if (connected) {
            lostNanos = System.nanoTime();
        }
        connected = false;
        moved = false;
        if (failed && configured != null && !configured.equals(listed)) {
            problem = problemElsewhere;
            problemElsewhere = why;
            address = address.equals(listed) ? configured : listed;
        } else {
            problem = why;
        }
    }

    /** Records that an attempt to connect has failed. */
    void attemptFailed(Channel channel) {
        if (channel == Channel.MESSAGES) {
            synchronized (this) {
                isUnreachable = true;
            }
            onUnreachable.run();
        }
    }

    /** Whether a connection was lost, and an attempt to open the next has failed. True once for each outage. */
    synchronized boolean takeOutage() {
        boolean isNew = wasUp && isUnreachable;
        wasUp &= !isNew;
        return isNew;
    }

    /** Records that this node has refused a connection from the peer. */
    void refusedCaller(String why) {
        if (!connected) {
            problem = why;
        }
    }

    /** Counts a batch that was passed to the network. */
    public void sent(List<Envelope> batch) {
        int envelopes = 0;
        long bytes = 0;
        for (Envelope envelope : batch) {
            if (!Padding.is(envelope)) {
                envelopes++;
                bytes += envelope.payload().size();
            }
        }
        sent.add(envelopes);
        sentBytes.add(bytes);
        batches.increment();
    }

    /**
     * Counts the bytes of batches that were written.
     *
     * @param encoded their size before compression
     * @param wire their size after compression
     */
    public void wrote(long encoded, long wire) {
        encodedBytes.add(encoded);
        wireBytes.add(wire);
    }

    /** Records the round-trip time of a ping on the channel for messages. */
    public void answered(long nanos) {
        isInDoubt = false;
        roundTrips.add(nanos);
    }

    /** Whether the last pings agree, so that the next may wait longer than a keep-alive interval. */
    public boolean isRoundTripSteady() {
        return roundTrips.isSteady();
    }

    void received(int envelopes, long payloadBytes) {
        received.add(envelopes);
        receivedBytes.add(payloadBytes);
    }

    /** Counts envelopes to or from the peer that were dropped. */
    public void dropped(long envelopes) {
        dropped.add(envelopes);
    }

    PeerLink toPeerLink() {
        int queued = 0;
        for (Outbound outbound : outbounds()) {
            queued += outbound.queued();
        }
        boolean isConnected = connected;
        return new PeerLink(
                peer,
                isConnected ? address : listed,
                isConnected,
                sent.sum(),
                sentBytes.sum(),
                batches.sum(),
                encodedBytes.sum(),
                wireBytes.sum(),
                received.sum(),
                receivedBytes.sum(),
                dropped.sum(),
                queued,
                connects.sum(),
                roundTrips.nanos(),
                isConnected ? Optional.empty() : problem(),
                isConnected || connects.sum() == 0 ? -1 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lostNanos));
    }

    private Optional<String> problem() {
        List<String> problems = new ArrayList<>();
        for (String one : new String[] {problem, problemElsewhere}) {
            if (one != null) {
                problems.add(one);
            }
        }
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
    }
}
