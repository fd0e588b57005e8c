package io.quorate.server.kv;

import io.quorate.admin.service.CallFailures;
import io.quorate.admin.wire.CallFailure;
import io.quorate.api.Member;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.KvException;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.program.Invariant;
import io.quorate.kv.protocol.ErrorReason;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.ErrorDetail;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Turns failures into the errors that the clients of one protocol get. */
public final class Failures {

    private final CallFailures general;

    /** Creates a mapping that does not explain why there is no leader. */
    public Failures(Function<Member, String> clientAddress) {
        this(clientAddress, Optional::empty);
    }

    /**
     * Creates the mapping for the clients of one protocol.
     *
     * @param clientAddress returns the address at which a member serves these clients; empty if it is unknown
     * @param whyNobodyLeads returns why there is no leader; empty during an ordinary election
     */
    public Failures(Function<Member, String> clientAddress, Supplier<Optional<String>> whyNobodyLeads) {
        this.general = new CallFailures(clientAddress, whyNobodyLeads);
    }

    /** The error to send to the client for a failed call. */
    public KvFailure of(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        return cause instanceof KvFailure mapped ? mapped : KvFailure.answer(detail(cause));
    }

    private ErrorDetail detail(Throwable cause) {
        if (cause instanceof KvException invalid) {
            ErrorDetail detail = detail(invalid.error().code(), invalid.error().message()).toBuilder()
                    .setRecorded(invalid.isRecorded())
                    .build();
            return Invariant.hasCaused(invalid.error()) ? ErrorReason.INVARIANT_VIOLATED.addTo(detail) : detail;
        }
        if (cause instanceof ProgramMissingException) {
            return detail(KvErrorCode.PROGRAM_MISSING, String.valueOf(cause.getMessage()));
        }
        if (cause instanceof OutcomeUnknownException unknown) {
            return detail(KvErrorCode.OUTCOME_UNKNOWN, unknown.reason()).toBuilder()
                    .setOutcomeUnknown(true)
                    .build();
        }
        ErrorDetail detail = general.of(cause).detail();
        return cause.getCause() instanceof QuotaFullException ? ErrorReason.QUOTA_FULL.addTo(detail) : detail;
    }

    private static ErrorDetail detail(String code, String text) {
        return ErrorDetail.newBuilder()
                .setCode(code)
                .setMessage(CallFailure.bounded(text))
                .build();
    }
}
