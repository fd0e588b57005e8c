package io.quorate.kv.thrift;

import com.google.protobuf.Message;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.quorate.kv.KvError;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ClosableSet;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.Overload;
import io.quorate.kv.protocol.ReplyQueue;
import io.quorate.kv.protocol.SharedTimer;
import io.quorate.kv.v1.ErrorDetail;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.transport.TMemoryBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's side of one client connection. Its calls run concurrently, and are answered in order of completion. It
 * stops reading while the call limit is reached, or while the client does not read its replies.
 */
final class ServedConnection extends SimpleChannelInboundHandler<byte[]> {

    private static final Logger LOG = LoggerFactory.getLogger(ServedConnection.class);

    private final Channel channel;
    private final KvAdmission admission;
    private final FrontEndLimits limits;
    private final Predicate<Optional<ClientBudget>> admitted;
    private final BufferLimit.Share memory;

    /** The memory of the calls of each namespace, on a node that has further ones. */
    private final Map<BufferLimit, BufferLimit.Share> ofNamespaces = new HashMap<>();

    private final ClosableSet<ServedCall<?>> inFlight = new ClosableSet<>();
    private final ReplyQueue<ServedCall<?>> answers;
    private final SharedTimer timer;

    /** The client at the other end, without a token; null until it is needed. */
    private @Nullable KvCaller peer;

    /**
     * @param admitted whether the connection is within the node's limit, and within a namespace's share
     * @param memory counts each call until its reply is written
     */
    ServedConnection(
            Channel channel,
            KvAdmission admission,
            FrontEndLimits limits,
            Predicate<Optional<ClientBudget>> admitted,
            BufferLimit.Share memory) {
        this.channel = channel;
        this.admission = admission;
        this.limits = limits;
        this.admitted = admitted;
        this.memory = memory;
        this.answers = new ReplyQueue<>(channel.eventLoop(), this::sendAnswers);
        this.timer = new SharedTimer(channel.eventLoop(), this::expireCalls);
    }

    /** Starts refusing new calls, and returns whether any are still in flight. */
    boolean startClosing() {
        return !inFlight.close().isEmpty();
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
        KvError error = new KvError.TooLarge("request", large.length, large.lengthMax);
        refuse(
                ThriftFrame.read(large.head),
                large.length > large.lengthMax
                        ? KvFailure.answer(error.code(), error.message(), false).detail()
                        : Overload.MEMORY.detail());
    }

    private void refuse(ThriftFrame frame, ErrorDetail detail) throws TException {
        TMessage call = frame.message();
        write(ThriftFrame.write(
                frame.encoding(),
                new TMessage(call.name, TMessageType.REPLY, call.seqid),
                out -> CallCodec.writeFailure(out, detail)));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, byte[] bytes) throws TException {
        ThriftFrame frame = ThriftFrame.read(bytes);
        TMessage message = frame.message();
        if (message.type != TMessageType.CALL) {
            throw new TApplicationException(TApplicationException.INVALID_MESSAGE_TYPE, "only calls are accepted");
        }
        Optional<KvMethod<?, ?>> method = CallCodec.method(message.name);
        if (method.isPresent()) {
            serve(frame, method.get(), bytes.length + BufferLimit.CALL_BYTES);
        } else {
            refuse(frame, new TApplicationException(TApplicationException.UNKNOWN_METHOD, "there is no such function"));
        }
        updateAutoRead();
    }

    private void refuse(ThriftFrame frame, TApplicationException problem) throws TException {
        TMessage call = frame.message();
        write(ThriftFrame.write(
                frame.encoding(), new TMessage(call.name, TMessageType.EXCEPTION, call.seqid), problem::write));
    }

    private <Q extends Message, A extends Message> void serve(ThriftFrame frame, KvMethod<Q, A> method, int bytes)
            throws TException {
        CallCodec.Arguments<Q> arguments;
        try {
            arguments = CallCodec.readArguments(frame.body(), method);
        } catch (TException e) {
            refuse(
                    frame,
                    new TApplicationException(
                            TApplicationException.PROTOCOL_ERROR, "the arguments cannot be read: " + e.getMessage()));
            return;
        }
        KvCaller shown = caller(arguments.token()).inCluster(arguments.cluster());
        KvCaller caller = frame.namespace().map(shown::inNamespace).orElse(shown);
        Optional<ClientBudget> budget = admission.budgetOf(caller);
        BufferLimit.Share share = budget.map(this::shareOf).orElse(memory);
        boolean isAdmitted = admitted.test(budget);
        if (!isAdmitted || !share.tryAdd(bytes)) {
            refuse(frame, (isAdmitted ? Overload.MEMORY : Overload.CONNECTIONS).detail());
            return;
        }
        ServedCall<A> call = new ServedCall<>(frame, method, arguments.timeoutMillis(), share, bytes);
        if (!inFlight.add(call)) {
            call.fail(KvFailure.answer(KvErrorCode.UNAVAILABLE, "the node ends", false));
            return;
        }

        if (arguments.timeoutMillis() > 0) {
            timer.by(call.deadlineNanos);
        }

        KvService service = admission.servedTo(
                arguments.timeoutMillis() > 0 ? caller.waiting(Duration.ofMillis(arguments.timeoutMillis())) : caller,
                method,
                call.answered::get);
        if (method.isStream()) {
            PageSink<A> page = new PageSink<>(call::succeed, call::fail, method.reply());
            call.sink = page;
            page.attach(service.open(method, arguments.request(), page));
        } else {
            service.call(method, arguments.request()).whenComplete((reply, failure) -> {
                if (failure == null) {
                    call.succeed(reply);
                } else {
                    call.fail(KvFailure.of(failure));
                }
            });
        }
    }

