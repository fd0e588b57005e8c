package io.quorate.support.observe;

/** What is timed from its beginning to its {@link CallOutcome}. */
public enum ObservedKind {
    /** A command that the application submits at its own replica. */
    SUBMIT,
    /** A read or a named query that the application makes at its own replica. */
    READ,
    /** One attempt of a remote caller's command, at the client port. */
    PORT_SUBMIT,
    /** One attempt of a remote caller's query, at the client port. */
    PORT_QUERY,
    /** Any other call with one reply at the client port. It is not traced. */
    PORT_OTHER,
    /** A command of a remote client, with all its attempts. */
    CLIENT_SUBMIT,
    /** A query of a remote client, with all its attempts. */
    CLIENT_QUERY
}
