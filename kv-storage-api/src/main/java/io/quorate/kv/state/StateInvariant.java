package io.quorate.kv.state;

import java.util.Locale;

/**
 * Checks of the state's invariants, which stay on in production. A check that passes allocates nothing. Only a bug or a
 * broken store can violate one, never a client. A violation while a command is applied stops the node.
 *
 * <p>Code that a program calls must not use them, since an exception there becomes the outcome of the call.
 */
final class StateInvariant {

    private StateInvariant() {}

    /** Throws an {@link IllegalStateException} that describes the violation unless {@code holds}. */
    static void check(boolean holds, String violation) {
        if (!holds) {
            throw new IllegalStateException(violation);
        }
    }

    /**
     * Throws an {@link IllegalStateException} unless {@code holds}. Its message is {@code template}, formatted with one
     * value.
     */
    static void check(boolean holds, String template, long a) {
        check(holds, template, a, 0);
    }

    /**
     * Throws an {@link IllegalStateException} unless {@code holds}. Its message is {@code template}, formatted with two
     * values.
     */
    static void check(boolean holds, String template, long a, long b) {
        if (!holds) {
            throw new IllegalStateException(String.format(Locale.ROOT, template, a, b));
        }
    }
}
