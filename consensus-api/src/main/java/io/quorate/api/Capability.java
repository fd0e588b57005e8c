package io.quorate.api;

/** An optional feature of an engine. Callers test for capabilities, never for an engine's class. */
public enum Capability {
    /** A group can have more than one node. */
    REPLICATION,
    /** If the leader fails, another node takes over automatically. */
    FAIL_OVER,
    /** Decisions survive the loss of any minority, and the restart of all nodes. */
    DURABLE_DECISIONS,
    /** The leader can serve reads without a round trip, under a time-limited lease from the voters. */
    LEASE_READ,
    /** Linearizable reads can be served by a quorum, without a leader. */
    QUORUM_READ,
    /** Quorums other than a majority can be configured. */
    FLEXIBLE_QUORUM,
    /** A group can have members that receive decisions but do not vote. */
    LEARNERS,
    /** Members can be changed while the group runs. */
    MEMBERSHIP_CHANGE,
    /** A single change can replace any number of members. */
    ARBITRARY_MEMBERSHIP_CHANGE,
    /** Leadership can be handed to a chosen voter. */
    LEADERSHIP_TRANSFER,
    /** A node that is far behind catches up from a snapshot. */
    SNAPSHOT,
    /** Positions can be decided out of order; they are still applied in order. */
    OUT_OF_ORDER_DECISION
}
