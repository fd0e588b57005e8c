package io.quorate.kv.grpc;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoop;
import io.quorate.admin.wire.TlsContent;
import io.quorate.client.channel.Channels;
import io.quorate.client.channel.SentTracer;
import io.quorate.kv.protocol.Callbacks;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;
import io.quorate.support.net.HostLookups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client's channel to one node. */
final class GrpcConnection implements KvConnection {

    private static final int MESSAGE_BYTES_MAX = 64 << 20;

    /**
     * The connect timeout. It is short because a node may redirect the client to a leader whose address the client
     * cannot reach.
     */
    private static final int CONNECT_MILLIS_MAX = 3_000;

    /** The timeout passes in steps, so that a pause of this process uses up only one of them. */
    private static final int CONNECT_STEP_MILLIS = 500;

    /**
     * The largest request that is sent over the shared stream. A larger request becomes a unary call, since it would
     * delay the calls behind it.
     */
    private static final int STREAMED_BYTES_MAX = 16 << 10;

    private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final EventLoop loop;
    private final Callbacks callbacks = new Callbacks();
    private final ManagedChannel channel;
    private final BooleanSupplier awaitsLookup;

    /** The channel, wrapped to attach the headers to each call. */
    private final Channel calls;

    /** The most recent stream that carries many calls; null if none was opened yet. */
    private volatile @Nullable CallStream stream;

    private final Supplier<String> cluster;

    /** The cluster that the stream names for all its calls. It is written after the stream. */
    private volatile String streamCluster = "";

    private boolean closed;
    private boolean holdsLoop = true;

    GrpcConnection(String endpoint, KvSecurity security) {
        this(endpoint, security, HostLookups.ofClients());
    }

    GrpcConnection(String endpoint, KvSecurity security, HostLookups lookups) {
        this(endpoint, security, lookups, EventLoops.acquire());
    }

    private GrpcConnection(String endpoint, KvSecurity security, HostLookups lookups, EventLoop loop) {
        this(
                connect(endpoint, security, lookups, loop),
                CallHeaders.of(security, endpoint),
                security.cluster(),
                loop,
                () -> lookups.isUnanswered(KvProtocol.endpoint(endpoint).host()));
    }

    /** @param headers the headers of each call */
    GrpcConnection(ManagedChannel channel, Metadata headers) {
        this(channel, headers, () -> "", EventLoops.acquire(), () -> false);
    }

