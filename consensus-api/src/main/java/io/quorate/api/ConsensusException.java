package io.quorate.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Carries a {@link ConsensusError} out of a method that has no result to return it in. */
public final class ConsensusException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    // Not serialized: exceptions of this type never leave the process.
    private final transient ConsensusError error;

    public ConsensusException(ConsensusError error, @Nullable Throwable cause) {
        // In an overload, most calls are refused, and their stack traces would add to it.
        super(Objects.requireNonNull(error).message(), cause, true, !(error instanceof ConsensusError.Overloaded));
        this.error = error;
    }

    public ConsensusError error() {
        return error;
    }
}
