package io.quorate.api;

import java.util.List;

/**
 * How the states of a group's members compare at one position of the log.
 *
 * @param position where the states were compared
 * @param members the result of each member, in the order of their IDs
 */
public record StateComparison(long position, List<Result> members) {

    /** What a comparison says about one member. */
    public enum Verdict {
        /** Its state is like that of the majority, or of all that could be compared with it. */
        EQUAL,
        /**
         * It does not answer, lags, runs another application version, or has no digest. Or its snapshot matches the
         * others' only in how often each byte occurs, and it is no {@link CanonicalState}.
         */
        NOT_COMPARED,
        /** It differs from others, and no majority of the voters shows which is right. */
        SPLIT,
        /** It differs from the majority, in a way that may be harmless. It keeps running. */
        SUSPECTED,
        /** Its state is proven to differ from that of the majority. It stops. */
        DIVERGED;

        /** Whether a difference was found. */
        public boolean isDifferent() {
            return this != EQUAL && this != NOT_COMPARED;
        }
    }

    /**
     * The result of one member.
     *
     * @param digest the digest of its state; empty if it has given none
     * @param detail the reason for the verdict, for people; may be empty
     */
    public record Result(NodeId node, Verdict verdict, Bytes digest, String detail) {}

    public StateComparison {
        members = List.copyOf(members);
    }

    /** Whether all members were compared, and none differs. */
    public boolean isEqual() {
        return members.stream().allMatch(member -> member.verdict == Verdict.EQUAL);
    }

    /** The members in which a difference was found. */
    public List<NodeId> differing() {
        return members.stream()
                .filter(member -> member.verdict.isDifferent())
                .map(Result::node)
                .toList();
    }
}
