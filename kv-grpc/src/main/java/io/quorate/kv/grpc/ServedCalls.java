package io.quorate.kv.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.api.Burst;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.ReplyQueue;
import io.quorate.kv.v1.AnswerBatch;
import io.quorate.kv.v1.Call;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteReply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The calls that one client sends over a stream. Each is admitted and handled like a single call.
 * Answers that arrive while others are written form the next batch.
 *
 * <p>No further batch is read while the connection has reached its limit of running calls. A call
 * counts until its answer is sent. All but the queue of answers belongs to one event loop.
 */
final class ServedCalls extends ServerCall.Listener<byte[]> {

    /** A larger reply would delay the replies behind it. */
    private static final int REPLY_BYTES_MAX = 1 << 20;

    private static final Map<String, KvMethod<?, ?>> METHODS =
            KvMethod.all().stream()
                    .filter(method -> !method.isStream())
                    .collect(Collectors.toUnmodifiableMap(KvMethod::name, Function.identity()));

    private final ServerCall<byte[], byte[]> stream;
    private final EventExecutor loop;
    private final KvAdmission admission;
    private final KvCaller caller;
    private final ServedConnection.Answer unread;
    private final CallCount calls;
    private final Consumer<ServedCalls> onEnd;
    private final ReplyQueue<StreamedAnswer> answers;
    private volatile boolean over;
    private long lastId;
    private int underWay;

    /** A batch that arrived when other streams had used up the limit; null if there is none. */
    private byte @Nullable [] held;

    private boolean reads;
    private boolean ends;

    /**
     * @param unread counts the answers that the client has not read
     * @param calls counts the calls of the connection
     * @param onEnd runs when the stream has ended
     */
    ServedCalls(
            ServerCall<byte[], byte[]> stream,
            EventExecutor loop,
            KvAdmission admission,
            KvCaller caller,
            ServedConnection.Answer unread,
            CallCount calls,
            Consumer<ServedCalls> onEnd) {
        this.stream = stream;
        this.loop = loop;
        this.admission = admission;
        this.caller = caller;
        this.unread = unread;
        this.calls = calls;
        this.onEnd = onEnd;
        this.answers = new ReplyQueue<>(loop, this::drain);
    }

    /** Confirms to the client that the node serves such streams, and begins to read. */
    void begin() {
        stream.sendHeaders(new Metadata());
        readOn();
    }

    /** Accepts no further calls, and ends the stream once the running ones are answered. */
    void end() {
        loop.execute(
                () -> {
                    if (!ends && !over) {
                        ends = true;
                        held = null;
                        stream.sendMessage(
                                AnswerBatch.newBuilder()
                                        .setEndsAfter(lastId)
                                        .build()
                                        .toByteArray());
                        drain();
                    }
                });
    }

    /** Handles the held batch, and requests another, as far as there is room. */
    private void readOn() {
        byte[] batch = held;
        if (batch != null && !over && calls.hasRoom()) {
            held = null;
            Burst.run(() -> take(batch));
        }
        if (over || reads || (ends && held == null)) {
            return;
        }
        if (!calls.hasRoom()) {
            calls.await(this::drain);
        } else if (!ends) {
            reads = true;
            stream.request(1);
        }
    }

    @Override
    public void onMessage(byte[] batch) {
        reads = false;
        if (!over && !ends) {
            held = batch;
            readOn();
        }
    }

    private void take(byte[] batch) {
        try {
            Batches.read(batch, this::readCall, (tag, in) -> false);
        } catch (IOException e) {
            over = true;
            stream.close(
                    Status.INVALID_ARGUMENT.withDescription("a batch cannot be read: " + e),
                    new Metadata());
        }
    }

    private void readCall(CodedInputStream in) throws IOException {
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
        underWay++;
        calls.begun();
        KvMethod<?, ?> known = METHODS.get(method);
        if (known == null) {
            answer(StreamedAnswer.alone(id));
        } else {
            serve(id, known, timeoutMillis, request);
        }
    }

    private <Q extends Message, A extends Message> void serve(
            long id, KvMethod<Q, A> method, long timeoutMillis, ByteString bytes) {
        Q request;
        try {
            request = Batches.parse(method.request(), bytes);
        } catch (IOException e) {
            answer(StreamedAnswer.failure(id, unreadable(e)));
            return;
        }
        KvCaller waiting =
                timeoutMillis > 0 ? caller.waiting(Duration.ofMillis(timeoutMillis)) : caller;
        admission
                .servedTo(waiting, method)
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
        // A write has had its effect, so the client must not make it again.
        if (size > REPLY_BYTES_MAX && !(reply instanceof WriteReply)) {
            return StreamedAnswer.alone(id);
        }
        return unread.fits(size)
                ? StreamedAnswer.reply(id, reply)
                : StreamedAnswer.failure(id, Overload.UNREAD.insteadOf(reply));
    }

    private void answer(StreamedAnswer answered) {
        if (!over) {
            answers.add(answered);
        }
    }

    private void drain() {
        while (!over && stream.isReady()) {
            List<StreamedAnswer> batch = Batches.gather(answers.pending());
            if (batch.isEmpty()) {
                break;
            }
            stream.sendMessage(Batches.write(batch));
            batch.forEach(answered -> unread.taken(answered.size()));
            forget(batch.size());
        }
        readOn();
        if (ends && underWay == 0 && held == null && !over) {
            over = true;
            stream.close(Status.OK, new Metadata());
        }
    }

    private void forget(int ended) {
        underWay -= ended;
        calls.ended(ended);
    }

    @Override
    public void onReady() {
        drain();
    }

    @Override
    public void onHalfClose() {
        ends = true;
        drain();
    }

    @Override
    public void onCancel() {
        onComplete();
    }

    @Override
    public void onComplete() {
        over = true;
        answers.pending().clear();
        unread.over();
        forget(underWay);
        onEnd.accept(this);
    }
}
