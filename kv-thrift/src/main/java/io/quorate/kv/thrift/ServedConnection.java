package io.quorate.kv.thrift;

import com.google.protobuf.Message;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.quorate.kv.KvError;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.ReplyQueue;
import io.quorate.kv.protocol.SharedTimer;
import io.quorate.kv.v1.ErrorDetail;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.transport.TMemoryBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection of a client. Its calls run concurrently, and each is answered when it is done. No
 * further call is read while the limit of calls is reached, or the client does not read its
 * answers.
 */
final class ServedConnection extends SimpleChannelInboundHandler<byte[]> {

    private static final Logger LOG = LoggerFactory.getLogger(ServedConnection.class);

    private final Channel channel;
    private final KvAdmission admission;
    private final FrontEndLimits limits;
    private final Set<Served<?>> underWay = ConcurrentHashMap.newKeySet();
    private final ReplyQueue<Served<?>> answers;
    private final SharedTimer timer;
    private volatile boolean closing;

    /** The client at the other end, without a token; null until it is needed. */
    private @Nullable KvCaller peer;

    ServedConnection(Channel channel, KvAdmission admission, FrontEndLimits limits) {
        this.channel = channel;
        this.admission = admission;
        this.limits = limits;
        this.answers = new ReplyQueue<>(channel.eventLoop(), this::sendAnswers);
        this.timer = new SharedTimer(channel.eventLoop(), this::endLate);
    }

    /** Begins to refuse calls, and returns whether others are still running. */
    boolean isBusyWhenClosing() {
        closing = true;
        return !underWay.isEmpty();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        if (message instanceof FrameDecoder.LargeFrame large) {
            refuse(large);
        } else {
            super.channelRead(context, message);
        }
    }

    private void refuse(FrameDecoder.LargeFrame large) throws TException {
        Frame frame = Frame.read(large.head);
        TMessage call = frame.message();
        KvError error = new KvError.TooLarge("request", large.length, large.lengthMax);
        ErrorDetail detail = KvFailure.answer(error.code(), error.message(), false).detail();
        write(
                Frame.write(
                        frame.encoding(),
                        new TMessage(call.name, TMessageType.REPLY, call.seqid),
                        out -> ThriftCalls.writeFailure(out, detail)));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, byte[] bytes) throws TException {
        Frame frame = Frame.read(bytes);
        TMessage message = frame.message();
        if (message.type != TMessageType.CALL) {
            throw new TApplicationException(
                    TApplicationException.INVALID_MESSAGE_TYPE, "only calls are taken");
        }
        Optional<KvMethod<?, ?>> method = ThriftCalls.method(message.name);
        if (method.isPresent()) {
            serve(frame, method.get());
        } else {
            refuse(
                    frame,
                    new TApplicationException(
                            TApplicationException.UNKNOWN_METHOD, "there is no such function"));
        }
        readOn();
    }

    private void refuse(Frame frame, TApplicationException problem) throws TException {
        TMessage call = frame.message();
        write(
                Frame.write(
                        frame.encoding(),
                        new TMessage(call.name, TMessageType.EXCEPTION, call.seqid),
                        problem::write));
    }

    private <Q extends Message, A extends Message> void serve(Frame frame, KvMethod<Q, A> method)
            throws TException {
        ThriftCalls.Asked<Q> asked;
        try {
            asked = ThriftCalls.readArguments(frame.body(), method);
        } catch (TException e) {
            refuse(
                    frame,
                    new TApplicationException(
                            TApplicationException.PROTOCOL_ERROR,
                            "the arguments cannot be read: " + e.getMessage()));
            return;
        }
        Served<A> call = new Served<>(frame, method, asked.timeoutMillis());
        if (closing) {
            call.fail(KvFailure.answer(KvErrorCode.UNAVAILABLE, "the node ends", false));
            return;
        }
        underWay.add(call);
        if (asked.timeoutMillis() > 0) {
            timer.by(call.deadlineNanos);
        }
        KvCaller caller = caller(asked.token());
        KvService service =
                admission.servedTo(
                        asked.timeoutMillis() > 0
                                ? caller.waiting(Duration.ofMillis(asked.timeoutMillis()))
                                : caller,
                        method);
        if (method.isStream()) {
            PageSink<A> page = new PageSink<>(call::succeed, call::fail, method.reply());
            call.sink = page;
            page.follow(service.open(method, asked.request(), page));
        } else {
            service.call(method, asked.request())
                    .whenComplete(
                            (reply, failure) -> {
                                if (failure == null) {
                                    call.succeed(reply);
                                } else {
                                    call.fail(KvFailure.of(failure));
                                }
                            });
        }
    }

