package io.quorate.testkit.sim;

/** What an operator asks of a group of five; see {@link Simulation#operating(GroupOperation, LastingCondition)}. */
public enum GroupOperation {
    /** Adds a healthy node as a voter. */
    ADD,
    /** Makes a healthy learner a voter. */
    PROMOTE,
    /** Removes a healthy follower. */
    REMOVE,
    /** Removes the node that has the {@link LastingCondition}, and adds a healthy one as a voter. */
    REPLACE,
    /** Lets another voter lead. */
    HAND_OVER,
    /** Takes a snapshot at a healthy follower. */
    SNAPSHOT,

    /** Compares the states. Only the node with the {@link LastingCondition} may be left out. */
    DIGEST,

    /**
     * Takes the steps of a backup at a healthy follower: a linearizable read, and then a snapshot with all that it has
     * seen.
     */
    BACKUP,
    /**
     * Changes to another engine of {@link Simulation#changing}. It needs every member, so it may also be refused with a
     * message that names the node.
     */
    CHANGE_ENGINE
}
