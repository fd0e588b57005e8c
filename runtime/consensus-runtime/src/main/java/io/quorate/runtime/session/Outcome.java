package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import java.util.List;

/**
 * The outcome of one attempt to apply a {@link SessionCommand}. An application's result is encoded unchanged, unless it
 * happens to begin with {@link SessionCommand#MARK}. Such a result, and every other outcome, is encoded as that prefix,
 * the kind and the detail.
 *
 * @param detail the application's result, or the detail that {@link Kind} documents
 */
record Outcome(Kind kind, Bytes detail) {

    /** The kinds of outcomes. Their ordinals are persisted, so their order must not change. */
    enum Kind {
        /** The command has taken effect, in this attempt or an earlier one. */
        APPLIED,
        /** A session was opened; the detail is its ID in decimal. */
        OPENED,
        /** The session has expired, so it is unknown whether an earlier attempt took effect. */
        SESSION_EXPIRED,
        /** The idempotency key belongs to another command. This outcome is final. */
        KEY_REUSED,
        /** The group has reached its limit of idempotency keys. This outcome is final. */
        TOO_MANY_KEYS,
        /** This attempt has failed, and another one may succeed; the detail says why. */
        RETRY,
        /** An ordered call has not run, since the one before it is missing. */
        OUT_OF_ORDER,
        /** The group has reached its limit of remote callers' sessions. */
        TOO_MANY_SESSIONS,

        /** The command has followed a flood of failing ones, and has not run. This outcome is final. */
        SHED
    }

    private static final List<Kind> KINDS = List.of(Kind.values());

    static Outcome applied(Bytes result) {
        return new Outcome(Kind.APPLIED, result);
    }

    static Outcome of(Kind kind) {
        return new Outcome(kind, Bytes.EMPTY);
    }

    static Outcome retry(String reason) {
        return new Outcome(Kind.RETRY, Bytes.utf8(reason));
    }

    Bytes encode() {
        if (kind == Kind.APPLIED && !SessionCommand.isMarked(detail)) {
            return detail;
        }
        byte[] bytes = new byte[SessionCommand.MARK.size() + 1 + detail.size()];
        detail.copyTo(SessionCommand.header((byte) KINDS.indexOf(kind), bytes));
        return Bytes.wrap(bytes);
    }

    static Outcome decode(Bytes encoded) {
        if (!SessionCommand.isMarked(encoded)) {
            return applied(encoded);
        }
        int kind = SessionCommand.kindOf(encoded);
        if (kind < 0 || kind >= KINDS.size()) {
            throw new IllegalArgumentException("an outcome of kind " + kind + " needs a newer version of Quorate");
        }
        return new Outcome(KINDS.get(kind), encoded.slice(SessionCommand.MARK.size() + 1, encoded.size()));
    }
}
