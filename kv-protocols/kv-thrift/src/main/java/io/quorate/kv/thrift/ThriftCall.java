package io.quorate.kv.thrift;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.PendingCall;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.transport.TMemoryBuffer;

/** A call on a {@link ThriftLink}, with its request already encoded. */
final class ThriftCall<A extends Message> extends PendingCall<A> {

    private final int sequenceId;
    private final KvMethod<?, A> method;
    private final TMemoryBuffer request;

    ThriftCall(int sequenceId, KvMethod<?, A> method, TMemoryBuffer request, long timeoutNanos) {
        super(timeoutNanos);
        this.sequenceId = sequenceId;
        this.method = method;
        this.request = request;
    }

    /** Thrift's sequence id, which the calling thread has encoded into the request. */
    @Override
    public long id() {
        return sequenceId;
    }

    TMemoryBuffer request() {
        return request;
    }

    /**
     * Records the outcome from the node's response.
     *
     * @throws TException if the response cannot be decoded; the call has then failed
     */
    void readResponse(ThriftFrame response) throws TException {
        try {
            if (response.message().type == TMessageType.EXCEPTION) {
                setFailure(failure(TApplicationException.readFrom(response.body())));
            } else {
                setReply(CallCodec.readResult(response.body(), method));
            }
        } catch (KvFailure failure) {
            setFailure(failure);
        } catch (TException | RuntimeException e) {
            String reason = "its answer cannot be read: " + e.getMessage();
            setFailure(KvFailure.silence(KvErrorCode.INTERNAL, reason, true));
            throw e;
        }
    }

    private static KvFailure failure(TApplicationException exception) {
        boolean unknownMethod = exception.getType() == TApplicationException.UNKNOWN_METHOD;
        return KvFailure.answer(
                unknownMethod ? KvErrorCode.INVALID_UNSUPPORTED : KvErrorCode.INTERNAL,
                String.valueOf(exception.getMessage()),
                !unknownMethod);
    }
}
