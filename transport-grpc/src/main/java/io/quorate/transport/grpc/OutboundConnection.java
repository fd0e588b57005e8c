package io.quorate.transport.grpc;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.api.CertificateIdentity;
import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.HostPort;
import io.quorate.transport.grpc.v1.Beat;
import io.quorate.transport.net.Greeting;
import io.quorate.transport.net.Link;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one peer for one channel, with a single streaming call on it. It is never reused: after a failure,
 * {@link StreamOutbound} creates another one, which dials again and uses the current TLS files.
 *
 * <p>Confined to one event loop, on which gRPC also runs its callbacks.
 */
final class OutboundConnection extends ClientCall.Listener<Beat> {

    /** The call stops being ready for more batches once gRPC has buffered this many bytes. */
    private static final int READY_BYTES = 256 << 10;

    /** A batch of this size fits into a packet of any link. */
    private static final int SMALL_BYTES_MAX = 1_024;

    /**
     * The number of keep-alive intervals between two pings, while the round trip is steady. With a ping in every
     * interval, pings would make up a quarter of an idle node's messages.
     */
    private static final int INTERVALS_PER_PING = 4;

    /** The reason that a Thrift peer puts into a GOAWAY frame, which gRPC quotes in its status. */
    private static final Pattern WRONG_TRANSPORT = Pattern.compile("wrong transport: .*");

    private final StreamOutbound owner;
    private final Link link;
    private final Channel channel;
    private final GrpcContext context;
    private final EventLoop loop;
    private @Nullable CompletableFuture<ManagedChannel> dialing;
    private @Nullable ManagedChannel grpc;
    private @Nullable ClientCall<BatchStream, Beat> call;
    private @Nullable ScheduledFuture<?> handshake;
    private @Nullable AlignedTimer keepaliveTimer;
    private boolean established;
    private boolean isClosed;

    /** The send time of the unanswered ping, which also identifies it; 0 if there is none. */
    private long ping;

    /** The number of keep-alive intervals since the peer's last keep-alive. */
    private int silentIntervals;

    private int silentIntervalsMax;
    private long intervals;

    /** Whether a batch since the last ping may have filled a packet. The next ping then comes early. */
    private boolean hasSentLarge;

    OutboundConnection(StreamOutbound owner, Link link, Channel channel, GrpcContext context, EventLoop loop) {
        this.owner = owner;
        this.link = link;
        this.channel = channel;
        this.context = context;
        this.loop = loop;
    }

    void open() {
        long deadline = System.nanoTime() + context.settings().connectTimeoutNanos();
        try {
            HostPort target = HostPort.parse(link.address());
            PeerChannels channels = new PeerChannels(target, context, loop);
            dialing = link.dial(channel, target, loop, channels::connect, ManagedChannel::shutdownNow);
        } catch (ConsensusException | URISyntaxException e) {
            dialing = CompletableFuture.failedFuture(e);
        }
        dialing.whenCompleteAsync(
                (dialed, failure) -> {
                    if (failure != null) {
                        owner.onLost(this, describe(failure));
                    } else if (isClosed) {
                        dialed.shutdownNow();
                    } else {
                        greet(dialed, deadline);
                    }
                },
                loop);
    }

    private void greet(ManagedChannel dialed, long deadlineNanos) {
        grpc = dialed;
        long millis = TimeUnit.NANOSECONDS.toMillis(context.settings().connectTimeoutNanos());
        handshake = loop.schedule(
                () -> owner.onLost(this, "no handshake within " + millis + " ms"),
                deadlineNanos - System.nanoTime(),
                TimeUnit.NANOSECONDS);
        ClientCall<BatchStream, Beat> started = dialed.newCall(Wire.sending(channel), callOptions());
        call = started;
        Greeting greeting = context.node().greeting(Optional.of(link.peer()));
        started.start(this, GreetingCodec.toMetadata(greeting));
        started.setMessageCompression(true);
        started.request(2);
    }

    private CallOptions callOptions() {
        CallOptions options = CallOptions.DEFAULT
                .withExecutor(loop)
                .withOnReadyThreshold(READY_BYTES)
                .withStreamTracerFactory(new Measuring());
        return context.settings().compresses()
                ? options.withCompression(context.settings().compression())
                : options;
    }

