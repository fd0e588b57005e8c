package io.quorate.backup.store;

import io.quorate.api.Provider;
import io.quorate.api.Settings;
import java.util.Optional;

/**
 * Opens the {@link ObjectStore}s whose locations begin with this provider's name and {@code ://}. Among the settings of
 * backups, its settings have its name and {@code _} before their keys.
 */
public interface ObjectStoreProvider extends Provider {

    /** Why a location of this provider is malformed, as a clause; empty if it is not. */
    Optional<String> locationProblem(String location);

    /**
     * Opens a store. It neither connects nor blocks, so that a node starts while the store is away.
     *
     * @param location has no {@link #locationProblem}
     */
    ObjectStore open(String location, Settings settings);
}
