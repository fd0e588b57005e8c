package io.quorate.kv.protocol;

/**
 * Why writes at a node would fail, although it has a leader.
 *
 * @param problem what is wrong, as a clause
 * @param remedy what to do about it, as an imperative clause
 */
public record WriteObstacle(Kind kind, String problem, String remedy) {

    /** The kinds of obstacles. Later releases may add more. */
    public enum Kind {
        /** The node cannot pass writes to the leader. */
        FORWARDING,
        /** Too few voters have disk space. */
        DISK_FULL,
        /** Writes are refused for another reason, such as a program that a member lacks. */
        REFUSED
    }

    /** The problem and the remedy in one line. */
    public String text() {
        return problem + "; " + remedy;
    }
}
