package io.quorate.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How far {@link ReplicaNode#replace} has come. Each of its groups is counted in one of the four components.
 *
 * @param waiting how many groups wait for their turn
 * @param running the step of each group that is being worked on
 * @param done in how many groups this node has taken the place of the lost one
 * @param failed the groups that were given up, each with its reason
 */
public record ReplacementStatus(
        int waiting, SortedMap<Integer, Step> running, int done, SortedMap<Integer, Failure> failed) {

    /** What is being done for a group. */
    public enum Step {
        /** This node asks the group's leader for the members. */
        ASKING,
        /** It becomes a learner. */
        JOINING,
        /** It receives the group's state and log. */
        CATCHING_UP,
        /** The leader removes the lost node, or gives this node its role. */
        CHANGING_MEMBERS
    }

    /** Why a group was given up. */
    public enum Reason {
        /**
         * No leader has confirmed the members. An unknown group has this reason too while a node that might store it
         * does not answer.
         */
        NO_QUORUM,
        /** Every other node has answered that it does not store the group. */
        UNKNOWN_GROUP,
        /** The lost node is not a member. This one is none either, or has begun to replace another. */
        NOT_A_MEMBER,
        /** The node that was named as lost is running. */
        NODE_ALIVE,
        /** The group cannot take this node in the lost one's place. */
        REFUSED,
        /** The group has not finished in time. If its replica is open, it goes on catching up. */
        TIMEOUT,
        /** The replica could not be stored or opened, or has stopped. */
        REPLICA_FAILED
    }

    /**
     * The failure of one group.
     *
     * @param message for people: what has happened, and the way out
     */
    public record Failure(Reason reason, String message) {}

    public ReplacementStatus {
        running = Collections.unmodifiableSortedMap(new TreeMap<>(running));
        failed = Collections.unmodifiableSortedMap(new TreeMap<>(failed));
    }

    /** The number of all groups. */
    public int total() {
        return waiting + running.size() + done + failed.size();
    }

    /** Whether each group is done or has failed. */
    public boolean hasEnded() {
        return waiting == 0 && running.isEmpty();
    }

    /** One line for people. */
    @Override
    public String toString() {
        return done + " of " + total() + " groups done, " + running.size() + " running, " + failed.size() + " failed";
    }
}
