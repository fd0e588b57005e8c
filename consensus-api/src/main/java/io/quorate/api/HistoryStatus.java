package io.quorate.api;

import java.util.List;
import java.util.Optional;

/**
 * The history that a node belongs to. A history is everything that a group decides from its bootstrap on; two groups
 * with the same name and members still have different ones.
 *
 * @param id the same on all nodes of a history; empty until this node has bootstrapped or joined one
 * @param problems what keeps this node and its peers apart, for as long as it does
 */
public record HistoryStatus(Optional<String> id, List<Problem> problems) {

    /** The status of a node that has no history, and knows of no problem. */
    public static final HistoryStatus NONE = new HistoryStatus(Optional.empty(), List.of());

    public HistoryStatus {
        problems = List.copyOf(problems);
    }

    /** The problems, with what an application can do about them. */
    public List<Concern> concerns() {
        return problems.stream().map(Problem::concern).toList();
    }

    /** The kinds of problems. Later releases may add more. */
    public enum Kind {
        /** The node has no data, and its {@link FoundingRule} is not met. */
        NOT_FOUNDED(
                "founding",
                "start the missing nodes; only if the group is new, and must begin without them,"
                        + " call Replica.found"),
        /** Nodes without a history have different member lists, quorums, or restored states. */
        FOUNDERS_DIFFER("founding", "give all nodes the same list of members, quorums and initial state"),
        /** The node has no data, and the running group has not made it a member. */
        NOT_ADDED("member-list", "add it to the running group, by admin().add or 'quorate cluster add'"),
        /** A peer belongs to another history: a wrong address, or a split brain. */
        OTHER_HISTORY(
                "other-history",
                "if that is a node of another group, correct the addresses. Otherwise choose the"
                        + " history to keep, stop the other's nodes, and replace them with empty"
                        + " folders, by admin().replace or 'quorate cluster replace'"),
        /** A peer has another storage than the one that this history knows. */
        DATA_LOST(
                "other-history",
                "if that is a node of another group, correct the addresses. Otherwise put its data"
                        + " back, or replace it by admin().replace or 'quorate cluster replace'"),
        /** The node's list of members fits no membership that its group is known to have had. */
        MEMBER_LIST(
                "member-list",
                "a list changes no running group: use admin() or 'quorate cluster' to add or remove"
                        + " members, or restart this node with the right list"),
        /** A peer runs a release before 0.6.0, and is refused. */
        OLD_RELEASE(
                "old-release",
                "stop all nodes and upgrade them together; or, to avoid that outage, upgrade each"
                        + " node to 0.6.0 first, and from 0.3.0 or older to 0.4.0 before that");

        private final String concern;
        private final String remedy;

        Kind(String concern, String remedy) {
            this.concern = concern;
            this.remedy = remedy;
        }
    }

    /**
     * A problem that needs a person.
     *
     * @param node the node that has to change: a peer, or this one
     * @param description what is wrong, as a clause that names the nodes
     */
    public record Problem(Kind kind, NodeId node, String description) {

        /** The description, and what an application can do about it. */
        public String message() {
            return concern().message();
        }

        private Concern concern() {
            return new Concern(kind.concern, description, kind.remedy, "");
        }
    }
}
