package io.quorate.support.observe;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.EncodedResult;
import io.quorate.api.Positioned;
import io.quorate.api.internal.FutureFailure;
import io.quorate.support.session.CallerFailure;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** How a call has ended. The words are the values of a tag, so they are promised to users. */
public enum CallOutcome {
    OK,
    /** The group has served the call, and the application's own code has thrown an exception. */
    REJECTED,
    /** The call is wrong, too large or not allowed, so a retry cannot succeed. */
    INVALID,
    OVERLOADED,
    /** No answer has come in time, or before the caller has given up. */
    TIMEOUT,
    /** The replica or the group could not serve the call for any other reason. */
    FAILED;

    private static final byte THROWN = EncodedResult.thrown("", "").stored().get(0);

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The outcome of a command, by its result as a typed state machine stores it. */
    public static CallOutcome ofStored(Bytes result) {
        return !result.isEmpty() && result.get(0) == THROWN ? REJECTED : OK;
    }

    /** The outcome of a call that has an answer. An {@link EncodedResult} may stand for an exception. */
    public static CallOutcome ofAnswer(@Nullable Object answer) {
        Object value = answer instanceof Positioned<?> positioned ? positioned.value() : answer;
        return value instanceof EncodedResult encoded && encoded.kind() == EncodedResult.Kind.THROWN ? REJECTED : OK;
    }

    /** The outcome of a call that has failed. What is not Quorate's own failure comes from the application. */
    public static CallOutcome ofFailure(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof ConsensusException || cause instanceof CallerFailure) {
            return of(CallerFailure.of(cause).code());
        }
        return cause instanceof CancellationException ? TIMEOUT : REJECTED;
    }

    public static CallOutcome of(CallerFailure.Code code) {
        return switch (code) {
            case TIMEOUT -> TIMEOUT;
            case OVERLOADED, TOO_MANY_KEYS -> OVERLOADED;
            case INVALID, TOO_LARGE, UNAUTHENTICATED, PERMISSION_DENIED, KEY_REUSED, PLACE_GONE, OTHER_CLUSTER ->
                INVALID;
            case UNAVAILABLE, OUT_OF_ORDER, VERSION_LACKING, INTERNAL, SESSION_EXPIRED -> FAILED;
        };
    }
}
