package io.quorate.testkit.submit;

import org.jspecify.annotations.Nullable;

/** A mistake in an upgrade. Its message says what has happened, and then the remedy. */
final class UpgradeFault extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UpgradeFault(String problem, String remedy) {
        this(problem, remedy, null);
    }

    /** @param cause what the application has thrown */
    UpgradeFault(String problem, String remedy, @Nullable Throwable cause) {
        super(problem + (cause == null ? "" : ": " + cause) + ". " + remedy, cause);
    }
}