    /** Counts the bytes of the call, before and after compression. */
    private final class Measuring extends ClientStreamTracer.Factory {
        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void outboundMessageSent(int message, long wireBytes, long uncompressedBytes) {
                    link.wrote(uncompressedBytes, wireBytes);
                }
            };
        }
    }

    boolean isReady() {
        return established && call != null && call.isReady();
    }

    void send(List<Envelope> batch) {
        if (call != null) {
            BatchStream stream = new BatchStream(batch);
            hasSentLarge |= stream.available() > SMALL_BYTES_MAX;
            call.sendMessage(stream);
        }
    }

    /** Cancels the call, and closes the connection. */
    void close(String why) {
        isClosed = true;
        if (dialing != null) {
            dialing.cancel(false);
        }
        if (handshake != null) {
            handshake.cancel(false);
        }
        if (keepaliveTimer != null) {
            keepaliveTimer.stop();
        }
        if (call != null) {
            call.cancel(why, null);
        }
        if (grpc != null) {
            grpc.shutdownNow();
        }
    }

    /** Waits until the deadline for the connection to terminate. Any thread may call this after {@link #close}. */
    void awaitClosed(long deadlineNanos) throws InterruptedException {
        if (grpc != null) {
            grpc.awaitTermination(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        }
    }

    // ---- called by gRPC, on the event loop ----

    @Override
    public void onHeaders(Metadata headers) {
        Optional<Greeting> theirs = GreetingCodec.of(headers);
        if (theirs.isEmpty()) {
            owner.onLost(this, "node " + link.peer() + " answers without a handshake");
            return;
        }
        Optional<String> refusal = refusal(theirs.get());
        if (refusal.isPresent()) {
            owner.onLost(this, refusal.get());
            return;
        }
        startKeepaliveTimer(theirs.get().keepaliveMillis());
        sendPadding();
    }

    /** The connection is established once the ping behind the padding is echoed. */
    private void sendPadding() {
        if (call != null && owner.isCurrent(this)) {
            ping = System.nanoTime() | 1;
            call.sendMessage(new BatchStream(owner.padding(), ping));
            handshake = loop.schedule(
                    () -> owner.onLost(this, "no answer after the handshake"),
                    context.node().paddingTimeoutNanos(),
                    TimeUnit.NANOSECONDS);
        }
    }

    private void establish() {
        if (handshake != null) {
            handshake.cancel(false);
        }
        established = true;
        sendPing();
        owner.onConnected(this);
    }

    private Optional<String> refusal(Greeting theirs) {
        Optional<CertificateIdentity> proven = call == null ? Optional.empty() : context.peer(call.getAttributes());
        return Greeting.refuseCalled(
                        context.node().handshakeFor(theirs), theirs, link.peer(), context.tls() != null, proven)
                .map(ConsensusError::message);
    }

    /**
     * Starts to count intervals without a keep-alive. Counting intervals rather than elapsed time keeps a pause of this
     * node from looking like silence of the peer.
     */
    private void startKeepaliveTimer(int theirMillis) {
        if (handshake != null) {
            handshake.cancel(false);
        }
        long interval = Math.max(context.node().keepaliveMillis(), theirMillis);
        long timeout = TimeUnit.NANOSECONDS.toMillis(context.settings().keepaliveTimeoutNanos());
        silentIntervalsMax = (int) Math.max(2, timeout / interval);
        keepaliveTimer = AlignedTimer.start(loop, TimeUnit.MILLISECONDS.toNanos(interval), this::onInterval);
    }

    private void onInterval() {
        silentIntervals++;
        if (silentIntervals > silentIntervalsMax) {
            owner.onLost(this, "node " + link.peer() + " is silent although the connection is open");
        } else if (established && channel == Channel.MESSAGES) {
            onPingInterval();
        }
    }

    private void onPingInterval() {
        if (ping != 0 || !isReady()) {
            link.pingIsLate();
        } else if (++intervals % INTERVALS_PER_PING == 0 || hasSentLarge || !link.isRoundTripSteady()) {
            hasSentLarge = false;
            sendPing();
        }
    }

    /** Sends a ping to measure the round trip, unless one is in flight or the call is not ready. */
    private void sendPing() {
        if (channel == Channel.MESSAGES && ping == 0 && call != null && isReady()) {
            ping = System.nanoTime() | 1;
            call.sendMessage(BatchStream.ping(ping));
        }
    }

    @Override
    public void onMessage(Beat beat) {
        silentIntervals = 0;
        if (ping != 0 && beat.getAsked() == ping) {
            ping = 0;
            if (established) {
                link.answered(System.nanoTime() - beat.getAsked());
            } else {
                establish();
            }
        }
        if (call != null) {
            call.request(1);
        }
    }

    @Override
    public void onReady() {
        owner.onReady(this);
    }

    @Override
    public void onClose(Status status, @Nullable Metadata trailers) {
        String why = GreetingCodec.of(trailers).flatMap(this::refusal).orElseGet(() -> describe(status));
        owner.onLost(this, why);
    }

    private String describe(Throwable failure) {
        if (failure instanceof ConsensusException invalid) {
            return invalid.error().message();
        }
        return failure instanceof StatusException failed
                ? describe(failed.getStatus())
                : "cannot reach " + link.address() + ": " + failure.getMessage();
    }

    private String describe(Status status) {
        Matcher mismatch = WRONG_TRANSPORT.matcher(String.valueOf(status.getDescription()));
        if (mismatch.find()) {
            return "cannot reach " + link.address() + ": " + Greeting.printable(mismatch.group());
        }
        Throwable cause = status.getCause();
        if (cause == null) {
            return "node "
                    + link.peer()
                    + " ended the call: "
                    + status.getCode()
                    + (status.getDescription() == null ? "" : ": " + Greeting.printable(status.getDescription()));
        }
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        // Strips the prefix that Netty's native sockets add: "finishConnect(..) failed with ...: ".
        String text = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return "cannot reach " + link.address() + ": " + text.replaceFirst("^\\w+\\(\\.\\.\\)[^:]*: ", "");
    }
}
