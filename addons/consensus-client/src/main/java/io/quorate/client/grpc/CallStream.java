package io.quorate.client.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.client.group.NoAnswer;
import io.quorate.client.group.PortMethod;
import io.quorate.group.v1.Answer;
import io.quorate.group.v1.CancelRequest;
import io.quorate.group.v1.Failure;
import io.quorate.group.v1.QueryRequest;
import io.quorate.support.QueuedOnce;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The stream that carries the calls of a connection, in their order. The calls of one turn of the loop form a batch.
 * Confined to the loop.
 *
 * <p>Calls wait for the replica's headers. So if it cannot be reached, or refuses the caller, they are known to have
 * had no effect.
 */
final class CallStream extends ClientCall.Listener<byte[]> {

    final ClientCall<byte[], byte[]> call;
    private final String endpoint;
    private final Consumer<Runnable> whenDisconnected;
    private final Transfers transfers;
    private final QueuedOnce flush;
    private final ArrayDeque<StreamedCall<?>> unsent = new ArrayDeque<>();
    private final Map<Long, StreamedCall<?>> sent = new LinkedHashMap<>();

    /** The size of a request that the replica is known to accept. A larger one might end the stream. */
    private int acceptedBytes = BatchCodec.BYTES_MAX;

    private long lastId;
    private boolean isWritable;
    private boolean isRetired;

    CallStream(
            String endpoint,
            ClientCall<byte[], byte[]> call,
            Executor loop,
            Transfers transfers,
            Consumer<Runnable> whenDisconnected) {
        this.transfers = transfers;
        this.endpoint = endpoint;
        this.call = call;
        this.whenDisconnected = whenDisconnected;
        this.flush = new QueuedOnce(loop, this::flush);
    }

    boolean takesCalls() {
        return !isRetired;
    }

    boolean fits(Message request) {
        return request.getSerializedSize() <= acceptedBytes;
    }

    /** Records that the replica has run this request, which has travelled outside the stream. */
    void onAccepted(Message request) {
        acceptedBytes = Math.max(acceptedBytes, request.getSerializedSize());
    }

    <A extends Message> CompletableFuture<A> add(PortMethod<?, A> method, Message request) {
        StreamedCall<A> pending = new StreamedCall<>(++lastId, method, request);
        unsent.add(pending);
        flush.request();
        if (request instanceof QueryRequest) {
            pending.reply.whenComplete((reply, failure) -> withdraw(pending));
        }
        return pending.reply;
    }

    /** Tells the replica of a query whose caller has given up. */
    private void withdraw(StreamedCall<?> query) {
        if (query.reply.isCancelled() && sent.containsKey(query.id) && isWritable) {
            add(PortMethod.CANCEL, CancelRequest.newBuilder().setCall(query.id).build());
        }
    }

    /** Ends the stream behind the calls that it has. */
    void retire() {
        isRetired = true;
        flush.request();
    }

    private void flush() {
        while (hasUnsent() && isWritable && call.isReady()) {
            List<StreamedCall<?>> batch = BatchCodec.gather(unsent);
            batch.removeIf(pending -> pending.reply.isDone());
            batch.forEach(pending -> sent.put(pending.id, pending));
            call.sendMessage(BatchCodec.write(batch));
        }
        if (isRetired && isWritable && unsent.isEmpty()) {
            isWritable = false;
            call.halfClose();
        }
    }

    /** Drops the first calls if their callers have given up. */
    private boolean hasUnsent() {
        while (!unsent.isEmpty() && unsent.getFirst().reply.isDone()) {
            unsent.removeFirst();
        }
        return !unsent.isEmpty();
    }

    @Override
    public void onHeaders(Metadata headers) {
        isWritable = true;
        call.request(2);
        whenDisconnected.accept(this::retire);
        flush();
    }

    @Override
    public void onReady() {
        flush();
    }

    @Override
    public void onMessage(byte[] batch) {
        // An empty batch says that a request is arriving.
        if (batch.length == 0) {
            transfers.onProgress();
        }
        try {
            BatchCodec.read(batch, this::readAnswer, (tag, in) -> false);
            call.request(1);
        } catch (IOException e) {
            isWritable = false;
            call.cancel("an answer cannot be read", e);
        }
    }

    /** If its answer cannot be parsed, a call stays pending, and fails when the stream closes. */
    private void readAnswer(CodedInputStream in) throws IOException {
        long id = 0;
        int outcome = 0;
        ByteString message = ByteString.EMPTY;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            switch (field) {
                case Answer.ID_FIELD_NUMBER -> id = in.readUInt64();
                case Answer.REPLY_FIELD_NUMBER, Answer.FAILURE_FIELD_NUMBER -> {
                    outcome = field;
                    message = in.readBytes();
                }
                default -> in.skipField(tag);
            }
        }
        StreamedCall<?> pending = sent.get(id);
        if (pending == null || outcome == 0) {
            throw new IOException("an answer without a call or an outcome");
        }
        if (outcome == Answer.REPLY_FIELD_NUMBER) {
            pending.onReply(message);
        } else {
            pending.reply.completeExceptionally(GroupMessages.failureOf(Failure.parseFrom(message)));
        }
        sent.remove(id);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        isRetired = true;
        isWritable = false;
        NoAnswer broken = NoAnswer.broken(endpoint, PortWire.reason(status), true);
        for (StreamedCall<?> pending : List.copyOf(sent.values())) {
            pending.reply.completeExceptionally(broken);
        }
        sent.clear();
        RuntimeException refusal = PortWire.failureOf(endpoint, status, trailers);
        while (!unsent.isEmpty()) {
            unsent.removeFirst().reply.completeExceptionally(refusal);
        }
    }
}
