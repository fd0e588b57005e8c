package io.quorate.testkit.sim;

/** What an operator asks of a group of five; see {@link Simulation#operating}. */
public enum GroupOperation {
    /** Adds a healthy node as a voter. */
    ADD,
    /** Makes a healthy learner a voter. */
    PROMOTE,
    /** Removes a healthy follower. */
    REMOVE,
    /**
     * Removes the node that has the {@link LastingCondition}, and adds a healthy one as a voter.
     */
    REPLACE,
    /** Lets another voter lead. */
    HAND_OVER,
    /** Takes a snapshot at a healthy follower. */
    SNAPSHOT,
    /**
     * Changes to another engine of {@link Simulation#changing}. It needs every member, so it may
     * also be refused with a message that names the node.
     */
    CHANGE_ENGINE
}