    private GrpcConnection(
            ManagedChannel channel,
            Metadata headers,
            Supplier<String> cluster,
            EventLoop loop,
            BooleanSupplier awaitsLookup) {
        this.cluster = cluster;
        this.awaitsLookup = awaitsLookup;
        this.loop = loop;
        this.channel = channel;
        this.calls = ClientInterceptors.intercept(
                NamespaceMethods.forHeaders(channel, headers),
                Channels::newCall,
                CallHeaders.naming(cluster),
                MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** The event loop must not read files, so the resolver's thread reloads those of TLS. */
    private static NettyChannelBuilder withTls(String endpoint, KvTls tls, HostLookups lookups) {
        Supplier<TlsContent> reloading = tls.contents();
        AtomicReference<TlsContent> newest = new AtomicReference<>(reloading.get());
        ChannelCredentials credentials = NettySslContextChannelCredentials.create(
                ReloadingSslContext.forClient(tls.source().isPresent() ? tls : tls.from(newest::get)));
        return Channels.builder(endpoint, credentials, lookups, () -> newest.set(reloading.get()));
    }

    private static ManagedChannel connect(String endpoint, KvSecurity security, HostLookups lookups, EventLoop loop) {
        try {
            return security.tls()
                    .map(tls -> withTls(endpoint, tls, lookups))
                    .orElseGet(() -> Channels.builder(endpoint, InsecureChannelCredentials.create(), lookups, () -> {}))
                    .eventLoopGroup(loop)
                    .channelType(EventLoops.channelType())
                    .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                    .build();
        } catch (RuntimeException e) {
            EventLoops.release();
            throw e;
        }
    }

    /**
     * Sends the call over the shared stream if that stream is open. Makes a unary call while the stream is not open, or
     * if the node does not support it.
     */
    @Override
    public <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        boolean namesCluster = streamCluster.equals(cluster.get());
        CallStream shared = stream;
        if (shared == null || !shared.isOpen()) {
            openStream(shared);
        } else if (!namesCluster) {
            shared.retire();
        } else if (request.getSerializedSize() <= STREAMED_BYTES_MAX && shared.accepts(method)) {
            return shared.call(method, request, timeoutNanos);
        }
        return callUnary(method, request, timeoutNanos);
    }

    /** Whether small calls share a stream. */
    boolean isStreaming() {
        CallStream shared = stream;
        return shared != null && shared.isOpen();
    }

    private void openStream(@Nullable CallStream last) {
        if ((last == null || last.isReplaceable()) && channel.getState(false) == ConnectivityState.READY) {
            synchronized (this) {
                if (stream == last && !closed) {
                    String expected = cluster.get();
                    CallStream opened = CallStream.open(calls, loop, callbacks, this::callUnary);
                    stream = opened;
                    streamCluster = expected;
                    // Retire the stream when the channel loses its connection. After a GOAWAY, for
                    // example from a proxy, the channel reconnects, but open streams would stay on
                    // the old connection until it is cut.
                    channel.notifyWhenStateChanged(ConnectivityState.READY, opened::retire);
                }
            }
        }
    }

    /**
     * Sends a call as a unary call, after the shared {@link CallStream} has handed it back: the stream is ending
     * without executing it, or the reply is too large for the stream. The call may fail at once on the event loop, so
     * its future is completed on a callback thread.
     */
    private <Q extends Message, A extends Message> void callUnary(StreamedCall<Q, A> call) {
        if (call.isCancelled()) {
            return;
        }
        CompletableFuture<A> unary = callUnary(call.method, call.request, call.deadlineNanos() - System.nanoTime());
        call.future().whenComplete((reply, failure) -> unary.cancel(false));
        unary.whenComplete((reply, failure) -> {
            if (failure == null) {
                call.setReply(reply);
            } else {
                call.setFailure(KvFailure.of(failure));
            }
            callbacks.add(call);
            callbacks.wake();
        });
    }

    private <Q extends Message, A extends Message> CompletableFuture<A> callUnary(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        SentTracer tracer = new SentTracer();
        CallOptions options = CallOptions.DEFAULT
                .withDeadlineAfter(timeoutNanos, TimeUnit.NANOSECONDS)
                .withStreamTracerFactory(tracer);
        CompletableFuture<A> result = new CompletableFuture<>();
        StreamObserver<A> observer = new StreamObserver<>() {
            private @Nullable A reply;

            @Override
            public void onNext(A message) {
                reply = message;
            }

            @Override
            public void onError(Throwable failure) {
                result.completeExceptionally(GrpcErrors.failure(failure, tracer.isSent()));
            }

            @Override
            public void onCompleted() {
                result.complete(reply);
            }
        };
        ClientCall<Q, A> call = calls.newCall(GrpcMethods.of(method), options);
        try {
            ClientCalls.asyncUnaryCall(call, request, observer);
        } catch (RuntimeException e) {
            observer.onError(notStarted(e));
        }
        if (!result.isDone() && !isConnected()) {
            result.whenComplete((reply, failure) -> {
                if (result.isCancelled()) {
                    call.cancel("the caller has given up", null);
                }
            });
            cancelUnlessSent(call, () -> result.isDone() || tracer.isSent(), CONNECT_MILLIS_MAX);
        }
        return result;
    }

    private void cancelUnlessSent(ClientCall<?, ?> call, BooleanSupplier isSentOrDone, int millisLeft) {
        if (isSentOrDone.getAsBoolean()) {
            return;
        }
        if (millisLeft > 0) {
            CompletableFuture.delayedExecutor(CONNECT_STEP_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(() -> cancelUnlessSent(call, isSentOrDone, millisLeft - CONNECT_STEP_MILLIS));
        } else {
            String what = awaitsLookup.getAsBoolean() ? "no answer from the name server" : "no connection";
            call.cancel(what + " within " + CONNECT_MILLIS_MAX + " ms", null);
        }
    }

    /**
     * The status for a call that the channel refused to start. That happens if another thread makes the channel
     * reconnect, and so restarts name resolution, just as the call starts.
     */
    private static StatusException notStarted(RuntimeException failure) {
        return Status.UNAVAILABLE
                .withDescription("the call could not be made: " + failure.getMessage())
                .withCause(failure)
                .asException();
    }

    // The cast is safe: only a watch has such a request.
    @SuppressWarnings("unchecked")
    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
        if (!(request instanceof WatchRequest watch)) {
            return openPlain(method, request, replies, sink);
        }
        try {
            PacedWatch paced = new PacedWatch(
                    calls.newCall(BatchMethod.WATCH, CallOptions.DEFAULT),
                    (KvSink<WatchReply>) sink,
                    () -> openPlain(method, request, replies, sink));
            paced.start(watch, replies);
            return paced;
        } catch (RuntimeException e) {
            sink.fail(GrpcErrors.failure(notStarted(e), true));
            return KvStream.NOTHING;
        }
    }

    private <Q extends Message, A extends Message> KvStream openPlain(
            KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
        GrpcStream<Q, A> stream = new GrpcStream<>(replies, sink);
        try {
            ClientCalls.asyncServerStreamingCall(
                    calls.newCall(GrpcMethods.of(method), CallOptions.DEFAULT), request, stream);
        } catch (RuntimeException e) {
            stream.onError(notStarted(e));
        }
        return stream;
    }

    @Override
    public boolean isConnected() {
        return channel.getState(false) == ConnectivityState.READY;
    }

    @Override
    public void prepare() {
        channel.getState(true);
        // Load the message classes now, so that the first call need not.
        GrpcMethods.of(KvMethod.WRITE);
    }

    @Override
    public void reconnect() {
        Channels.reconnect(channel);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        synchronized (this) {
            if (!closed) {
                closed = true;
                loop.execute(() -> releaseLoopOnceTerminated(System.nanoTime()));
            }
        }
    }

    /**
     * Releases the event loop once the channel has terminated. Until then the channel still needs it, for example to
     * close its connection.
     */
    private void releaseLoopOnceTerminated(long closedNanos) {
        if (channel.isTerminated() || System.nanoTime() - closedNanos > CLOSE_TIMEOUT_NANOS) {
            releaseLoop();
        } else {
            loop.schedule(() -> releaseLoopOnceTerminated(closedNanos), 10, TimeUnit.MILLISECONDS);
        }
    }

    private synchronized void releaseLoop() {
        if (holdsLoop) {
            holdsLoop = false;
            EventLoops.release();
        }
    }

    /**
     * Waits for the channel to terminate. If it does so in time, also releases the event loop before returning, because
     * an exiting JVM waits 300 ms for a thread that is still polling.
     */
    @Override
    public void awaitEnd() throws InterruptedException {
        if (channel.awaitTermination(CLOSE_TIMEOUT_NANOS, TimeUnit.NANOSECONDS)) {
            releaseLoop();
        }
    }
}
