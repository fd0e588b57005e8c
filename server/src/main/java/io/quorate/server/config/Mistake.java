package io.quorate.server.config;

import io.quorate.config.reader.ConfigError;
import java.util.List;

/**
 * A mistake in a config.
 *
 * @param origin its location: {@code file:line:column}, an environment variable, or {@code --set}
 * @param key the wrong key
 * @param problem the mistake, and the correct form
 */
public record Mistake(String origin, String key, String problem) {

    /** The mistakes that the shared reader has found. Internal. */
    public static List<Mistake> of(List<ConfigError> errors) {
        return errors.stream()
                .map(error -> new Mistake(error.origin(), error.key(), error.problem()))
                .toList();
    }

    @Override
    public String toString() {
        return origin + ": " + key + " " + problem;
    }
}
