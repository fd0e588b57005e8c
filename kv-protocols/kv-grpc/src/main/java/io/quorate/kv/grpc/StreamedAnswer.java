package io.quorate.kv.grpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.kv.v1.Answer;
import io.quorate.kv.v1.ErrorDetail;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a call on the gRPC stream that carries many calls: a reply, a failure, or the instruction to repeat the
 * call as a unary call.
 */
record StreamedAnswer(long id, int field, @Nullable Message result, int bytes) implements BatchCodec.Item {

    static StreamedAnswer reply(long id, Message reply) {
        return of(id, Answer.REPLY_FIELD_NUMBER, reply);
    }

    static StreamedAnswer failure(long id, ErrorDetail detail) {
        return of(id, Answer.FAILURE_FIELD_NUMBER, detail);
    }

    private static StreamedAnswer of(long id, int field, Message result) {
        return new StreamedAnswer(
                id,
                field,
                result,
                CodedOutputStream.computeUInt64Size(Answer.ID_FIELD_NUMBER, id)
                        + CodedOutputStream.computeMessageSize(field, result));
    }

    static StreamedAnswer alone(long id) {
        int field = Answer.ALONE_FIELD_NUMBER;
        return new StreamedAnswer(
                id,
                field,
                null,
                CodedOutputStream.computeUInt64Size(Answer.ID_FIELD_NUMBER, id)
                        + CodedOutputStream.computeBoolSize(field, true));
    }

    /** The size of the reply; 0 if the answer is not a reply. */
    int size() {
        return field == Answer.REPLY_FIELD_NUMBER && result != null ? result.getSerializedSize() : 0;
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
