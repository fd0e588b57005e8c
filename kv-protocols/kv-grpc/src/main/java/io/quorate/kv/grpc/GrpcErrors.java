package io.quorate.kv.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.admin.wire.Headers;
import io.quorate.client.channel.Channels;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.ErrorDetail;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts between {@link KvFailure}s and gRPC statuses. The {@link ErrorDetail} travels in a trailer, beside the
 * closest gRPC status code.
 */
final class GrpcErrors {

    private static final Metadata.Key<byte[]> KEY = Metadata.Key.of(Headers.ERROR, Metadata.BINARY_BYTE_MARSHALLER);

    /**
     * The text of gRPC's own error for an oversized message; that error has no distinct status code. Such a call had no
     * effect: either its request was refused, or its reply was too large, and replies to writes are never that large.
     */
    private static final String TOO_LARGE = "gRPC message exceeds maximum size";

    private GrpcErrors() {}

    /** The status that a node sends for an error. */
    static StatusRuntimeException status(ErrorDetail detail) {
        Metadata trailers = new Metadata();
        trailers.put(KEY, detail.toByteArray());
        return code(detail.getCode())
                .toStatus()
                .withDescription(detail.getMessage())
                .asRuntimeException(trailers);
    }

    private static Status.Code code(String code) {
        Optional<ErrorCode> general = ErrorCode.find(code);
        if (general.isPresent()) {
            return Status.Code.valueOf(general.get().grpcStatus());
        }
        return switch (code) {
            case KvErrorCode.CONFLICT, KvErrorCode.TOO_OLD -> Status.Code.ABORTED;
            case KvErrorCode.VERSION_AHEAD,
                    KvErrorCode.SESSION_EXPIRED,
                    KvErrorCode.SEQUENCE_ERROR,
                    KvErrorCode.PROGRAM_MISSING -> Status.Code.FAILED_PRECONDITION;
            default -> code.startsWith(KvErrorCode.INVALID) ? Status.Code.INVALID_ARGUMENT : Status.Code.UNKNOWN;
        };
    }

    /**
     * Converts the error of a gRPC call at the client.
     *
     * @param sent whether the request may have reached the node
     */
    static KvFailure failure(Throwable failure, boolean sent) {
        Optional<ErrorDetail> detail = of(failure);
        if (detail.isPresent()) {
            return KvFailure.answer(detail.get());
        }
        Status status = Status.fromThrowable(failure);
        @Nullable String description = status.getDescription();
        if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                && description != null
                && description.startsWith(TOO_LARGE)) {
            return KvFailure.answer(ErrorDetail.newBuilder()
                    .setCode(KvErrorCode.INVALID_OPERATION)
                    .setMessage("the request or its answer is too large, and nothing was"
                            + " written: "
                            + description
                            + " (consensus.command_bytes_max is the limit of"
                            + " requests)")
                    .build());
        }
        return silence(status, sent);
    }

    /** The failure of a call that ended without an answer. */
    static KvFailure silence(Status status, boolean sent) {
        return KvFailure.silence(status.getCode().name(), Channels.reason(status), sent);
    }

    /** The detail in a failure's trailers, if it is present and can be parsed. */
    static boolean hasDetail(Metadata trailers) {
        return trailers.containsKey(KEY);
    }

    private static Optional<ErrorDetail> of(Throwable failure) {
        @Nullable Metadata trailers = Status.trailersFromThrowable(failure);
        byte[] bytes = trailers == null ? null : trailers.get(KEY);
        if (bytes == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(ErrorDetail.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
