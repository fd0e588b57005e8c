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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.transport.TMemoryBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection to a node, from the attempt to connect until its end. Calls are sent as they
 * arrive, and each has a number that its answer repeats.
 *
 * <p>If calls are running and no bytes arrive, the node is asked for a sign of life; without one,
 * the link is closed. An unused link ends before the node would close it.
 *
 * <p>Only the thread of the loop touches fields that are not final.
 */
final class ThriftLink extends SimpleChannelInboundHandler<byte[]> {

    private static final int REPLY_BYTES_MAX = 64 << 20;

    /** Short, since a node may name a leader at an address that leads nowhere from here. */
    private static final int CONNECT_MILLIS_MAX = 3_000;

    private static final long QUIET_SECONDS_MAX = 10;
    private static final long IDLE_SECONDS_MAX = 300;
    private static final long FRAME_SECONDS_MAX = 60;

    private final HostPort node;
    private final @Nullable Supplier<SSLEngine> tls;
    private final Optional<KvToken> token;
    private final EventLoop loop;
    private final Callbacks callbacks;
    private final PendingCalls<ThriftCall<?>> calls;
    private final AtomicInteger numbers = new AtomicInteger();

    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private @Nullable Channel channel;
    private boolean begun;
    private boolean askedForLife;

    /** Why calls are no longer sent. Callers read it once the event loop has stopped. */
    private volatile String closeReason = "the client is closed";

    private ThriftLink(
            HostPort node,
            @Nullable Supplier<SSLEngine> tls,
            Optional<KvToken> token,
            ClientThreads.Running threads) {
        this.node = node;
        this.tls = tls;
        this.token = token;
        this.loop = threads.loop();
        this.callbacks = new Callbacks();
        this.calls = new PendingCalls<>(loop, callbacks, this::send, this::failUnsent);
    }

    /** Begins to connect. */
    static ThriftLink to(
            HostPort node,
            @Nullable Supplier<SSLEngine> tls,
            Optional<KvToken> token,
            ClientThreads.Running threads) {

        ThriftLink link = new ThriftLink(node, tls, token, threads);
        threads.run(link::resolve);
        return link;
    }

    /** Completes when the link has ended. */
    CompletableFuture<Void> over() {
        return over;
    }

    boolean isOver() {
        return over.isDone();
    }

    private void resolve() {
        try {
            InetAddress[] found = InetAddress.getAllByName(node.host());
            inLoop(() -> connect(found, 0));
        } catch (UnknownHostException e) {
            inLoop(() -> end("the host '" + node.host() + "' is not known"));
        }
    }

    /** Connects to one address after the other, until one answers. */
    private void connect(InetAddress[] addresses, int next) {
        if (isOver()) {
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
                                    protected void initChannel(SocketChannel made) {
                                        prepare(made);
                                    }
                                })
                        .connect(new InetSocketAddress(addresses[next], node.port()));
        channel = attempt.channel();
        attempt.addListener(
                // Without a socket the attempt fails outside the loop.
                done -> inLoop(() -> tried(attempt, addresses, next)));
    }

    private void tried(ChannelFuture attempt, InetAddress[] addresses, int last) {
        if (attempt.isSuccess()) {
            secure();
        } else if (last + 1 < addresses.length) {
            connect(addresses, last + 1);
        } else {
            end(String.valueOf(attempt.cause().getMessage()));
        }
    }

    private void prepare(SocketChannel made) {
        if (tls != null) {
            made.pipeline().addLast(new SslHandler(tls.get()));
        }
        made.pipeline()
                .addLast(
                        new FrameDecoder(
                                REPLY_BYTES_MAX,
                                new AtomicLong(),
                                Long.MAX_VALUE,
                                TimeUnit.SECONDS.toNanos(FRAME_SECONDS_MAX)))
                .addLast(
                        new IdleStateHandler(
                                QUIET_SECONDS_MAX, 0, IDLE_SECONDS_MAX, TimeUnit.SECONDS));
    }

    /** Makes the TLS handshake, if TLS is on, before anything is sent. */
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
                                end("no TLS handshake: " + done.cause().getMessage());
                            }
                        });
    }

    private void begin() {
        Channel made = channel;
        if (isOver() || made == null) {
            return;
        }
        made.pipeline().addLast(this);
        begun = true;
        if (!made.isActive()) {
            end("it ended the connection");
            return;
        }
        send();
    }

    /** Makes a call; the result is that of {@link ThriftConnection#call}. */
    <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) throws TException {
        int number = numbers.incrementAndGet();
        // Rounded up, so that the node does not give up before its client.
        long millis = TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + 1;
        TMemoryBuffer frame =
                Frame.write(
                        Frame.Encoding.COMPACT,
                        new TMessage(ThriftCalls.function(method), TMessageType.CALL, number),
                        out -> ThriftCalls.writeArguments(out, request, millis, token));
        ThriftCall<A> call = new ThriftCall<>(number, method, frame, timeoutNanos);
        calls.submit(call);
        return call.future();
    }

    private void inLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            // The client is closed, and all its links with it.
            over.complete(null);
            task.run();
        }
    }

    /**
     * Sends as long as the network accepts more: a call that has not left can be abandoned without
     * any effect.
     */
    private void send() {
        Channel made = channel;
        if (made == null || !begun) {
            return;
        }
        FrameBatch batch = new FrameBatch(made);
        while (made.isWritable() && !calls.unsent().isEmpty()) {
            ThriftCall<?> call = calls.unsent().remove();
            calls.markSent(call);
            batch.add(call.request());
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
        askedForLife = false;
        Frame frame = Frame.read(bytes);
        ThriftCall<?> call = calls.findSent(frame.message().seqid);
        // An abandoned call may still be answered.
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
                end("nobody used it");
            }
        } else if (askedForLife) {
            end("it says nothing");
        } else {
            askedForLife = true;
            CompletableFuture<?> sign =
                    call(
                            KvMethod.PING,
                            PingRequest.getDefaultInstance(),
                            TimeUnit.SECONDS.toNanos(2 * QUIET_SECONDS_MAX));
            sign.exceptionally(failure -> null);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end("it ended the connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable problem) {
        end(String.valueOf(problem.getMessage()));
    }

    void close() {
        inLoop(() -> end("the client is closed"));
    }

    private void end(String why) {
        if (!over.complete(null)) {
            return;
        }
        if (channel != null && channel.isRegistered()) {
            channel.close();
        }
        closeReason = why;
        calls.close(KvFailure.silence(KvErrorCode.UNAVAILABLE, why, true));
    }
}
