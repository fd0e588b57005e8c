package io.quorate.runtime.generation;

/** How far a change of engines has come on one node. */
public enum ChangeStep {
    /** No change is under way. */
    NONE,
    /** The node asks the members whether they can run the next engine. */
    ASKING,
    /** The old engine takes no more commands, and the next one has not started. */
    SEALED,
    /** The node has missed a change, and fetches the state from a peer. */
    FETCHING,
    /** The new engine serves; the old log stays until the new engine has a snapshot. */
    COMPLETING
}
