package io.quorate.kv.thrift;

import com.google.protobuf.Message;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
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
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.transport.TMemoryBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection to a node, from the connection attempt until it closes. Calls are pipelined,
 * and replies are matched to them by sequence id.
 *
 * <p>If calls are in flight and nothing arrives, the link pings the node, and closes if the ping is
 * not answered either. An idle link closes before the node's idle timeout.
 *
 * <p>Only the event loop changes the mutable fields.
 */
final class ThriftLink extends SimpleChannelInboundHandler<byte[]> {

    private static final int REPLY_BYTES_MAX = 64 << 20;

    /**
     * The connect timeout. It is short because a node may redirect the client to a leader whose
     * address the client cannot reach.
     */
    private static final int CONNECT_MILLIS_MAX = 3_000;

    private static final long QUIET_SECONDS_MAX = 10;
    private static final long IDLE_SECONDS_MAX = 300;
    private static final long FRAME_SECONDS_MAX = 60;

    private final HostPort node;
    private final @Nullable Supplier<SSLEngine> tls;
    private final Optional<KvToken> token;
    private final Optional<String> namespace;
    private final EventLoop loop;
    private final Callbacks callbacks;
    private final PendingCalls<ThriftCall<?>> calls;
    private final AtomicInteger sequenceIds = new AtomicInteger();

    private final CompletableFuture<Void> closeFuture = new CompletableFuture<>();
    private @Nullable Channel channel;
    private boolean ready;
    private boolean pingSent;

    /**
     * Why the link has closed; it becomes the error message of calls that were not sent. It is
     * volatile because calling threads read it once the event loop has stopped.
     */
    private volatile String closeReason = "the client is closed";

    private ThriftLink(
            HostPort node,
            @Nullable Supplier<SSLEngine> tls,
            Optional<KvToken> token,
            Optional<String> namespace,
            ClientThreads.Running threads) {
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
            ClientThreads.Running threads) {

        ThriftLink link = new ThriftLink(node, tls, token, namespace, threads);
        threads.run(link::resolve);
        return link;
    }

    /** Completes when the link has closed. */
    CompletableFuture<Void> closeFuture() {
        return closeFuture;
    }

    boolean isClosed() {
        return closeFuture.isDone();
    }

    /** An address of the node, and the engine for a connection to it, which may have read files. */
    private record Target(InetAddress address, @Nullable SSLEngine engine) {}

    private void resolve() {
        try {
            List<Target> found =
                    Stream.of(InetAddress.getAllByName(node.host()))
                            .map(address -> new Target(address, tls == null ? null : tls.get()))
                            .toList();
            execute(() -> connect(found, 0));
        } catch (UnknownHostException e) {
            execute(() -> closeWith("the host '" + node.host() + "' is not known"));
        } catch (RuntimeException e) {
            execute(() -> closeWith(String.valueOf(e.getMessage())));
        }
    }

    /** Tries the addresses in order, until one accepts the connection. */
    private void connect(List<Target> addresses, int next) {
        if (isClosed()) {
            return;
        }
        ChannelFuture attempt =
                new Bootstrap()
                        .group(loop)
                        .channel(NioSocketChannel.class)
                        .option(ChannelOption.TCP_NODELAY, true)
                        .option(ChannelOption.SO_KEEPALIVE, true)
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
                        .handler(
                                new ChannelInitializer<SocketChannel>() {
                                    @Override
                                    protected void initChannel(SocketChannel socket) {
                                        prepare(socket, addresses.get(next).engine());
                                    }
                                })
                        .connect(new InetSocketAddress(addresses.get(next).address(), node.port()));
        channel = attempt.channel();
        attempt.addListener(
                // Switch to the event loop: if no socket can be created, Netty calls this listener
                // on another thread.
                done -> execute(() -> onConnectResult(attempt, addresses, next)));
    }

    private void onConnectResult(ChannelFuture attempt, List<Target> addresses, int last) {
        if (attempt.isSuccess()) {
            secure();
        } else if (last + 1 < addresses.size()) {
            connect(addresses, last + 1);
        } else {
            closeWith(String.valueOf(attempt.cause().getMessage()));
        }
    }

    private void prepare(SocketChannel socket, @Nullable SSLEngine engine) {
        if (engine != null) {
            socket.pipeline().addLast(new SslHandler(engine));
        }
        socket.pipeline()
                .addLast(
                        new FrameDecoder(
                                REPLY_BYTES_MAX,
                                bytes -> true,
                                TimeUnit.SECONDS.toNanos(FRAME_SECONDS_MAX)))
                .addLast(
                        new IdleStateHandler(
                                QUIET_SECONDS_MAX, 0, IDLE_SECONDS_MAX, TimeUnit.SECONDS));
    }

    /** Waits for the TLS handshake, if TLS is on, before any call is sent. */
    private void secure() {
        SslHandler handler = channel == null ? null : channel.pipeline().get(SslHandler.class);
        if (handler == null) {
            begin();
            return;
        }
        handler.handshakeFuture()
                .addListener(
                        done -> {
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
        TMemoryBuffer frame =
                ThriftFrame.write(
                        ThriftFrame.Encoding.COMPACT,
                        new TMessage(
                                ThriftFrame.callName(namespace, CallCodec.function(method)),
                                TMessageType.CALL,
                                sequenceId),
                        out -> CallCodec.writeArguments(out, request, millis, token));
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
     * Sends calls while the channel is writable. The remaining calls stay queued, so if they time
     * out, they are known to have had no effect.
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
            CompletableFuture<?> ping =
                    call(
                            KvMethod.PING,
                            PingRequest.getDefaultInstance(),
                            TimeUnit.SECONDS.toNanos(2 * QUIET_SECONDS_MAX));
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
