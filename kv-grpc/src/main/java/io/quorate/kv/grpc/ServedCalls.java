package io.quorate.kv.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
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
import io.quorate.kv.protocol.SharedTask;
import io.quorate.kv.v1.Answer;
import io.quorate.kv.v1.AnswerBatch;
import io.quorate.kv.v1.Call;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteReply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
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
    private final Queue<Answered> answers = new ConcurrentLinkedQueue<>();
    private final SharedTask drain = new SharedTask(Burst::atEnd, this::inLoop, this::drain);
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
            answer(Answered.alone(id));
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
            answer(Answered.failure(id, unreadable(e)));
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

    private Answered result(long id, @Nullable Message reply, @Nullable Throwable failure) {
        if (reply == null) {
            Throwable why = failure == null ? new IllegalStateException("no reply") : failure;
            return Answered.failure(id, KvFailure.of(why).detail());
        }
        int size = reply.getSerializedSize();
        // A write has had its effect, so the client must not make it again.
        if (size > REPLY_BYTES_MAX && !(reply instanceof WriteReply)) {
            return Answered.alone(id);
        }
        return unread.fits(size)
                ? Answered.reply(id, reply)
                : Answered.failure(id, Overload.UNREAD.insteadOf(reply));
    }

    private void answer(Answered answered) {
        if (over) {
            return;
        }
        answers.add(answered);
        drain.request();
    }

    private void inLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            // The node has ended, and its connections with it.
            over = true;
        }
    }

    private void drain() {
        while (!over && stream.isReady()) {
            List<Answered> batch = Batches.gather(answers);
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
        answers.clear();
        unread.over();
        forget(underWay);
        onEnd.accept(this);
    }

    /**
     * The answer to a call: a reply, a failure, or neither if the client must repeat it as a single
     * call.
     */
    private record Answered(long id, int field, @Nullable Message result, int bytes)
            implements Batches.Item {

        static Answered reply(long id, Message reply) {
            return of(id, Answer.REPLY_FIELD_NUMBER, reply);
        }

        static Answered failure(long id, ErrorDetail detail) {
            return of(id, Answer.FAILURE_FIELD_NUMBER, detail);
        }

        private static Answered of(long id, int field, Message result) {
            return new Answered(
                    id,
                    field,
                    result,
                    CodedOutputStream.computeUInt64Size(Answer.ID_FIELD_NUMBER, id)
                            + CodedOutputStream.computeMessageSize(field, result));
        }

        static Answered alone(long id) {
            int field = Answer.ALONE_FIELD_NUMBER;
            return new Answered(
                    id,
                    field,
                    null,
                    CodedOutputStream.computeUInt64Size(Answer.ID_FIELD_NUMBER, id)
                            + CodedOutputStream.computeBoolSize(field, true));
        }

        /** The size of its reply; 0 if it has none. */
        int size() {
            return field == Answer.REPLY_FIELD_NUMBER && result != null
                    ? result.getSerializedSize()
                    : 0;
        }

        @Override
        public void writeTo(CodedOutputStream out) throws IOException {
            out.writeUInt64(Answer.ID_FIELD_NUMBER, id);
            if (result == null) {
                out.writeBool(field, true);
            } else {
                out.writeMessage(field, result);
            }
        }
    }
}
