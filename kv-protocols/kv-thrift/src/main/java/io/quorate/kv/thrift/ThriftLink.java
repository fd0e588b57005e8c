package io.quorate.kv.thrift;

import com.google.protobuf.Message;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.quorate.api.HostPort;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.Callbacks;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.PendingCalls;
import io.quorate.kv.v1.PingRequest;
import io.quorate.support.net.AddressRace;
import io.quorate.support.net.HostLookups;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.transport.TMemoryBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection to a node, from the connection attempt until it closes. Calls are pipelined, and replies are
 * matched to them by sequence id.
 *
 * <p>If calls are in flight and nothing arrives, the link pings the node, and closes if the ping is not answered
 * either. An idle link closes before the node's idle timeout.
 *
 * <p>Only the event loop changes the mutable fields.
 */
final class ThriftLink extends SimpleChannelInboundHandler<byte[]> {

    private static final int REPLY_BYTES_MAX = 64 << 20;

    /**
     * The connect timeout. It is short because a node may redirect the client to a leader whose address the client
     * cannot reach.
     */
    private static final int CONNECT_MILLIS_MAX = 3_000;

    private static final long QUIET_SECONDS_MAX = 10;
    private static final long IDLE_SECONDS_MAX = 300;
    private static final long FRAME_SECONDS_MAX = 60;

    private final HostPort node;
    private final @Nullable Supplier<SSLEngine> tls;
    private final Optional<KvToken> token;
    private final Optional<String> namespace;
    private final Supplier<String> cluster;
    private final EventLoop loop;
    private final Callbacks callbacks;
    private final PendingCalls<ThriftCall<?>> calls;
    private final AtomicInteger sequenceIds = new AtomicInteger();

    private final CompletableFuture<Void> closeFuture = new CompletableFuture<>();
    private @Nullable Channel channel;
    private boolean ready;
    private boolean pingSent;

    /**
     * Why the link has closed; it becomes the error message of calls that were not sent. It is volatile because calling
     * threads read it once the event loop has stopped.
     */
    private volatile String closeReason = "the client is closed";

    private ThriftLink(
            HostPort node,
            @Nullable Supplier<SSLEngine> tls,
            Optional<KvToken> token,
            Optional<String> namespace,
            Supplier<String> cluster,
            ClientThreads.Running threads) {
        this.cluster = cluster;
        this.node = node;
        this.tls = tls;
        this.token = token;
        this.namespace = namespace;
        this.loop = threads.loop();
        this.callbacks = new Callbacks();
        this.calls = new PendingCalls<>(loop, callbacks, this::send, this::failUnsent);
    }

    /** Creates a link, and starts to connect. */
    static ThriftLink to(
            HostPort node,
            @Nullable Supplier<SSLEngine> tls,
            Optional<KvToken> token,
            Optional<String> namespace,
            Supplier<String> cluster,
            ClientThreads.Running threads) {
        ThriftLink link = new ThriftLink(node, tls, token, namespace, cluster, threads);
        threads.run(() -> link.prepareTls(threads.lookups()));
        return link;
    }

    /** Completes when the link has closed. */
    CompletableFuture<Void> closeFuture() {
        return closeFuture;
    }

    boolean isClosed() {
        return closeFuture.isDone();
    }

    /** Creating an engine may read files, which the event loop must not. */
    private void prepareTls(HostLookups lookups) {
        try {
            SSLEngine engine = tls == null ? null : tls.get();
            execute(() -> connect(lookups, engine));
        } catch (RuntimeException e) {
            execute(() -> closeWith(String.valueOf(e.getMessage())));
        }
    }

    private void connect(HostLookups lookups, @Nullable SSLEngine engine) {
        if (isClosed()) {
            return;
        }
        long timeout = TimeUnit.MILLISECONDS.toNanos(CONNECT_MILLIS_MAX);
        AddressRace<Channel> addresses =
                new AddressRace<>(lookups, node.host(), node.port(), timeout, loop, this::attempt, Channel::close);
        CompletableFuture<Channel> race = addresses.start();
        closeFuture.thenRun(() -> race.cancel(false));
        race.whenComplete((socket, failure) -> execute(() -> {
            if (failure == null) {
                onConnected(socket, engine);
                addresses.whenOutdated(() -> execute(() -> closeWith("its name has another address")));
            } else {
                closeWith(String.valueOf(failure.getMessage()));
            }
        }));
    }

    private CompletableFuture<Channel> attempt(InetSocketAddress address) {
        ChannelFuture attempt = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                // Only the winner gets handlers, and must not miss any bytes.
                .option(ChannelOption.AUTO_READ, false)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(address);
        CompletableFuture<Channel> connected = new CompletableFuture<>();
        attempt.addListener(done -> {
            if (done.isSuccess()) {
                connected.complete(attempt.channel());
            } else {
                connected.completeExceptionally(done.cause());
            }
        });
        connected.whenComplete((socket, failure) -> {
            if (failure != null && attempt.channel().isRegistered()) {
                attempt.channel().close();
            }
        });
        return connected;
    }

