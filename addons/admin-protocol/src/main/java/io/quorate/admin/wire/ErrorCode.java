package io.quorate.admin.wire;

import java.util.Arrays;
import java.util.Optional;

/** The codes of the errors that any group can answer with. The name is the code on the wire. */
public enum ErrorCode {
    INVALID_OPERATION("INVALID_ARGUMENT"),
    INVALID_UNSUPPORTED("UNIMPLEMENTED"),
    NOT_LEADER("FAILED_PRECONDITION"),
    NO_QUORUM("UNAVAILABLE"),
    OVERLOADED("RESOURCE_EXHAUSTED"),
    DISK_FULL("RESOURCE_EXHAUSTED"),
    TIMEOUT("UNAVAILABLE"),
    UNAVAILABLE("UNAVAILABLE"),
    OUTCOME_UNKNOWN("UNKNOWN"),
    STALE_MEMBERSHIP("UNKNOWN"),
    DIVERGED("UNKNOWN"),
    CORRUPT("UNKNOWN"),
    UNAUTHENTICATED("UNAUTHENTICATED"),
    PERMISSION_DENIED("PERMISSION_DENIED"),
    ADMIN_CLOSED("PERMISSION_DENIED"),
    OTHER_CLUSTER("FAILED_PRECONDITION"),
    INTERNAL("INTERNAL");

    private final String grpcStatus;

    ErrorCode(String grpcStatus) {
        this.grpcStatus = grpcStatus;
    }

    /** The name of the closest status code of gRPC. */
    public String grpcStatus() {
        return grpcStatus;
    }

    /** The constant for a code on the wire; empty if only some applications have that code. */
    public static Optional<ErrorCode> find(String code) {
        return Arrays.stream(values())
                .filter(known -> known.name().equals(code))
                .findFirst();
    }
}