    private BufferLimit.Share shareOf(ClientBudget budget) {
        return ofNamespaces.computeIfAbsent(budget.buffers(), limit -> limit.open(() -> closeIfUnread(channel)));
    }

    static void closeIfUnread(Channel channel) {
        if (!channel.isWritable()) {
            channel.close();
        }
    }

    /** Fails the calls whose timeout has passed. */
    private void expireCalls() {
        long now = System.nanoTime();
        for (ServedCall<?> call : inFlight.items()) {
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
            peer = KvCaller.ofPeer(
                    channel.remoteAddress(), tls == null ? null : tls.engine().getSession());
        }
        return token.isEmpty() ? peer : peer.withToken(token);
    }

    private void write(TMemoryBuffer frame) {
        FrameBatch batch = new FrameBatch(channel);
        batch.add(frame);
        batch.flush();
    }

    private void sendAnswers() {
        try {
            writeAnswers();
        } catch (OutOfMemoryError e) {
            // Replies were lost. Close the connection, so that the client does not wait for them.
            LOG.error("closing the connection of {}", channel.remoteAddress(), e);
            channel.close();
        }
        if (channel.bytesBeforeWritable() > limits.unreadBytesMax()) {
            LOG.debug("closing the connection of {}, which does not read its replies", channel.remoteAddress());
            channel.close();
        }
        updateAutoRead();
    }

    private void writeAnswers() {
        FrameBatch batch = new FrameBatch(channel);
        Queue<ServedCall<?>> pending = answers.pending();
        List<ServedCall<?>> written = new ArrayList<>();
        for (ServedCall<?> call = pending.poll(); call != null; call = pending.poll()) {
            TMemoryBuffer frame = call.frame;
            if (frame != null) {
                batch.add(frame);
            }
            call.frame = null;
            written.add(call);
            // The call leaves inFlight only when its reply is written, because a closing front end
            // waits for the calls in that set.
            inFlight.remove(call);
        }
        batch.flush();
        batch.whenWritten(() -> written.forEach(call -> call.share.add(-call.heldBytes)));
    }

    /** Turns reading on or off, according to the call limit and the channel's writability. */
    private void updateAutoRead() {
        boolean reads = canRead();
        if (channel.config().isAutoRead() != reads) {
            channel.config().setAutoRead(reads);
            // Check again: a call that completed just now saw reading still turned on, and so did
            // not turn it back on.
            if (!reads && canRead()) {
                channel.config().setAutoRead(true);
            }
        }
    }

    private boolean canRead() {
        return inFlight.items().size() < limits.callsMax() && channel.isWritable();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        updateAutoRead();
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && inFlight.items().isEmpty()) {
            context.close();
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        inFlight.items().forEach(ServedCall::abandon);
        ofNamespaces.values().forEach(BufferLimit.Share::close);
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable problem) {
        LOG.debug("closing the connection of {}: {}", context.channel().remoteAddress(), problem.toString());
        context.close();
    }

    /** One call in flight. It is answered exactly once. */
    private final class ServedCall<A extends Message> {

        private final ThriftFrame.Encoding encoding;
        private final TMessage head;
        private final boolean mayHaveAnEffect;
        private final long timeoutMillis;
        private final long deadlineNanos;
        private final BufferLimit.Share share;

        private final AtomicBoolean answered = new AtomicBoolean();
        private volatile @Nullable TMemoryBuffer frame;
        private volatile @Nullable PageSink<A> sink;

        /** The bytes that this call holds in its share of memory. Only the thread that answers the call changes it. */
        private long heldBytes;

        ServedCall(
                ThriftFrame frame, KvMethod<?, A> method, long timeoutMillis, BufferLimit.Share share, int heldBytes) {
            this.share = share;
            this.heldBytes = heldBytes;
            this.encoding = frame.encoding();
            this.head = new TMessage(frame.message().name, TMessageType.REPLY, frame.message().seqid);
            this.mayHaveAnEffect = method == KvMethod.WRITE;
            this.timeoutMillis = timeoutMillis;
            this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        }

        void timeOut() {
            fail(KvFailure.answer(KvErrorCode.TIMEOUT, "not done within " + timeoutMillis + " ms", mayHaveAnEffect));
            cancelPage();
        }

        void succeed(A reply) {
            if (!answered.compareAndSet(false, true)) {
                return;
            }
            int size = reply.getSerializedSize();
            int more = size > BufferLimit.CALL_BYTES ? size : 0;
            if (more == 0 || share.tryAdd(more)) {
                heldBytes += more;
                answer(out -> CallCodec.writeSuccess(out, reply));
            } else {
                answer(out -> CallCodec.writeFailure(out, Overload.MEMORY.insteadOf(reply)));
            }
        }

        void fail(KvFailure failure) {
            if (answered.compareAndSet(false, true)) {
                answer(out -> CallCodec.writeFailure(out, failure.detail()));
            }
        }

        private void answer(ThriftFrame.Body body) {
            boolean isLarge = false;
            try {
                TMemoryBuffer written = ThriftFrame.write(encoding, head, body);
                isLarge = written.length() > FrameBatch.SMALL_BYTES;
                frame = written;
            } catch (TException | RuntimeException e) {
                LOG.error("an answer cannot be written", e);
                channel.close();
            }
            answers.add(this);
            if (isLarge && channel.eventLoop().inEventLoop()) {
                // Send a large reply before the next call is read, so that backpressure stops a
                // client that does not read its replies.
                sendAnswers();
            }
        }

        /** Abandons the call, because the client has disconnected. */
        void abandon() {
            answered.set(true);
            inFlight.remove(this);
            cancelPage();
        }

        /** Cancels the stream behind a paged call, if there is one. */
        private void cancelPage() {
            PageSink<A> page = sink;
            if (page != null) {
                page.cancel();
            }
        }
    }
}
