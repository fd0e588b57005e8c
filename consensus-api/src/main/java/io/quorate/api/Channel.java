package io.quorate.api;

/** One of two independent paths for envelopes. Traffic on one channel never waits for the other. */
public enum Channel {
    /** Protocol messages: small, urgent. */
    MESSAGES,
    /** Chunks of snapshots: large, not urgent. */
    BULK
}
