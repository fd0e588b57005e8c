package io.quorate.kv.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.channel.EventLoop;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.kv.protocol.Callbacks;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.PendingCalls;
import io.quorate.kv.v1.Answer;
import io.quorate.kv.v1.AnswerBatch;
import io.quorate.kv.v1.ErrorDetail;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client side of the bidirectional stream that carries many calls of one connection. Calls that are submitted while
 * a batch is being written form the next batch.
 *
 * <p>It accepts calls once the node's response headers show that the node supports the stream. When the stream ends,
 * unsent calls fall back to unary calls, and sent calls fail with an unknown outcome.
 *
 * <p>The state is confined to one event loop, except where a method is marked for any thread.
 */
final class CallStream extends ClientCall.Listener<byte[]> {

    private enum State {
        OPENING,
        OPEN,
        CLOSED
    }

    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    /**
     * How long to wait before opening a stream again to a node that did not support it; the node may have been upgraded
     * by then.
     */
    private static final long RETRY_UNSUPPORTED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long RETRY_REFUSED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int UNARY_CALLS_AFTER_LARGE_REPLY = 100;

    private final EventLoop loop;
    private final ClientCall<byte[], byte[]> stream;

    private final Callbacks callbacks;
    private final PendingCalls<StreamedCall<?, ?>> calls;

    /**
     * For each method that has recently had a reply too large for this stream, how many of its next calls are sent as
     * unary calls instead.
     */
    private final Map<KvMethod<?, ?>, Integer> unaryCallsLeft = new ConcurrentHashMap<>();

    private volatile State state = State.OPENING;

    /** The earliest time at which a new stream may replace this one, once it has closed. */
    private volatile long replaceableNanos;

    private long callsAtLastIdleCheck;
    private @Nullable ScheduledFuture<?> idleCheck;

    private CallStream(Channel channel, EventLoop loop, Callbacks callbacks, Consumer<StreamedCall<?, ?>> sendUnary) {
        this.loop = loop;

        this.callbacks = callbacks;

        this.stream = channel.newCall(BatchMethod.STREAM, CallOptions.DEFAULT.withExecutor(loop));
        this.calls = new PendingCalls<>(loop, callbacks, this::send, sendUnary);
    }

    /**
     * Starts to open a stream.
     *
     * @param callbacks completes the callers' futures
     * @param sendUnary makes a call as a unary call instead
     */
    static CallStream open(
            Channel channel, EventLoop loop, Callbacks callbacks, Consumer<StreamedCall<?, ?>> sendUnary) {
        CallStream opened = new CallStream(channel, loop, callbacks, sendUnary);
        loop.execute(opened::begin);
        return opened;
    }

    // ---- any thread ----

    /** Whether the stream accepts calls. */
    boolean isOpen() {
        return state == State.OPEN;
    }

    /**
     * Whether the next call of a method should use the stream. A call whose reply is too large for the stream is
     * executed again as a unary call. To avoid that double work, the next few calls of the same method bypass the
     * stream.
     */
    boolean accepts(KvMethod<?, ?> method) {
        return unaryCallsLeft.computeIfPresent(method, (m, left) -> left == 1 ? null : left - 1) == null;
    }

    /** Whether the stream has closed, and a new one may be opened. */
    boolean isReplaceable() {
        return state == State.CLOSED && System.nanoTime() - replaceableNanos >= 0;
    }

