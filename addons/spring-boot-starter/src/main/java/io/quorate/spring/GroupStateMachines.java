package io.quorate.spring;

import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;

/**
 * A bean that makes the starter run a {@link ReplicaNode} with many groups, instead of one {@link Replica}. The starter
 * opens all groups that the node has stored; the application adds new ones.
 */
@FunctionalInterface
public interface GroupStateMachines {

    /** The state machine for a group that the node opens at its start. The application owns it. */
    StateMachine of(int group);
}
