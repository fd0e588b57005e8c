package io.quorate.runtime;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Assertions that stay enabled in production. */
public final class Invariant {

    private Invariant() {}

    /**
     * Throws {@link InvariantViolation} if {@code holds} is false.
     *
     * @param rule the message, which names the broken rule
     */
    public static void check(boolean holds, String rule) {
        if (!holds) {
            throw new InvariantViolation(rule);
        }
    }

    /**
     * Throws if {@code holds} is false. Allocates nothing if the check passes.
     *
     * @param template the message, with one {@code %d}
     */
    public static void check(boolean holds, String template, long a) {
        if (!holds) {
            throw broken(template, a);
        }
    }

    /**
     * Throws if {@code holds} is false. Allocates nothing if the check passes.
     *
     * @param template the message, with two {@code %d}
     */
    public static void check(boolean holds, String template, long a, long b) {
        if (!holds) {
            throw broken(template, a, b);
        }
    }

    /**
     * Throws if {@code holds} is false. Allocates nothing if the check passes.
     *
     * @param template the message, with three {@code %d}
     */
    public static void check(boolean holds, String template, long a, long b, long c) {
        if (!holds) {
            throw broken(template, a, b, c);
        }
    }

    /**
     * Throws if {@code holds} is false. Allocates nothing if the check passes.
     *
     * @param template the message, with four {@code %d}
     */
    public static void check(boolean holds, String template, long a, long b, long c, long d) {
        if (!holds) {
            throw broken(template, a, b, c, d);
        }
    }

    /**
     * Throws if {@code holds} is false. Each call allocates a varargs array, so hot paths use the overloads with
     * {@code long} parameters instead.
     *
     * @param template the message, as a pattern of {@link String#format}
     */
    public static void check(boolean holds, String template, @Nullable Object... values) {
        if (!holds) {
            throw broken(template, values);
        }
    }

    private static InvariantViolation broken(String template, @Nullable Object... values) {
        return new InvariantViolation(String.format(Locale.ROOT, template, values));
    }

    /** Creates the exception to throw from code that a correct program never reaches. */
    public static InvariantViolation violation(String rule) {
        return new InvariantViolation(rule);
    }
}
