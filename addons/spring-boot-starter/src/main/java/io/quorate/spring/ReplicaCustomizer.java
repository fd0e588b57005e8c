package io.quorate.spring;

import io.quorate.api.ReplicaBuilder;

/**
 * A bean that adjusts the replica's builder after the properties have been applied, for example to set limits or add
 * listeners.
 */
@FunctionalInterface
public interface ReplicaCustomizer {

    /** Called once, before the replica starts. */
    void customize(ReplicaBuilder builder);
}
