package io.quorate.spring;

import io.quorate.api.ReplicaNodeBuilder;

/** As {@link ReplicaCustomizer}, for an application with {@link GroupStateMachines}. */
@FunctionalInterface
public interface ReplicaNodeCustomizer {

    /** Called once, before the node starts. */
    void customize(ReplicaNodeBuilder builder);
}
