package io.quorate.kv.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.Overload;
import io.quorate.kv.protocol.ReplyQueue;
import io.quorate.kv.v1.AnswerBatch;
import io.quorate.kv.v1.Call;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteReply;
import io.quorate.support.Burst;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The node's side of the bidirectional stream that carries many calls. Each call is authorized and executed like a
 * unary call. Answers that complete while a batch is being written form the next batch.
 *
 * <p>The stream stops reading while the connection is at its limit of calls in flight. A call counts until its answer
 * is sent. Except for the queue of answers, the state is confined to one event loop.
 */
final class ServedCalls extends ServerCall.Listener<byte[]> {

    /**
     * The largest reply that is sent over the stream. A larger reply would delay the replies behind it, so the client
     * must fetch it with a unary call.
     */
    private static final int REPLY_BYTES_MAX = 1 << 20;

    private static final Map<String, KvMethod<?, ?>> METHODS = KvMethod.all().stream()
            .filter(method -> !method.isStream())
            .collect(Collectors.toUnmodifiableMap(KvMethod::name, Function.identity()));

    private final ServerCall<byte[], byte[]> stream;
    private final EventExecutor loop;
    private final KvAdmission admission;
    private final KvCaller caller;
    private final ServedConnection.UnreadBytes unread;
    private final CallLimit calls;
    private final BufferLimit.Share memory;

    /**
     * The callback with which {@link CallLimit} resumes this stream. It is always the same object, so that it is
     * recognized if it is already queued.
     */
    private final Runnable resume = this::drain;

    private final Consumer<ServedCalls> onEnd;
    private final ReplyQueue<StreamedAnswer> answers;
    private volatile boolean closed;
    private long lastId;
    private int inFlight;

    /** The total memory that is counted for the calls in flight. */
    private long inFlightBytes;

    /** A batch that arrived while other streams had used up the call limit; null if there is none. */
    private byte @Nullable [] held;

    private boolean readRequested;
    private boolean draining;

    /** @param onEnd runs when the stream has ended */
    ServedCalls(
            ServerCall<byte[], byte[]> stream,
            EventExecutor loop,
            KvAdmission admission,
            KvCaller caller,
            ServedConnection connection,
            Consumer<ServedCalls> onEnd) {
        this.stream = stream;
        this.loop = loop;
        this.admission = admission;
        this.caller = caller;
        BufferLimit buffers =
                admission.budgetOf(caller).map(ClientBudget::buffers).orElseGet(connection::buffers);
        this.unread = connection.new UnreadBytes(buffers);
        this.calls = connection.calls();
        this.memory = connection.openShare(buffers, () -> !stream.isReady());
        this.onEnd = onEnd;
        this.answers = new ReplyQueue<>(loop, this::drain);
    }

    /** Sends the headers, which show the client that the node supports the stream, and starts reading. */
    void begin() {
        stream.sendHeaders(new Metadata());
        resumeReading();
    }

    /** Stops accepting calls, and closes the stream once the calls in flight are answered. */
    void end() {
        loop.execute(() -> {
            if (!draining && !closed) {
                draining = true;
                held = null;
                stream.sendMessage(
                        AnswerBatch.newBuilder().setEndsAfter(lastId).build().toByteArray());
                drain();
            }
        });
    }

    /**
     * Executes the batch in {@link #held}, if any, and requests the next batch. Both steps wait while the connection is
     * at its call limit.
     */
    private void resumeReading() {
        byte[] batch = held;
        if (batch != null && !closed && calls.isBelowLimit()) {
            held = null;
            Burst.run(() -> executeBatch(batch));
        }
        if (closed || readRequested || (draining && held == null)) {
            return;
        }
        if (!calls.isBelowLimit()) {
            calls.await(resume);
        } else if (!draining) {
            readRequested = true;
            stream.request(1);
        }
    }

    @Override
    public void onMessage(byte[] batch) {
        readRequested = false;
        if (!closed && !draining) {
            held = batch;
            resumeReading();
        }
    }

    private void executeBatch(byte[] batch) {
        int before = inFlight;
        boolean fits = memory.tryAdd(batch.length);
        inFlightBytes += fits ? batch.length : 0;
        try {
            BatchCodec.read(batch, in -> readCall(in, fits), (tag, in) -> false);
        } catch (IOException e) {
            closed = true;
            stream.close(Status.INVALID_ARGUMENT.withDescription("a batch cannot be read: " + e), new Metadata());
        }
        long callBytes = (long) (inFlight - before) * BufferLimit.CALL_BYTES;
        memory.add(callBytes);
        inFlightBytes += callBytes;
    }

