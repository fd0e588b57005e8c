package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.PeerLink;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of an {@link Outbound} that is the same for blocking threads and event loops: the send queue, the back-off
 * between connection attempts, and the reports to the {@link Link} and the log.
 *
 * <p>Any thread may use the queue. Only the thread that connects may call the other methods.
 */
public final class OutboundState {

    private static final Logger LOG = LoggerFactory.getLogger(OutboundState.class);

    private final Link link;
    private final Channel channel;
    private final LocalNode local;
    private final SendQueue queue;
    private final Backoff backoff;

    private boolean isConnected;
    private long connectedNanos;

    /** When the current attempt sent its padding; empty before, and once that has arrived. */
    private OptionalLong paddedNanos = OptionalLong.empty();

    /** From when on the loss of a connection is followed by an attempt without delay. */
    private long promptRetryNanos = System.nanoTime();

    private String loggedReason = "";

    /**
     * Starts disconnected, with a closed queue.
     *
     * @param encodedBytes an upper bound for the size of an envelope in a batch
     */
    public OutboundState(Link link, Channel channel, LocalNode local, ToIntFunction<Envelope> encodedBytes) {
        this.link = link;
        this.channel = channel;
        this.local = local;
        this.queue = new SendQueue(local.limits(), encodedBytes);
        NetSettings settings = local.settings();
        this.backoff = new Backoff(settings.reconnectMinNanos(), settings.reconnectMaxNanos(), new SplittableRandom());
    }

    /**
     * The queue of envelopes that wait to be sent. A closed queue refuses envelopes, so open the queue before each
     * connection attempt.
     */
    public SendQueue queue() {
        return queue;
    }

    /**
     * Returns the batch to send right after the handshake, with a ping behind it. It fills a packet, so the echo shows
     * that the link carries large ones. Wait for the echo for {@link LocalNode#paddingTimeoutNanos}, and only then call
     * {@link #onConnected}.
     */
    public List<Envelope> padding() {
        paddedNanos = OptionalLong.of(System.nanoTime());
        return List.of(Padding.envelope(local, link.peer(), Padding.FULL_BYTES));
    }

    /** Records that the handshake has succeeded. */
    public void onConnected() {
        paddedNanos = OptionalLong.empty();
        isConnected = true;
        connectedNanos = System.nanoTime();
        loggedReason = "";
        link.connected(channel);
        LOG.info(
                "node {} is connected to node {} at {} for {}",
                local.handshake().node(),
                link.peer(),
                link.address(),
                channel);
    }

    /**
     * Records that an attempt has failed or the connection was lost, and drops the queue. A reason that repeats is
     * logged only at debug level.
     *
     * @return how long to wait before the next attempt, in nanoseconds
     */
    public long onFailed(String why) {
        boolean isPaddingLost = isPaddingLost();
        if (isPaddingLost || (isConnected && link.isInDoubt())) {
            link.doubt(channel);
        }
        if (isPaddingLost) {
            return fail("node "
                    + link.peer()
                    + " answers small packets, but large ones do not reach it; "
                    + PeerLink.WRONG_MTU);
        }
        // Certificates may fill a packet, so that TLS stalls before any padding is sent.
        boolean isTlsStalled =
                link.isInDoubt() && local.settings().tls().isPresent() && why.contains("no handshake within");
        return fail(isTlsStalled ? why + ", after large packets were late; " + PeerLink.WRONG_MTU : why);
    }

    /** Either side may be the first to give up, each for a reason of its own. */
    private boolean isPaddingLost() {
        return paddedNanos.isPresent()
                && System.nanoTime() - paddedNanos.getAsLong()
                        > local.settings().keepaliveTimeoutNanos() / 2;
    }

    private long fail(String why) {
        boolean wasConnected = isConnected;
        long waitNanos = wasConnected ? waitAfterLoss() : backoff.next();
        BiConsumer<String, Object[]> log = why.equals(loggedReason) ? LOG::debug : LOG::info;
        log.accept("node {} has no connection to node {} at {} for {}, retries in {} ms: {}", new Object[] {
            local.handshake().node(),
            link.peer(),
            link.address(),
            channel,
            TimeUnit.NANOSECONDS.toMillis(waitNanos),
            why
        });
        loggedReason = why;
        disconnect(why);
        if (!wasConnected) {
            link.attemptFailed(channel);
        }
        return waitNanos;
    }

    /**
     * The first attempt comes at once, since its failure shows that the peer is down. A peer that accepts connections
     * and drops them still gets the back-off.
     */
    private long waitAfterLoss() {
        long now = System.nanoTime();
        long longest = local.settings().reconnectMaxNanos();
        if (now - connectedNanos > longest) {
            backoff.reset();
        }
        if (now - promptRetryNanos < 0) {
            return backoff.next();
        }
        promptRetryNanos = now + longest;
        return 0;
    }

    /** Records that this side has closed the connection, drops the queue and resets the back-off. */
    public void onClosed(String why) {
        backoff.reset();
        disconnect(why);
    }

    private void disconnect(String why) {
        paddedNanos = OptionalLong.empty();
        isConnected = false;
        link.dropped(queue.close());
        link.disconnected(channel, why);
    }
}
