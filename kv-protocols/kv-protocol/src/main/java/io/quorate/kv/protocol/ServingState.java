package io.quorate.kv.protocol;

/** Whether a node may advertise itself to clients and load balancers. */
public enum ServingState {
    /** The node is a voter of its cluster, and leads it or is in contact with its leader. */
    SERVING("serves clients"),
    /** The node is a learner in contact with its leader. It serves clients, but they must not treat it as a primary. */
    SERVING_AS_LEARNER("serves clients as a learner"),
    /** The node has been without a leader for no longer than an election usually takes. */
    ELECTING("knows no leader"),
    /** The node has been without a leader for longer than an election usually takes. */
    NO_LEADER("knows no leader"),
    /** The node was removed from its cluster, or has not been added yet. */
    NOT_A_MEMBER("is not a member of the cluster"),
    /** The node has failed, or is shutting down. */
    STOPPED("has stopped serving clients");

    private final String phrase;

    ServingState(String phrase) {
        this.phrase = phrase;
    }

    /** The state as a phrase that follows "the node". */
    public String phrase() {
        return phrase;
    }

    /** Whether the node has a leader to serve with. See also {@link KvNode#takesWrites}. */
    public boolean isServing() {
        return this == SERVING || this == SERVING_AS_LEARNER;
    }
}
