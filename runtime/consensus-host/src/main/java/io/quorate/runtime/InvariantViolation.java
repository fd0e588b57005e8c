package io.quorate.runtime;

/** A broken invariant, which is a bug. The replica that finds it stops. */
public final class InvariantViolation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InvariantViolation(String rule) {
        super(rule);
    }
}