    private void onConnected(Channel socket, @Nullable SSLEngine engine) {
        if (isClosed()) {
            socket.close();
            return;
        }
        channel = socket;
        prepare(socket, engine);
        socket.config().setAutoRead(true);
        secure();
    }

    private static void prepare(Channel socket, @Nullable SSLEngine engine) {
        if (engine != null) {
            socket.pipeline().addLast(new SslHandler(engine));
        }
        socket.pipeline()
                .addLast(new FrameDecoder(REPLY_BYTES_MAX, bytes -> true, TimeUnit.SECONDS.toNanos(FRAME_SECONDS_MAX)))
                .addLast(new IdleStateHandler(QUIET_SECONDS_MAX, 0, IDLE_SECONDS_MAX, TimeUnit.SECONDS));
    }

    /** Waits for the TLS handshake, if TLS is on, before any call is sent. */
    private void secure() {
        SslHandler handler = channel == null ? null : channel.pipeline().get(SslHandler.class);
        if (handler == null) {
            begin();
            return;
        }
        handler.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                begin();
            } else {
                closeWith("no TLS handshake: " + done.cause().getMessage());
            }
        });
    }

    private void begin() {
        Channel socket = channel;
        if (isClosed() || socket == null) {
            return;
        }
        socket.pipeline().addLast(this);
        ready = true;
        if (!socket.isActive()) {
            closeWith("it closed the connection");
            return;
        }
        send();
    }

    /** Makes a call; the result is that of {@link ThriftConnection#call}. */
    <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) throws TException {
        int sequenceId = sequenceIds.incrementAndGet();
        // Rounded up, so that the node does not time out before the client does.
        long millis = TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + 1;
        TMemoryBuffer frame = ThriftFrame.write(
                ThriftFrame.Encoding.COMPACT,
                new TMessage(
                        ThriftFrame.callName(namespace, CallCodec.function(method)), TMessageType.CALL, sequenceId),
                out -> CallCodec.writeArguments(out, request, millis, token, cluster.get()));
        ThriftCall<A> call = new ThriftCall<>(sequenceId, method, frame, timeoutNanos);
        calls.submit(call);
        return call.future();
    }

    private void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            // The client is closed, and all its links with it.
            closeFuture.complete(null);
            task.run();
        }
    }

    /**
     * Sends calls while the channel is writable. The remaining calls stay queued, so if they time out, they are known
     * to have had no effect.
     */
    private void send() {
        Channel socket = channel;
        if (socket == null || !ready) {
            return;
        }
        FrameBatch batch = new FrameBatch(socket);
        while (socket.isWritable() && !calls.unsent().isEmpty()) {
            ThriftCall<?> call = calls.unsent().remove();
            if (!call.isCancelled()) {
                calls.markSent(call);
                batch.add(call.request());
            }
        }
        batch.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        send();
    }

    private void failUnsent(ThriftCall<?> call) {
        call.setFailure(KvFailure.silence(KvErrorCode.UNAVAILABLE, closeReason, false));
        callbacks.add(call);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, byte[] bytes) throws TException {
        pingSent = false;
        ThriftFrame frame = ThriftFrame.read(bytes);
        ThriftCall<?> call = calls.findSent(frame.message().seqid);
        // The call may be gone, for example because it has timed out.
        if (call != null) {
            try {
                call.readResponse(frame);
            } finally {
                calls.complete(call);
            }
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        callbacks.wake();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws TException {
        if (!(event instanceof IdleStateEvent idle)) {
            return;
        }
        if (calls.isEmpty()) {
            if (idle.state() == IdleState.ALL_IDLE) {
                closeWith("the connection was idle");
            }
        } else if (pingSent) {
            closeWith("it did not answer a ping");
        } else {
            pingSent = true;
            CompletableFuture<?> ping = call(
                    KvMethod.PING, PingRequest.getDefaultInstance(), TimeUnit.SECONDS.toNanos(2 * QUIET_SECONDS_MAX));
            ping.exceptionally(failure -> null);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        closeWith("it closed the connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable problem) {
        closeWith(String.valueOf(problem.getMessage()));
    }

    void close() {
        execute(() -> closeWith("the client is closed"));
    }

    private void closeWith(String why) {
        if (!closeFuture.complete(null)) {
            return;
        }
        if (channel != null && channel.isRegistered()) {
            channel.close();
        }
        closeReason = why;
        calls.close(KvFailure.silence(KvErrorCode.UNAVAILABLE, why, true));
    }
}
