package io.quorate.client.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.client.group.PortMethod;
import io.quorate.group.v1.Call;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** A call in a {@link CallStream}, and its encoding as an item of a batch. */
final class StreamedCall<A extends Message> implements BatchCodec.Item {

    final long id;
    final CompletableFuture<A> reply = new CompletableFuture<>();
    private final PortMethod<?, A> method;
    private final Message request;
    private final int bytes;

    StreamedCall(long id, PortMethod<?, A> method, Message request) {
        this.id = id;
        this.method = method;
        this.request = request;
        this.bytes = CodedOutputStream.computeUInt64Size(Call.ID_FIELD_NUMBER, id)
                + CodedOutputStream.computeBytesSize(Call.METHOD_FIELD_NUMBER, method.name())
                + CodedOutputStream.computeMessageSize(Call.REQUEST_FIELD_NUMBER, request);
    }

    @Override
    public int bytes() {
        return bytes;
    }

    @Override
    public void writeTo(CodedOutputStream out) throws IOException {
        out.writeUInt64(Call.ID_FIELD_NUMBER, id);
        out.writeBytes(Call.METHOD_FIELD_NUMBER, method.name());
        out.writeMessage(Call.REQUEST_FIELD_NUMBER, request);
    }

    void onReply(ByteString message) throws IOException {
        reply.complete(BatchCodec.parse(method.reply(), message));
    }
}
