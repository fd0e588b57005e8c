package io.quorate.admin.port;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.admin.wire.Role;
import io.quorate.group.v1.Call;
import io.quorate.group.v1.CancelReply;
import io.quorate.group.v1.CancelRequest;
import io.quorate.support.Burst;
import io.quorate.support.QueuedOnce;
import io.quorate.support.session.CallerFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The stream that carries many calls. Each is authorized and run like a unary call. Replies that complete while a batch
 * is being written form the next batch.
 */
final class ServedStream extends ServedCall {

    private static final String CANCEL = "Cancel";
    private static final Parser<CancelRequest> CANCEL_REQUESTS =
            DiscardUnknownFieldsParser.wrap(CancelRequest.parser());

    private record Request(long id, String method, ByteString body) {}

    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final QueuedOnce flush;
    private int unanswered;

    /** The memory of the replies that gRPC may still hold. */
    private long writtenBytes;

    private boolean isHalfClosed;

    ServedStream(Port port, ServerCall<byte[], byte[]> call, Metadata headers) {
        super(port, call, headers);
        this.flush = new QueuedOnce(
                task -> {
                    Runnable dispatch = () -> port.loop().execute(task);
                    if (!Burst.atEnd(dispatch)) {
                        dispatch.run();
                    }
                },
                this::onReady);
    }

    @Override
    void begin() {
        call.sendHeaders(new Metadata());
        call.request(Integer.MAX_VALUE);
        port.memory().whileArriving(call.getAttributes(), () -> port.loop().execute(this::sendHeartbeat));
    }

    /** A client cannot see its bytes flow, and its probe would wait behind them. */
    private void sendHeartbeat() {
        if (!hasEnded() && call.isReady()) {
            call.sendMessage(new byte[0]);
        }
    }

    @Override
    public void onMessage(byte[] batch) {
        if (hasEnded()) {
            return;
        }
        call.request(1);
        List<Request> requests = new ArrayList<>();
        try {
            BatchCodec.read(batch, in -> requests.add(read(in)), (tag, in) -> false);
        } catch (IOException e) {
            fail(CallerFailure.unknown(CallerFailure.Code.INVALID, "a batch cannot be read: " + e.getMessage()));
            return;
        }
        unanswered += requests.size();
        Map<Role, String> admitted = new EnumMap<>(Role.class);
        Burst.run(() -> requests.forEach(request -> run(request, admitted)));
    }

    private static Request read(CodedInputStream in) throws IOException {
        long id = 0;
        String method = "";
        ByteString body = ByteString.EMPTY;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case Call.ID_FIELD_NUMBER -> id = in.readUInt64();
                case Call.METHOD_FIELD_NUMBER -> method = in.readString();
                case Call.REQUEST_FIELD_NUMBER -> body = in.readBytes();
                default -> in.skipField(tag);
            }
        }
        return new Request(id, method, body);
    }

    private void run(Request request, Map<Role, String> admitted) {
        if (request.method.equals(CANCEL)) {
            send(cancel(request));
            return;
        }
        run(
                request.id,
                request.method,
                request.body,
                role -> admitted.computeIfAbsent(role, needed -> user(needed, request.method)),
                this::send);
    }

    /** A cancellation frees memory, so it is not refused for the lack of it. */
    private Reply cancel(Request request) {
        try {
            cancel(GroupCalls.parse(CANCEL_REQUESTS, request.body).getCall());
            return counted(new Reply(request.id, CancelReply.getDefaultInstance()), CANCEL);
        } catch (CallerFailure unreadable) {
            return failed(request.id, unreadable);
        }
    }

    private void send(Reply reply) {
        replies.add(reply);
        flush.request();
    }

    @Override
    public void onReady() {
        while (!hasEnded() && call.isReady()) {
            unread.add(-writtenBytes);
            List<Reply> batch = BatchCodec.gather(replies);
            writtenBytes = batch.stream().mapToLong(Reply::heapBytes).sum();
            if (batch.isEmpty()) {
                break;
            }
            unanswered -= batch.size();
            call.sendMessage(BatchCodec.write(batch));
        }
        if (hasEnded()) {
            replies.clear();
        } else if (isHalfClosed && unanswered == 0) {
            end();
        }
    }

    @Override
    public void onHalfClose() {
        isHalfClosed = true;
        onReady();
    }

    @Override
    public void onComplete() {
        super.onComplete();
        replies.clear();
    }
}