    /** Makes a call; the result is that of {@link GrpcConnection#call}. */
    <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        StreamedCall<Q, A> call = new StreamedCall<>(method, request, timeoutNanos);
        calls.submit(call);
        return call.future();
    }

    /** Stops accepting calls. Those that were sent can still be answered. */
    void retire() {
        try {
            loop.execute(this::halfClose);
        } catch (RejectedExecutionException e) {
            // The connection is closed, and its stream has ended with it.
            state = State.CLOSED;
        }
    }

    // ---- event loop only ----

    private void begin() {
        try {
            stream.start(this, new Metadata());
            stream.request(2);
        } catch (RuntimeException e) {
            // The channel may throw while it reconnects; see GrpcConnection.notStarted.
            onClose(Status.fromThrowable(e), new Metadata());
        }
    }

    private void send() {
        while (!calls.unsent().isEmpty() && stream.isReady()) {
            List<StreamedCall<?, ?>> batch = BatchCodec.gather(calls.unsent());
            batch.removeIf(StreamedCall::isCancelled);
            if (!batch.isEmpty()) {
                batch.forEach(calls::markSent);
                stream.sendMessage(BatchCodec.write(batch));
            }
        }
    }

    @Override
    public void onReady() {
        send();
    }

    @Override
    public void onHeaders(Metadata headers) {
        if (state == State.OPENING) {
            state = State.OPEN;
            idleCheck = loop.scheduleWithFixedDelay(this::closeIfIdle, IDLE_NANOS, IDLE_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    /** Closes an idle stream, which would otherwise keep the connection open forever. */
    private void closeIfIdle() {
        if (callsAtLastIdleCheck == calls.acceptedCount() && calls.isEmpty()) {
            halfClose();
        }
        callsAtLastIdleCheck = calls.acceptedCount();
    }

    /** Half-closes the stream. Calls that were sent can still be answered. */
    private void halfClose() {
        if (state != State.CLOSED) {
            replaceableNanos = System.nanoTime();
            state = State.CLOSED;
            stream.halfClose();
        }
        calls.stopSending();
    }

    @Override
    public void onMessage(byte[] batch) {
        try {
            BatchCodec.read(batch, this::readAnswer, this::readEndsAfter);
            stream.request(1);
        } catch (IOException e) {
            stream.cancel("an answer cannot be read", e);
        }
        callbacks.wake();
    }

    private void readAnswer(CodedInputStream in) throws IOException {
        long id = 0;
        int result = 0;
        ByteString message = ByteString.EMPTY;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            switch (field) {
                case Answer.ID_FIELD_NUMBER -> id = in.readUInt64();
                case Answer.REPLY_FIELD_NUMBER, Answer.FAILURE_FIELD_NUMBER -> {
                    result = field;
                    message = in.readBytes();
                }
                case Answer.ALONE_FIELD_NUMBER -> {
                    result = field;
                    in.skipField(tag);
                }
                default -> in.skipField(tag);
            }
        }
        // The answer may be for a call that has timed out.
        StreamedCall<?, ?> call = calls.findSent(id);
        if (call != null) {
            complete(call, result, message);
        }
    }

    /** Completes a call. If its answer cannot be parsed, the call stays pending, and fails when the stream closes. */
    private void complete(StreamedCall<?, ?> call, int result, ByteString message) throws IOException {
        switch (result) {
            case Answer.REPLY_FIELD_NUMBER -> {
                call.parseReply(message);
                calls.complete(call);
            }
            case Answer.FAILURE_FIELD_NUMBER -> {
                call.setFailure(KvFailure.answer(ErrorDetail.parseFrom(message)));
                calls.complete(call);
            }
            case Answer.ALONE_FIELD_NUMBER -> {
                unaryCallsLeft.put(call.method, UNARY_CALLS_AFTER_LARGE_REPLY);
                calls.withdraw(call);
            }
            default -> throw new IOException("an answer without a result");
        }
    }

    private boolean readEndsAfter(int tag, CodedInputStream in) throws IOException {
        if (WireFormat.getTagFieldNumber(tag) != AnswerBatch.ENDS_AFTER_FIELD_NUMBER) {
            return false;
        }
        long last = in.readUInt64();
        halfClose();
        calls.withdrawIf(call -> call.id() > last);
        return true;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        long wait = 0;
        if (state == State.OPENING) {
            wait = status.getCode() == Status.Code.UNIMPLEMENTED ? RETRY_UNSUPPORTED_NANOS : RETRY_REFUSED_NANOS;
        }
        replaceableNanos = System.nanoTime() + wait;
        state = State.CLOSED;
        if (idleCheck != null) {
            idleCheck.cancel(false);
        }
        calls.close(GrpcErrors.silence(status, true));
    }
}
