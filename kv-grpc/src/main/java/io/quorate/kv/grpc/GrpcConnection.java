package io.quorate.kv.grpc;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoop;
import io.quorate.kv.protocol.Callbacks;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.KvTls;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A client's channel to one node. */
final class GrpcConnection implements KvConnection {

    private static final int MESSAGE_BYTES_MAX = 64 << 20;

    /** Short, since a node may name a leader at an address that leads nowhere from here. */
    private static final int CONNECT_MILLIS_MAX = 3_000;

    /** A larger request is a single call: in the stream, it would delay the calls behind it. */
    private static final int STREAMED_BYTES_MAX = 16 << 10;

    private static final long END_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private final EventLoop loop;
    private final Callbacks callbacks = new Callbacks();
    private final ManagedChannel channel;

    /** The channel, with the headers that each call has. */
    private final Channel calls;

    /** The last stream that was opened for many calls; null if there was none. */
    private volatile @Nullable CallStream stream;

    private boolean closed;

    GrpcConnection(String endpoint, KvSecurity security) {
        this(endpoint, security, Loops.acquire());
    }

    private GrpcConnection(String endpoint, KvSecurity security, EventLoop loop) {
        this(connect(endpoint, security, loop), CallHeaders.of(security, endpoint), loop);
    }

    /**
     * @param headers the headers of each call
     */
    GrpcConnection(ManagedChannel channel, Metadata headers) {
        this(channel, headers, Loops.acquire());
    }

    private GrpcConnection(ManagedChannel channel, Metadata headers, EventLoop loop) {
        this.loop = loop;
        this.channel = channel;
        this.calls =
                ClientInterceptors.intercept(
                        channel,
                        GrpcConnection::newCall,
                        MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /**
     * Makes a call that the caller's context does not end. In an application that serves gRPC
     * itself that context ends with the call it serves, and the stream carries the calls of others.
     */
    private static <Q, A> ClientCall<Q, A> newCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        Context callers = Context.ROOT.attach();
        try {
            return next.newCall(method, options);
        } finally {
            Context.ROOT.detach(callers);
        }
    }

    private static ChannelCredentials credentials(KvTls tls) {
        TlsChannelCredentials.Builder credentials =
                TlsChannelCredentials.newBuilder().trustManager(tls.trustManagers());
        return tls.certificate().isPresent()
                ? credentials.keyManager(tls.keyManagers()).build()
                : credentials.build();
    }

    private static ManagedChannel connect(String endpoint, KvSecurity security, EventLoop loop) {
        try {
            ChannelCredentials credentials =
                    security.tls()
                            .map(GrpcConnection::credentials)
                            .orElseGet(InsecureChannelCredentials::create);
            return NettyChannelBuilder.forTarget(HostResolver.target(endpoint), credentials)
                    .eventLoopGroup(loop)
                    .channelType(Loops.channelType())
                    .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                    .keepAliveTime(30, TimeUnit.SECONDS)
                    .build();
        } catch (RuntimeException e) {
            Loops.release();
            throw e;
        }
    }

    /**
     * Makes a call over the shared stream, if there is one. Until then, and if the node does not
     * support such streams, it is a single call.
     */
    @Override
    public <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        CallStream shared = stream;
        if (shared == null || !shared.isOpen()) {
            openStream(shared);
        } else if (request.getSerializedSize() <= STREAMED_BYTES_MAX && shared.takes(method)) {
            return shared.call(method, request, timeoutNanos);
        }
        return callAlone(method, request, timeoutNanos);
    }

    /** Whether small calls share a stream. */
    boolean isStreaming() {
        CallStream shared = stream;
        return shared != null && shared.isOpen();
    }

    private void openStream(@Nullable CallStream last) {
        if ((last == null || last.isReplaceable())
                && channel.getState(false) == ConnectivityState.READY) {
            synchronized (this) {
                if (stream == last && !closed) {
                    stream = CallStream.open(calls, loop, callbacks, this::callAlone);
                }
            }
        }
    }

