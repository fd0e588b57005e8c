package io.quorate.bench.throughput;

import java.util.Locale;

/** How a leader fails. */
public enum LeaderFailure {
    /** Its process dies, so its connections close. */
    PROCESS,
    /** Its machine or its network fails, so it only falls silent. */
    MACHINE,
    /** It does not fail. */
    NONE;

    /** The smallest group whose majority survives its leader. */
    public static final int NODES_MIN = 3;

    /** The failure as the condition of a finding. */
    public String describe() {
        return "a dead " + this;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
