package io.quorate.kv.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.PendingCall;
import io.quorate.kv.v1.Call;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** A call in a {@link CallStream}, and its encoding as an item of a batch. */
final class StreamedCall<Q extends Message, A extends Message> extends PendingCall<A> implements BatchCodec.Item {

    final KvMethod<Q, A> method;
    final Q request;

    private long timeoutMillis;
    private int bytes;

    StreamedCall(KvMethod<Q, A> method, Q request, long timeoutNanos) {
        super(timeoutNanos);
        this.method = method;
        this.request = request;
    }

    /**
     * The encoded size of this call. The first invocation, just before the call is written, also fixes the remaining
     * timeout that is sent to the node.
     */
    @Override
    public int bytes() {
        if (bytes == 0) {
            measure();
        }
        return bytes;
    }

    private void measure() {
        long left = Math.max(0, deadlineNanos() - System.nanoTime());
        // Rounded up, so that the node does not time out before the client does.
        timeoutMillis = TimeUnit.NANOSECONDS.toMillis(left) + 1;
        bytes = CodedOutputStream.computeUInt64Size(Call.ID_FIELD_NUMBER, id())
                + CodedOutputStream.computeStringSize(Call.METHOD_FIELD_NUMBER, method.name())
                + CodedOutputStream.computeUInt64Size(Call.TIMEOUT_MILLIS_FIELD_NUMBER, timeoutMillis)
                + CodedOutputStream.computeMessageSize(Call.REQUEST_FIELD_NUMBER, request);
    }

    @Override
    public void writeTo(CodedOutputStream out) throws IOException {
        out.writeUInt64(Call.ID_FIELD_NUMBER, id());
        out.writeString(Call.METHOD_FIELD_NUMBER, method.name());
        out.writeUInt64(Call.TIMEOUT_MILLIS_FIELD_NUMBER, timeoutMillis);
        out.writeMessage(Call.REQUEST_FIELD_NUMBER, request);
    }

    void parseReply(ByteString message) throws IOException {
        setReply(BatchCodec.parse(method.reply(), message));
    }
}
