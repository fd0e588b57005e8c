package io.quorate.client.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.admin.wire.Headers;
import io.quorate.client.channel.BytesMarshaller;
import io.quorate.client.channel.Channels;
import io.quorate.client.group.NoAnswer;
import io.quorate.client.group.PortMethod;
import io.quorate.group.v1.Failure;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import io.quorate.support.session.CallerFailure;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The methods, headers and statuses of the client port, as gRPC carries them. */
final class PortWire {

    static final MethodDescriptor<byte[], byte[]> STREAM =
            method("Stream", MethodDescriptor.MethodType.BIDI_STREAMING, new BytesMarshaller(), new BytesMarshaller());

    static final MethodDescriptor<FeedRequest, FeedReply> FEED = method(
            "Feed",
            MethodDescriptor.MethodType.SERVER_STREAMING,
            ProtoUtils.marshaller(FeedRequest.getDefaultInstance()),
            ProtoUtils.marshaller(FeedReply.getDefaultInstance()));

    static final MethodDescriptor<FeedRequest, FeedReply> PACED_FEED = method(
            "PacedFeed",
            MethodDescriptor.MethodType.BIDI_STREAMING,
            FEED.getRequestMarshaller(),
            FEED.getResponseMarshaller());

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of(Headers.AUTHORIZATION, Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<byte[]> ERROR = Metadata.Key.of(Headers.ERROR, Metadata.BINARY_BYTE_MARSHALLER);

    /** gRPC's own error for an oversized message has no status code of its own. */
    private static final Pattern TOO_LARGE = Pattern.compile("gRPC message exceeds maximum size (\\d{1,10}):");

    private PortWire() {}

    private static <Q, A> MethodDescriptor<Q, A> method(
            String name,
            MethodDescriptor.MethodType type,
            MethodDescriptor.Marshaller<Q> requests,
            MethodDescriptor.Marshaller<A> replies) {
        return MethodDescriptor.newBuilder(requests, replies)
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(GroupMessages.SERVICE, name))
                .build();
    }

    static <Q extends Message, A extends Message> MethodDescriptor<Q, A> unary(PortMethod<Q, A> method, Q request) {
        return method(
                method.name().toStringUtf8(),
                MethodDescriptor.MethodType.UNARY,
                ProtoUtils.marshaller(request),
                ProtoUtils.marshaller(method.reply()));
    }

    static Metadata headers(String token) {
        Metadata headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(AUTHORIZATION, Headers.bearer(token));
        }
        return headers;
    }

    /**
     * The failure, for what was never sent on it, of a stream that has ended. A port that has no room for the stream
     * counts as unreachable, so that another is tried.
     */
    static RuntimeException failureOf(String endpoint, Status status, Metadata trailers) {
        Optional<CallerFailure> answer =
                answerIn(trailers).filter(failure -> failure.code() != CallerFailure.Code.OVERLOADED);
        return answer.isPresent() ? answer.get() : NoAnswer.broken(endpoint, reason(status), false);
    }

    /** The failure that the replica has sent, if it has. */
    static Optional<CallerFailure> answerIn(Metadata trailers) {
        byte[] sent = trailers.get(ERROR);
        try {
            return sent == null ? Optional.empty() : Optional.of(GroupMessages.failureOf(Failure.parseFrom(sent)));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    static String reason(Status status) {
        return status.getCode() == Status.Code.UNIMPLEMENTED
                ? "it is no client port; the admin port and the port for peers take no such calls"
                : status.getCode() + ": " + Channels.reason(status);
    }

    /** The size limit of a message, if exceeding it has ended a call. */
    static OptionalLong exceededLimit(Status status) {
        Matcher limit = TOO_LARGE.matcher(String.valueOf(status.getDescription()));
        return status.getCode() == Status.Code.RESOURCE_EXHAUSTED && limit.lookingAt()
                ? OptionalLong.of(Long.parseLong(limit.group(1)))
                : OptionalLong.empty();
    }
}