    private void readCall(CodedInputStream in, boolean fits) throws IOException {
        long id = 0;
        long timeoutMillis = 0;
        String method = "";
        ByteString request = ByteString.EMPTY;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case Call.ID_FIELD_NUMBER -> id = in.readUInt64();
                case Call.METHOD_FIELD_NUMBER -> method = in.readString();
                case Call.TIMEOUT_MILLIS_FIELD_NUMBER -> timeoutMillis = in.readUInt64();
                case Call.REQUEST_FIELD_NUMBER -> request = in.readBytes();
                default -> in.skipField(tag);
            }
        }
        lastId = id;
        inFlight++;
        calls.onCallStarted();
        KvMethod<?, ?> known = METHODS.get(method);
        if (known == null) {
            answer(StreamedAnswer.alone(id));
        } else if (!fits) {
            answer(StreamedAnswer.failure(id, Overload.MEMORY.detail()));
        } else {
            serve(id, known, timeoutMillis, request);
        }
    }

    private <Q extends Message, A extends Message> void serve(
            long id, KvMethod<Q, A> method, long timeoutMillis, ByteString bytes) {
        Q request;
        try {
            request = BatchCodec.parse(method.request(), bytes);
        } catch (IOException e) {
            answer(StreamedAnswer.failure(id, unreadable(e)));
            return;
        }
        KvCaller waiting = timeoutMillis > 0 ? caller.waiting(Duration.ofMillis(timeoutMillis)) : caller;
        admission
                .servedTo(waiting, method, () -> closed)
                .call(method, request)
                .whenComplete((reply, failure) -> answer(result(id, reply, failure)));
    }

    private static ErrorDetail unreadable(IOException why) {
        return ErrorDetail.newBuilder()
                .setCode(KvErrorCode.INVALID_OPERATION)
                .setMessage("the request cannot be read: " + why.getMessage())
                .build();
    }

    private StreamedAnswer result(long id, @Nullable Message reply, @Nullable Throwable failure) {
        if (reply == null) {
            Throwable why = failure == null ? new IllegalStateException("no reply") : failure;
            return StreamedAnswer.failure(id, KvFailure.of(why).detail());
        }
        int size = reply.getSerializedSize();
        // Instead of a large reply, tell the client to repeat the request as a unary call. Writes
        // are exempt: a write has already taken effect, and must not be repeated.
        if (size > REPLY_BYTES_MAX && !(reply instanceof WriteReply)) {
            return StreamedAnswer.alone(id);
        }
        return unread.reserve(size)
                .map(overload -> StreamedAnswer.failure(id, overload.insteadOf(reply)))
                .orElseGet(() -> StreamedAnswer.reply(id, reply));
    }

    private void answer(StreamedAnswer answered) {
        if (!closed) {
            answers.add(answered);
        }
    }

    private void drain() {
        while (!closed && stream.isReady()) {
            List<StreamedAnswer> batch = BatchCodec.gather(answers.pending());
            if (batch.isEmpty()) {
                break;
            }
            stream.sendMessage(BatchCodec.write(batch));
            batch.forEach(answered -> unread.release(answered.size()));
            releaseCalls(batch.size());
        }
        resumeReading();
        if (draining && inFlight == 0 && held == null && !closed) {
            closed = true;
            stream.close(Status.OK, new Metadata());
        }
    }

    /**
     * Releases the memory of calls that have ended. Sizes are not tracked per call, so each call releases the average.
     */
    private void releaseCalls(int ended) {
        long bytes = ended == inFlight ? inFlightBytes : inFlightBytes / inFlight * ended;
        memory.add(-bytes);
        inFlightBytes -= bytes;
        inFlight -= ended;
        calls.onCallsEnded(ended);
    }

    @Override
    public void onReady() {
        drain();
    }

    @Override
    public void onHalfClose() {
        draining = true;
        drain();
    }

    @Override
    public void onCancel() {
        onComplete();
    }

    @Override
    public void onComplete() {
        closed = true;
        answers.pending().clear();
        unread.close();
        releaseCalls(inFlight);
        memory.close();
        onEnd.accept(this);
    }
}
