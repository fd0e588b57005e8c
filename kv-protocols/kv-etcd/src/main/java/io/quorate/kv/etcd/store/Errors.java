package io.quorate.kv.etcd.store;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.protocol.ErrorReason;
import io.quorate.kv.v1.ErrorDetail;
import java.io.IOException;

/** The errors that clients get for the program's refusals and for the node's failures. */
final class Errors {

    private Errors() {}

    static EtcdException invalid(String text) {
        return EtcdException.ofServer(EtcdException.Code.INVALID_ARGUMENT, text);
    }

    private static EtcdException unavailable(String text) {
        return EtcdException.ofServer(EtcdException.Code.UNAVAILABLE, text);
    }

    private static EtcdException outOfRange(String text) {
        return EtcdException.ofServer(EtcdException.Code.OUT_OF_RANGE, text);
    }

    private static EtcdException precondition(String text) {
        return EtcdException.ofServer(EtcdException.Code.FAILED_PRECONDITION, text);
    }

    private static EtcdException exhausted(String text) {
        return EtcdException.ofServer(EtcdException.Code.RESOURCE_EXHAUSTED, text);
    }

    static EtcdException replyTooLarge() {
        return exhausted("the reply exceeds the 2 GiB of a message; read in pages with a limit");
    }

    static EtcdException noRoomForReply() {
        return exhausted(
                "the reply fits neither into server.buffer_bytes_max nor into etcd.spool_bytes_max and the free disk space; try again, read in pages with a limit, or raise them");
    }

    static EtcdException cannotSpool(IOException cause) {
        return exhausted("the node cannot keep its large replies on disk: "
                + cause.getMessage()
                + "; try again, or read in pages with a limit");
    }

    /** Casts a result to the expected type, or throws the matching error if it is a refusal. */
    static <R extends Result> R unlessRefused(Result result, Class<R> type) {
        if (result instanceof Result.Refusal refusal) {
            throw of(refusal);
        }
        return type.cast(result);
    }

    static EtcdException of(Result.Refusal refusal) {
        return switch (refusal) {
            case COMPACTED -> EtcdException.compacted();
            case FUTURE_REVISION -> outOfRange("mvcc: required revision is a future revision");
            case LEASE_TOO_LONG -> outOfRange("too large lease TTL");
            case KEY_NOT_FOUND -> invalid("key not found");
            case LEASE_NOT_FOUND -> EtcdException.ofServer(EtcdException.Code.NOT_FOUND, "requested lease not found");
            case LEASE_EXISTS -> precondition("lease already exists");
            case IMPORTING -> unavailable("an import is in progress; if it was interrupted, run it again");
            case NOT_EMPTY -> precondition("the store has keys or leases; an import needs an empty one");
            case IMPORT_REPLACED -> precondition("another import has replaced this one");
            case BEHIND -> EtcdException.timedOut();
            case DENIED -> EtcdException.permissionDenied();
        };
    }

    static EtcdException of(ErrorDetail why) {
        if (why.getOutcomeUnknown()) {
            return EtcdException.timedOut().withUnknownOutcome();
        }
        if (ErrorReason.INVARIANT_VIOLATED.isReasonOf(why)) {
            return EtcdException.ofServer(EtcdException.Code.INTERNAL, why.getMessage());
        }
        if (why.getCode().startsWith(KvErrorCode.INVALID)) {
            return invalid("request is too large: "
                    + why.getMessage()
                    + " (outside of a transaction, a deletion or a read may have any size)");
        }
        return switch (why.getCode()) {
            case KvErrorCode.NOT_LEADER, KvErrorCode.NO_QUORUM -> EtcdException.noLeader();
            case KvErrorCode.OVERLOADED -> EtcdException.tooManyRequests();
            case KvErrorCode.DISK_FULL -> exhausted("mvcc: database space exceeded");
            case KvErrorCode.CORRUPT, KvErrorCode.DIVERGED ->
                EtcdException.ofServer(EtcdException.Code.DATA_LOSS, "corrupt cluster");
            case KvErrorCode.PROGRAM_MISSING -> unavailable(why.getMessage());
            case KvErrorCode.INTERNAL -> EtcdException.ofServer(EtcdException.Code.INTERNAL, why.getMessage());
            default -> EtcdException.timedOut();
        };
    }
}
