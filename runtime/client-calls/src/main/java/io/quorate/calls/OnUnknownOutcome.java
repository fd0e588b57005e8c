package io.quorate.calls;

/** What a call does if it cannot know whether one of its attempts took effect. */
public enum OnUnknownOutcome {
    /** The call is a read, so no attempt has an effect. It is retried. */
    IGNORE,
    /** The call is a write that a retry could apply twice. It fails. */
    FAIL,
    /** The call is a write that the nodes deduplicate. It is retried. */
    RETRY
}
