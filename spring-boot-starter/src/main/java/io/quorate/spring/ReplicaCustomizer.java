package io.quorate.spring;

import io.quorate.api.ReplicaBuilder;

/** A bean that changes the replica's builder after the properties, for limits and listeners. */
@FunctionalInterface
public interface ReplicaCustomizer {

    /** Called once, before the replica starts. */
    void customize(ReplicaBuilder builder);
}
