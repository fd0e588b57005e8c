package io.quorate.kv.protocol.access;

import io.quorate.kv.protocol.KvFailure;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Something that a user was allowed to do.
 *
 * @param action the command or method
 * @param target what it was done to, in words
 * @param keys how many keys it deleted; empty if that is unknown
 * @param position the version of its write; empty if it has none, or that is unknown
 */
public record AuditEvent(
        Kind kind, String action, String target, Outcome outcome, OptionalLong keys, OptionalLong position) {

    /** Why it is recorded. */
    public enum Kind {
        /** It empties or replaces a whole database or column family, or discards history. */
        FLUSH,
        /** It deletes at least {@link AuditLog#LARGE_DELETION_KEYS} keys. */
        DELETION,
        /** It changes users, members or settings, or copies the whole state. */
        ADMIN
    }

    /** How it ended. */
    public enum Outcome {
        DONE,
        /** It has changed nothing. */
        FAILED,
        /** It may have taken effect. */
        UNKNOWN;

        /** The outcome of a call that ended with a {@link KvFailure}, or with null. */
        public static Outcome of(@Nullable Throwable failure) {
            if (failure == null) {
                return DONE;
            }
            return KvFailure.of(failure).detail().getOutcomeUnknown() ? UNKNOWN : FAILED;
        }
    }

    public AuditEvent(Kind kind, String action, String target, Outcome outcome) {
        this(kind, action, target, outcome, OptionalLong.empty(), OptionalLong.empty());
    }

    public AuditEvent at(long version) {
        return new AuditEvent(kind, action, target, outcome, keys, OptionalLong.of(version));
    }

    public AuditEvent deleting(long count) {
        return new AuditEvent(kind, action, target, outcome, OptionalLong.of(count), position);
    }
}
