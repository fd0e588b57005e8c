package io.quorate.kv.etcd.migrate;

import io.grpc.Status;
import java.util.Objects;

/** The {@link Source} of a migration cannot be read. */
final class SourceException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Status.Code code;

    SourceException(String address, Status status) {
        super("etcd at %s: %s".formatted(address, reason(status)));
        this.code = status.getCode();
    }

    /** Creates the failure of a file. */
    SourceException(String message) {
        super(message);
        this.code = Status.Code.DATA_LOSS;
    }

    private static String reason(Status status) {
        Throwable cause = status.getCause();
        while (cause != null && cause.getCause() != null) {
            cause = cause.getCause();
        }
        String description = Objects.requireNonNullElse(
                status.getDescription(), status.getCode().name());
        return cause == null ? description : Objects.requireNonNullElse(cause.getMessage(), description);
    }

    Status.Code code() {
        return code;
    }

    boolean isCompacted() {
        return code == Status.Code.OUT_OF_RANGE && String.valueOf(getMessage()).contains("compacted");
    }

    boolean isWithoutLeader() {
        return String.valueOf(getMessage()).endsWith("no leader");
    }

    boolean isUnanswered() {
        return code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED;
    }
}
