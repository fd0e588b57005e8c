package io.quorate.testkit.people;

/** The steps of a rejoin, as the simulator sees them from the outside. Internal. */
public enum RejoinStep {
    /** The node asks whether it is a learner. */
    SURVEY,
    /** The leader decides a no-op, and takes a snapshot. */
    JOIN_POINT,
    OFFER,
    /** The node deletes its old files. */
    CLEAR,
    /** It creates the new storage. */
    CREATE,
    DOWNLOAD,
    /** It has the whole state, and writes the log and the marks. */
    COMPLETE,
    /** It starts on the new storage. */
    START
}
