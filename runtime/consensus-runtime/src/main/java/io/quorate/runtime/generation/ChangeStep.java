package io.quorate.runtime.generation;

/** The progress of an engine change on one node. */
public enum ChangeStep {
    /** No change is in progress. */
    NONE,
    /** The node is checking that all members can run the next engine. */
    ASKING,
    /** The old engine accepts no more commands, and the next engine has not started yet. */
    SEALED,
    /** The node has missed a change, and is fetching the state from a peer. */
    FETCHING,
    /** The new engine is serving; the old log is kept until the new engine has a snapshot. */
    COMPLETING
}
