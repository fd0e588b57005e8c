package io.quorate.api;

import java.util.List;

/**
 * A pluggable component that is selected by name. {@link java.util.ServiceLoader} instantiates it, so the class must be
 * public, and have a public constructor without parameters or side effects.
 */
public interface Provider {

    /** The name that selects it in a config: lower-case letters, digits and {@code -}. */
    String name();

    /** A one-line description for users. */
    String description();

    /** Every setting it understands. Unknown settings are refused before anything starts. */
    default List<Setting> settings() {
        return List.of();
    }

    /**
     * Finds settings that are valid individually, but contradict each other. Such settings are reported and refused
     * before anything starts. Must not read files.
     */
    default List<SettingProblem> problems(Settings settings) {
        return List.of();
    }
}
