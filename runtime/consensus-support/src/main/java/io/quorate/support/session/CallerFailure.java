package io.quorate.support.session;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedPlace;
import io.quorate.api.internal.FutureFailure;
import org.jspecify.annotations.Nullable;

/**
 * Why one attempt of a remote caller has failed. Internal.
 *
 * @hidden
 */
public final class CallerFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * What the caller can do next. The name is the code on the wire. Internal.
     *
     * @hidden
     */
    public enum Code {
        UNAVAILABLE,
        TIMEOUT,
        OVERLOADED,
        OUT_OF_ORDER,
        VERSION_LACKING,
        INVALID,
        TOO_LARGE,
        UNAUTHENTICATED,
        PERMISSION_DENIED,
        INTERNAL,
        SESSION_EXPIRED,
        /** A session has recorded this refusal, so no attempt with that sequence has an effect. */
        KEY_REUSED,
        /** As final as {@link #KEY_REUSED}. */
        TOO_MANY_KEYS,
        PLACE_GONE,
        OTHER_CLUSTER
    }

    private final Code code;
    private final transient ConsensusError error;
    private final boolean isOutcomeUnknown;
    private final transient FeedPlace oldestPlace;
    private final transient @Nullable ClusterIdentity cluster;
    private boolean isAnswer;

    public CallerFailure(Code code, String message, ConsensusError error, boolean isOutcomeUnknown) {
        this(code, message, error, isOutcomeUnknown, FeedPlace.START, null);
    }

    private CallerFailure(
            Code code,
            String message,
            ConsensusError error,
            boolean isOutcomeUnknown,
            FeedPlace oldestPlace,
            @Nullable ClusterIdentity cluster) {
        super(message, null, false, false);
        this.oldestPlace = oldestPlace;
        this.cluster = cluster;
        this.code = code;
        this.error = error;
        this.isOutcomeUnknown = isOutcomeUnknown;
    }

    /** An attempt that has no effect, and never will. */
    public static CallerFailure refused(Code code, String message) {
        return new CallerFailure(code, message, new ConsensusError.Invalid(message), false);
    }

    /** A feed at a replica that holds only the events after {@code oldest}. */
    public static CallerFailure placeGone(String message, FeedPlace oldest) {
        return new CallerFailure(Code.PLACE_GONE, message, new ConsensusError.Invalid(message), false, oldest, null);
    }

    /** An attempt that was meant for another cluster than the replica's {@code own}. */
    public static CallerFailure otherCluster(String message, ClusterIdentity own) {
        return new CallerFailure(
                Code.OTHER_CLUSTER, message, new ConsensusError.Invalid(message), false, FeedPlace.START, own);
    }

    /** An attempt that may have taken effect, or still may. */
    public static CallerFailure unknown(Code code, String message) {
        return new CallerFailure(code, message, new ConsensusError.LeadershipLost(message), true);
    }

    /** The failure for an error of {@code submit} or {@code read}. */
    public static CallerFailure of(ConsensusError error) {
        return of(error, error.message());
    }

    private static CallerFailure of(ConsensusError error, String message) {
        return new CallerFailure(
                codeOf(error),
                message,
                error,
                error instanceof ConsensusError.Timeout || error instanceof ConsensusError.LeadershipLost);
    }

    /** The failure behind that of a stage. */
    public static CallerFailure of(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof CallerFailure known) {
            return known;
        }
        if (cause instanceof ConsensusException known) {
            Throwable reason = known.getCause();
            return reason == null
                    ? of(known.error())
                    : of(known.error(), known.error().message() + ": " + reason.getMessage());
        }
        return unknown(Code.INTERNAL, cause.toString());
    }

    private static Code codeOf(ConsensusError error) {
        if (error instanceof ConsensusError.Timeout) {
            return Code.TIMEOUT;
        }
        if (error instanceof ConsensusError.Overloaded) {
            return Code.OVERLOADED;
        }
        if (error instanceof ConsensusError.VersionLacking) {
            return Code.VERSION_LACKING;
        }
        if (error instanceof ConsensusError.TooLarge) {
            return Code.TOO_LARGE;
        }
        return error instanceof ConsensusError.Invalid || error instanceof ConsensusError.Unsupported
                ? Code.INVALID
                : Code.UNAVAILABLE;
    }

    /** A copy that {@link #isAnswer}. */
    public CallerFailure asAnswer() {
        CallerFailure copy =
                new CallerFailure(code, String.valueOf(getMessage()), error, isOutcomeUnknown, oldestPlace, cluster);
        copy.isAnswer = true;
        return copy;
    }

    /** Whether the caller has asked for this refusal, to learn its cluster. Metrics count it as a success. */
    public boolean isAnswer() {
        return isAnswer;
    }

    public Code code() {
        return code;
    }

    /** For {@link Code#PLACE_GONE}, the oldest place at which the replica could resume. */
    public FeedPlace oldestPlace() {
        return oldestPlace;
    }

    /** For {@link Code#OTHER_CLUSTER}, the replica's cluster; otherwise null. */
    public @Nullable ClusterIdentity cluster() {
        return cluster;
    }

    /** The closest error of {@code submit}. */
    public ConsensusError error() {
        return error;
    }

    /** Whether this attempt may have taken effect. It says nothing of earlier attempts. */
    public boolean isOutcomeUnknown() {
        return isOutcomeUnknown;
    }
}