    /** Makes a call that was meant for the stream. It may end at once, in the event loop. */
    private <Q extends Message, A extends Message> void callAlone(StreamedCall<Q, A> call) {
        callAlone(call.method, call.request, call.deadlineNanos() - System.nanoTime())
                .whenComplete(
                        (reply, failure) -> {
                            if (failure == null) {
                                call.setReply(reply);
                            } else {
                                call.setFailure(KvFailure.of(failure));
                            }
                            callbacks.add(call);
                            callbacks.wake();
                        });
    }

    private <Q extends Message, A extends Message> CompletableFuture<A> callAlone(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        SentMark mark = new SentMark();
        CallOptions options =
                CallOptions.DEFAULT
                        .withDeadlineAfter(timeoutNanos, TimeUnit.NANOSECONDS)
                        .withStreamTracerFactory(mark);
        CompletableFuture<A> answer = new CompletableFuture<>();
        StreamObserver<A> taker =
                new StreamObserver<>() {
                    private @Nullable A reply;

                    @Override
                    public void onNext(A message) {
                        reply = message;
                    }

                    @Override
                    public void onError(Throwable failure) {
                        answer.completeExceptionally(
                                ErrorDetails.failure(failure, mark.isSent(), channel.authority()));
                    }

                    @Override
                    public void onCompleted() {
                        answer.complete(reply);
                    }
                };
        ClientCall<Q, A> call = calls.newCall(GrpcMethods.of(method), options);
        try {
            ClientCalls.asyncUnaryCall(call, request, taker);
        } catch (RuntimeException e) {
            taker.onError(notStarted(e));
        }
        if (!answer.isDone() && channel.getState(false) != ConnectivityState.READY) {
            CompletableFuture.delayedExecutor(CONNECT_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .execute(() -> giveUpUnlessSent(call, mark));
        }
        return answer;
    }

    private static void giveUpUnlessSent(ClientCall<?, ?> call, SentMark mark) {
        if (!mark.isSent()) {
            call.cancel("no connection within " + CONNECT_MILLIS_MAX + " ms", null);
        }
    }

    /**
     * A channel throws if it cannot begin a call. That happens while another thread makes it
     * connect again: the call found the host's name resolved, and is refused because resolution has
     * begun again.
     */
    private static StatusException notStarted(RuntimeException failure) {
        return Status.UNAVAILABLE
                .withDescription("the call could not be made: " + failure.getMessage())
                .withCause(failure)
                .asException();
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
        GrpcStream<Q, A> stream = new GrpcStream<>(replies, sink, channel.authority());
        try {
            ClientCalls.asyncServerStreamingCall(
                    calls.newCall(GrpcMethods.of(method), CallOptions.DEFAULT), request, stream);
        } catch (RuntimeException e) {
            stream.onError(notStarted(e));
        }
        return stream;
    }

    @Override
    public void prepare() {
        channel.getState(true);
        // Loads the classes of all messages.
        GrpcMethods.of(KvMethod.WRITE);
    }

    /** Left to itself, a channel may wait for minutes. */
    @Override
    public void reconnect() {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.enterIdle();
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        synchronized (this) {
            if (!closed) {
                closed = true;
                loop.execute(() -> releaseLoop(System.nanoTime()));
            }
        }
    }

    /** A channel uses its thread until it has ended, also to take a name that was looked up. */
    private void releaseLoop(long closedNanos) {
        if (channel.isTerminated() || System.nanoTime() - closedNanos > END_NANOS_MAX) {
            Loops.release();
        } else {
            loop.schedule(() -> releaseLoop(closedNanos), 10, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void awaitEnd() throws InterruptedException {
        channel.awaitTermination(END_NANOS_MAX, TimeUnit.NANOSECONDS);
    }
}
