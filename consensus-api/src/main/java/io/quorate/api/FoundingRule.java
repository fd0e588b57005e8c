package io.quorate.api;

/**
 * When replicas without data bootstrap a new, empty group. The rule matters only until a replica belongs to a group.
 *
 * <p>Under every rule, a replica that hears of an existing group bootstraps none. That group may have members that the
 * replica's list lacks, so the replica first listens for their calls, a little longer than the transport's
 * {@code reconnect_max}. {@link Replica#found} ends that wait.
 */
public enum FoundingRule {
    /**
     * Once a majority of the voters is up, and the others cannot be reached. Nodes that have lost their data, or never
     * had any, then bootstrap a second group if the rest is down: a split brain.
     */
    MAJORITY,

    /** Once all voters are up, and none has data; or as with {@link #MANUAL}. */
    ALL,

    /** Only after {@link Replica#found} on one voter, once a majority of the voters is up. */
    MANUAL;

    /** The rule of every replica, node and server that names none: {@link #ALL}. */
    public static final FoundingRule DEFAULT = ALL;
}
