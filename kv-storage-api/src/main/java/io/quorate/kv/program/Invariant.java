package io.quorate.kv.program;

import io.quorate.kv.KvError;

/**
 * Checks of a program's stored state, which stay on in production. They read no row, so they change no charge. Only a
 * bug or a broken store can violate one, never a client. Internal.
 *
 * <p>A violation is no refusal of one request: it undoes the whole call, and the node logs it.
 *
 * @hidden
 */
public final class Invariant {
    /**
     * A failed check. The error of the call has the name of this class. Internal.
     *
     * @hidden
     * @serial exclude
     */
    public static final class Violation extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        private Violation(String message) {
            super(message);
        }
    }

    private Invariant() {}

    /** Throws unless {@code holds}, with a message that has the rule and two values. */
    public static void check(boolean holds, String rule, long one, long other) {
        if (!holds) {
            throw violation(rule + ": " + one + ", " + other);
        }
    }

    /**
     * Whether a call has failed for a violation. Sessions store the error with the class's name in it, so that is part
     * of the stored format, and cannot be reworded.
     */
    public static boolean hasCaused(KvError error) {
        return error instanceof KvError.Invalid invalid && invalid.detail().contains(Violation.class.getName());
    }

    public static Violation violation(String problem) {
        return new Violation(problem);
    }
}
