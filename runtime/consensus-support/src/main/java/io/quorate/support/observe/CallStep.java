package io.quorate.support.observe;

/** A part of a call that its trace shows as a span. */
public enum CallStep {
    /** A follower has sent a command to its leader, and waits for the outcome. */
    FORWARD,
    /** A leader has a command, and waits until the group has decided it and its turn has come. */
    QUORUM,
    /** The state machine executes a command. */
    EXECUTE,
    /** The application's code reads the state. */
    QUERY
}
