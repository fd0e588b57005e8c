package io.quorate.kv.protocol;

import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.v1.ErrorDetail;

/** Why a call failed: the error that the node sent, or the reason why no answer came. */
public final class KvFailure extends RuntimeException {

    /**
     * The start of the message if the node did not answer; the reason follows in parentheses. It is for display: to
     * detect this case, use {@link #isAnswer}.
     */
    public static final String NO_ANSWER = "the node did not answer";

    private static final long serialVersionUID = 1L;

    private final transient ErrorDetail detail;
    private final boolean answered;

    private KvFailure(ErrorDetail detail, boolean answered) {
        super(detail.getMessage(), null, false, false);
        this.detail = detail;
        this.answered = answered;
    }

    /** An error that a node sends. */
    public static KvFailure answer(ErrorDetail detail) {
        return new KvFailure(detail, true);
    }

    /**
     * An error that a node sends.
     *
     * @param outcomeUnknown whether a write may still have taken effect
     */
    public static KvFailure answer(String code, String message, boolean outcomeUnknown) {
        return answer(ErrorDetail.newBuilder()
                .setCode(code)
                .setMessage(message)
                .setOutcomeUnknown(outcomeUnknown)
                .build());
    }

    /**
     * The failure of a call that the node did not answer.
     *
     * @param code the error code, such as {@code UNAVAILABLE}
     * @param reason details; empty if only the code is known
     * @param sent whether the request may have reached the node
     */
    public static KvFailure silence(String code, String reason, boolean sent) {
        return new KvFailure(
                ErrorDetail.newBuilder()
                        .setCode(code)
                        .setMessage(NO_ANSWER + " (" + code + (reason.isEmpty() ? "" : ": " + reason) + ")")
                        .setOutcomeUnknown(sent)
                        .build(),
                false);
    }

    /**
     * Unwraps the failure of a future. Any other exception becomes an {@code INTERNAL} failure with an unknown outcome.
     */
    public static KvFailure of(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        return cause instanceof KvFailure known ? known : silence(KvErrorCode.INTERNAL, cause.toString(), true);
    }

    /** Returns a copy with another message. */
    public KvFailure withMessage(String message) {
        return new KvFailure(detail.toBuilder().setMessage(message).build(), answered);
    }

    public ErrorDetail detail() {
        return detail;
    }

    /** Whether the node sent this error, which shows that it is reachable. */
    public boolean isAnswer() {
        return answered;
    }
}
