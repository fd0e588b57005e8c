package io.quorate.kv.thrift;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.v1.ErrorDetail;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TField;
import org.apache.thrift.protocol.TProtocol;
import org.apache.thrift.protocol.TProtocolUtil;
import org.apache.thrift.protocol.TStruct;
import org.apache.thrift.protocol.TType;

/** Encodes and decodes the argument and result structs of the service's functions. */
final class CallCodec {

    private static final short REQUEST = 1;
    private static final short TIMEOUT_MILLIS = 2;
    private static final short AUTH_TOKEN = 3;
    private static final short CLUSTER = 4;
    private static final short SUCCESS = 0;
    private static final short FAILURE = 1;

    private static final Map<String, KvMethod<?, ?>> BY_FUNCTION = new LinkedHashMap<>();

    static {
        KvMethod.all().forEach(method -> BY_FUNCTION.put(function(method), method));
    }

    private CallCodec() {}

    /** The method's name in Thrift, such as {@code readVersion}. */
    static String function(KvMethod<?, ?> method) {
        return Character.toLowerCase(method.name().charAt(0)) + method.name().substring(1);
    }

    static Optional<KvMethod<?, ?>> method(String function) {
        return Optional.ofNullable(BY_FUNCTION.get(function));
    }

    /**
     * The decoded arguments of a call.
     *
     * @param timeoutMillis 0 for no limit
     * @param cluster empty for any
     */
    record Arguments<Q>(Q request, long timeoutMillis, Optional<KvToken> token, String cluster) {}

    static void writeArguments(
            TProtocol out, Message request, long timeoutMillis, Optional<KvToken> token, String cluster)
            throws TException {
        out.writeStructBegin(new TStruct("args"));
        out.writeFieldBegin(new TField("request", TType.STRUCT, REQUEST));
        StructCodec.write(request, out);
        out.writeFieldEnd();
        out.writeFieldBegin(new TField("timeout_millis", TType.I64, TIMEOUT_MILLIS));
        out.writeI64(timeoutMillis);
        out.writeFieldEnd();
        if (token.isPresent()) {
            out.writeFieldBegin(new TField("auth_token", TType.STRING, AUTH_TOKEN));
            out.writeString(token.get().secret());
            out.writeFieldEnd();
        }
        if (!cluster.isEmpty()) {
            out.writeFieldBegin(new TField("cluster", TType.STRING, CLUSTER));
            out.writeString(cluster);
            out.writeFieldEnd();
        }
        out.writeFieldStop();
        out.writeStructEnd();
    }

    // A message's builder builds messages of the same type.
    @SuppressWarnings("unchecked")
    static <Q extends Message> Arguments<Q> readArguments(TProtocol in, KvMethod<Q, ?> method) throws TException {
        Message.Builder request = method.request().newBuilderForType();
        long timeoutMillis = 0;
        Optional<KvToken> token = Optional.empty();
        String cluster = "";
        in.readStructBegin();
        for (TField field = in.readFieldBegin(); field.type != TType.STOP; field = in.readFieldBegin()) {
            if (field.id == REQUEST && field.type == TType.STRUCT) {
                StructCodec.read(in, request);
            } else if (field.id == TIMEOUT_MILLIS && field.type == TType.I64) {
                timeoutMillis = Math.max(0, in.readI64());
            } else if (field.id == AUTH_TOKEN && field.type == TType.STRING) {
                // Some languages send an absent string as an empty one.
                token = Optional.of(in.readString())
                        .filter(shown -> !shown.isEmpty())
                        .map(KvToken::shown);
            } else if (field.id == CLUSTER && field.type == TType.STRING) {
                cluster = in.readString();
            } else {
                TProtocolUtil.skip(in, field.type, StructCodec.DEPTH_MAX);
            }
            in.readFieldEnd();
        }
        in.readStructEnd();
        return new Arguments<>((Q) request.build(), timeoutMillis, token, cluster);
    }

    static void writeSuccess(TProtocol out, Message reply) throws TException {
        writeResult(out, "success", SUCCESS, reply);
    }

    static void writeFailure(TProtocol out, ErrorDetail detail) throws TException {
        writeResult(out, "failure", FAILURE, detail);
    }

    private static void writeResult(TProtocol out, String name, short id, Message message) throws TException {
        out.writeStructBegin(new TStruct("result"));
        out.writeFieldBegin(new TField(name, TType.STRUCT, id));
        StructCodec.write(message, out);
        out.writeFieldEnd();
        out.writeFieldStop();
        out.writeStructEnd();
    }

    /**
     * Reads the result of a function.
     *
     * @throws KvFailure if the node returned an error
     * @throws TException if the result is malformed
     */
    // A message's builder builds messages of the same type.
    @SuppressWarnings("unchecked")
    static <A extends Message> A readResult(TProtocol in, KvMethod<?, A> method) throws TException {
        Message.Builder reply = method.reply().newBuilderForType();
        ErrorDetail.Builder detail = ErrorDetail.newBuilder();
        boolean succeeded = false;
        boolean failed = false;
        in.readStructBegin();
        for (TField field = in.readFieldBegin(); field.type != TType.STOP; field = in.readFieldBegin()) {
            if (field.id == SUCCESS && field.type == TType.STRUCT) {
                StructCodec.read(in, reply);
                succeeded = true;
            } else if (field.id == FAILURE && field.type == TType.STRUCT) {
                StructCodec.read(in, detail);
                failed = true;
            } else {
                TProtocolUtil.skip(in, field.type, StructCodec.DEPTH_MAX);
            }
            in.readFieldEnd();
        }
        in.readStructEnd();
        if (failed) {
            throw KvFailure.answer(detail.build());
        }
        if (!succeeded) {
            throw new TApplicationException(TApplicationException.MISSING_RESULT, method + " has no result");
        }
        return (A) reply.build();
    }
}
