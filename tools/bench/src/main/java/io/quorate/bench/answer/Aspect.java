package io.quorate.bench.answer;

/** What one cluster can be better at than another. */
public enum Aspect {
    /** The median latency, in milliseconds. */
    LATENCY("latency", "ms", "lower"),
    /** The 99th percentile of the latency, in milliseconds. */
    TAIL("p99 latency", "ms", "lower"),
    /** Operations a second under the heaviest load. */
    CAPACITY("capacity", "/s", "higher"),
    /** What all nodes send to each other for one operation, in bytes. */
    BYTES("bytes between nodes", "B", "fewer"),
    /** The longest time without a write after the leader has failed, in milliseconds. */
    PAUSE("fail-over pause", "ms", "shorter");

    final String noun;
    final String unit;

    /** The word for a better figure. */
    final String comparative;

    Aspect(String noun, String unit, String comparative) {
        this.noun = noun;
        this.unit = unit;
        this.comparative = comparative;
    }
}
