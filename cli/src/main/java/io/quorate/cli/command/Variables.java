package io.quorate.cli.command;

import java.util.Map;
import java.util.Optional;

/** Reads the environment variables that provide defaults for options. */
public final class Variables {

    private Variables() {}

    /**
     * The value of a variable, if it is set.
     *
     * @throws UsageException if it is set but blank, which is probably a mistake in a script
     */
    public static Optional<String> value(Map<String, String> environment, String name) {
        Optional<String> value = Optional.ofNullable(environment.get(name));
        if (value.isPresent() && value.get().isBlank()) {
            throw new UsageException(name + " is empty: give the variable a value, or unset it");
        }
        return value;
    }
}
