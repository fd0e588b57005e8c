package io.quorate.simulation.namespaces;

/** What an operator asks of a namespace on three of five nodes. */
public enum NamespaceOperation {
    /** Moves a healthy replica to a healthy node. */
    MOVE,

    /** Moves the replica that has the condition to a healthy node. */
    DRAIN,

    /** Adds replicas on both other nodes. */
    GROW,

    HAND_OVER,
    CHANGE_ENGINE,
    SNAPSHOT
}