    /** Ends the calls whose clients wait no longer. */
    private void endLate() {
        long now = System.nanoTime();
        for (Served<?> call : underWay) {
            if (call.timeoutMillis == 0 || call.answered.get()) {
                continue;
            }
            if (call.deadlineNanos - now <= 0) {
                call.timeOut();
            } else {
                timer.by(call.deadlineNanos);
            }
        }
    }

    private KvCaller caller(Optional<KvToken> token) {
        if (peer == null) {
            @Nullable SslHandler tls = channel.pipeline().get(SslHandler.class);
            peer =
                    KvCaller.ofPeer(
                            channel.remoteAddress(),
                            tls == null ? null : tls.engine().getSession());
        }
        return token.isEmpty() ? peer : peer.withToken(token);
    }

    private void write(TMemoryBuffer frame) {
        FrameBatch batch = new FrameBatch(channel);
        batch.add(frame);
        batch.flush();
    }

    private void sendAnswers() {
        FrameBatch batch = new FrameBatch(channel);
        Queue<Served<?>> pending = answers.pending();
        for (Served<?> call = pending.poll(); call != null; call = pending.poll()) {
            TMemoryBuffer frame = call.frame;
            if (frame != null) {
                batch.add(frame);
            }
            // Not earlier: a front end that closes waits for running calls.
            underWay.remove(call);
        }
        batch.flush();
        if (channel.bytesBeforeWritable() > limits.unreadBytesMax()) {
            LOG.debug("leaves {}, which does not read", channel.remoteAddress());
            channel.close();
        }
        readOn();
    }

    /** Reads as long as there is room for another call and its answer. */
    private void readOn() {
        boolean reads = hasRoom();
        if (channel.config().isAutoRead() != reads) {
            channel.config().setAutoRead(reads);
            // A call that ended just before saw that reading was on, and did not resume it.
            if (!reads && hasRoom()) {
                channel.config().setAutoRead(true);
            }
        }
    }

    private boolean hasRoom() {
        return underWay.size() < limits.callsMax() && channel.isWritable();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        readOn();
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && underWay.isEmpty()) {
            context.close();
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        underWay.forEach(Served::leave);
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable problem) {
        LOG.debug("leaves {}: {}", context.channel().remoteAddress(), problem.toString());
        context.close();
    }

    /** One running call. It is answered once. */
    private final class Served<A extends Message> {

        private final Frame.Encoding encoding;
        private final TMessage head;
        private final boolean mayHaveAnEffect;
        private final long timeoutMillis;
        private final long deadlineNanos;

        private final AtomicBoolean answered = new AtomicBoolean();
        private volatile @Nullable TMemoryBuffer frame;
        private volatile @Nullable PageSink<A> sink;

        Served(Frame frame, KvMethod<?, A> method, long timeoutMillis) {
            this.encoding = frame.encoding();
            this.head =
                    new TMessage(frame.message().name, TMessageType.REPLY, frame.message().seqid);
            this.mayHaveAnEffect = method == KvMethod.WRITE;
            this.timeoutMillis = timeoutMillis;
            this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        }

        void timeOut() {
            fail(
                    KvFailure.answer(
                            KvErrorCode.TIMEOUT,
                            "not done within " + timeoutMillis + " ms",
                            mayHaveAnEffect));
            cancelPage();
        }

        void succeed(A reply) {
            answer(out -> ThriftCalls.writeSuccess(out, reply));
        }

        void fail(KvFailure failure) {
            answer(out -> ThriftCalls.writeFailure(out, failure.detail()));
        }

        private void answer(Frame.Body body) {
            if (!answered.compareAndSet(false, true)) {
                return;
            }
            boolean isLarge = false;
            try {
                TMemoryBuffer written = Frame.write(encoding, head, body);
                isLarge = written.length() > FrameBatch.SMALL_BYTES;
                frame = written;
            } catch (TException | RuntimeException e) {
                LOG.error("an answer cannot be written", e);
                channel.close();
            }
            answers.add(this);
            if (isLarge && channel.eventLoop().inEventLoop()) {
                // Before the next call is read: the client may not read its answers.
                sendAnswers();
            }
        }

        /** The client has gone. */
        void leave() {
            answered.set(true);
            underWay.remove(this);
            cancelPage();
        }

        /** Stops reading a page whose caller no longer waits. */
        private void cancelPage() {
            PageSink<A> page = sink;
            if (page != null) {
                page.cancel();
            }
        }
    }
}
