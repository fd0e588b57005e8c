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
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stream that carries many calls of one connection. Calls that arrive while it writes form the
 * next batch.
 *
 * <p>It takes calls once the node has shown that it serves such streams. When it ends, calls that
 * it has not sent are made as single calls; those that it has sent may have had an effect.
 *
 * <p>All but the queue of new calls belongs to one event loop.
 */
final class CallStream extends ClientCall.Listener<byte[]> {

    private enum State {
        OPENING,
        OPEN,
        OVER
    }

    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** After this time, a node without such streams is asked again: it may have been upgraded. */
    private static final long UNKNOWN_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int ALONE_NEXT = 100;

    private final EventLoop loop;
    private final String node;
    private final ClientCall<byte[], byte[]> stream;

    private final Callbacks callbacks;
    private final PendingCalls<StreamedCall<?, ?>> calls;

    /** By method, the number of next calls to make as single calls. */
    private final Map<KvMethod<?, ?>, Integer> aloneNext = new ConcurrentHashMap<>();

    private volatile State state = State.OPENING;

    /** Since when another stream may take its place, once it is over. */
    private volatile long replaceableNanos;

    private long callsAtLastIdleCheck;
    private @Nullable ScheduledFuture<?> idleCheck;

    private CallStream(
            Channel channel,
            EventLoop loop,
            Callbacks callbacks,
            Consumer<StreamedCall<?, ?>> alone) {
        this.loop = loop;
        this.node = channel.authority();

        this.callbacks = callbacks;

        this.stream = channel.newCall(Batches.STREAM, CallOptions.DEFAULT.withExecutor(loop));
        this.calls = new PendingCalls<>(loop, callbacks, this::send, alone);
    }

    /**
     * Begins to open a stream.
     *
     * @param callbacks runs the callbacks of callers
     * @param alone makes a call without a stream
     */
    static CallStream open(
            Channel channel,
            EventLoop loop,
            Callbacks callbacks,
            Consumer<StreamedCall<?, ?>> alone) {
        CallStream made = new CallStream(channel, loop, callbacks, alone);
        loop.execute(made::begin);
        return made;
    }

    // ---- by any thread ----

    /** Whether it takes calls. */
    boolean isOpen() {
        return state == State.OPEN;
    }

    /**
     * Whether this stream carries a call of a method. After a reply that was too large for the
     * stream, the next calls of that method are single calls: otherwise the node would handle each
     * of them twice.
     */
    boolean takes(KvMethod<?, ?> method) {
        return aloneNext.computeIfPresent(method, (m, left) -> left == 1 ? null : left - 1) == null;
    }

    /** Whether it is over, and another one may be tried. */
    boolean isReplaceable() {
        return state == State.OVER && System.nanoTime() - replaceableNanos >= 0;
    }

    /** Makes a call; the result is that of {@link GrpcConnection#call}. */
    <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        StreamedCall<Q, A> call = new StreamedCall<>(method, request, timeoutNanos);
        calls.submit(call);
        return call.future();
    }

    // ---- by the event loop ----

    private void begin() {
        try {
            stream.start(this, new Metadata());
            stream.request(2);
        } catch (RuntimeException e) {
            // As where a call cannot begin: see GrpcConnection.
            onClose(Status.fromThrowable(e), new Metadata());
        }
    }

    private void send() {
        while (!calls.unsent().isEmpty() && stream.isReady()) {
            List<StreamedCall<?, ?>> batch = Batches.gather(calls.unsent());
            batch.forEach(calls::markSent);
            stream.sendMessage(Batches.write(batch));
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
            idleCheck =
                    loop.scheduleWithFixedDelay(
                            this::endIfIdle, IDLE_NANOS, IDLE_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    /** An open stream would keep the connection open for ever. */
    private void endIfIdle() {
        if (callsAtLastIdleCheck == calls.acceptedCount() && calls.isEmpty()) {
            leave();
        }
        callsAtLastIdleCheck = calls.acceptedCount();
    }

    /** Accepts and sends no further calls; calls that were sent may still be answered. */
    private void leave() {
        if (state != State.OVER) {
            replaceableNanos = System.nanoTime();
            state = State.OVER;
            stream.halfClose();
        }
        calls.stopSending();
    }

    @Override
    public void onMessage(byte[] batch) {
        try {
            Batches.read(batch, this::readAnswer, this::readEnd);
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
        // An abandoned call may still be answered.
        StreamedCall<?, ?> call = calls.findSent(id);
        if (call != null) {
            take(call, result, message);
        }
    }

    /** Ends a call. If its answer cannot be read, it stays among the sent calls. */
    private void take(StreamedCall<?, ?> call, int result, ByteString message) throws IOException {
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
                aloneNext.put(call.method, ALONE_NEXT);
                calls.withdraw(call);
            }
            default -> throw new IOException("an answer without a result");
        }
    }

    private boolean readEnd(int tag, CodedInputStream in) throws IOException {
        if (WireFormat.getTagFieldNumber(tag) != AnswerBatch.ENDS_AFTER_FIELD_NUMBER) {
            return false;
        }
        long last = in.readUInt64();
        leave();
        calls.withdrawIf(call -> call.id() > last);
        return true;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        long wait = 0;
        if (state == State.OPENING) {
            wait = status.getCode() == Status.Code.UNIMPLEMENTED ? UNKNOWN_NANOS : REFUSED_NANOS;
        }
        replaceableNanos = System.nanoTime() + wait;
        state = State.OVER;
        if (idleCheck != null) {
            idleCheck.cancel(false);
        }
        calls.close(ErrorDetails.silence(status, true, node));
    }
}
