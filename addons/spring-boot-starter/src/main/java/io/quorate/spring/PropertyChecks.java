package io.quorate.spring;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.util.function.Supplier;

/** Creates errors that name the property at fault. */
final class PropertyChecks {

    private PropertyChecks() {}

    /** An error about a property, whose name is passed without the prefix {@code quorate}. */
    static ConsensusException invalid(String property, String problem) {
        return new ConsensusError.Invalid("quorate." + property + ": " + problem).asException();
    }

    /** Returns the result of {@code parse}. If parsing fails, throws an error that names the property. */
    static <T> T parsed(String property, Supplier<T> parse) {
        try {
            return parse.get();
        } catch (ConsensusException | IllegalArgumentException e) {
            throw invalid(property, String.valueOf(e.getMessage()));
        }
    }
}
