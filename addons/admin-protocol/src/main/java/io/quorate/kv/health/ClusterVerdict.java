package io.quorate.kv.health;

import io.quorate.kv.v1.StatusReply;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * The health of a cluster: what it can do for its clients now, and which nodes have problems.
 *
 * @param state the overall state
 * @param leader the leader's id; 0 if no leader is known
 * @param nodes the members, ordered by id
 * @param bearableLosses how many more nodes, in any combination, can fail before the cluster stops serving clients;
 *     empty if it is not serving now, or if its quorum rule is unknown
 */
public record ClusterVerdict(State state, int leader, List<NodeVerdict> nodes, OptionalInt bearableLosses) {

    /** The states of a cluster, as its clients experience them. */
    public enum State {
        /** All members are up, and nothing threatens the service. */
        HEALTHY("healthy"),
        /** The cluster serves clients, but a member is down, or something needs an operator's attention. */
        DEGRADED("degraded"),
        /** Too many disks are full: the cluster serves reads and refuses writes. */
        READ_ONLY("read-only"),
        /** An application's group has a leader, but applies nothing until a failed command is settled. */
        WAITING("waiting"),
        /** Enough voters are up, but they have not elected a leader yet. */
        NO_LEADER("no leader"),
        /** Too few voters are up: nothing is served. */
        NO_QUORUM("no quorum"),
        /** No node answers. */
        UNREACHED("not reached");

        private final String word;

        State(String word) {
            this.word = word;
        }

        /** A short label for display. */
        public String word() {
            return word;
        }

        /** Whether clients can read and write. */
        public boolean serves() {
            return this == HEALTHY || this == DEGRADED;
        }

        /** The value of {@code ClusterHealthReply.health}: healthy, degraded or unhealthy. */
        public String health() {
            return serves() ? word : "unhealthy";
        }
    }

    public ClusterVerdict {
        nodes = List.copyOf(nodes);
    }

    /**
     * Assesses a cluster from the status replies of its nodes.
     *
     * @param replies the status of each node that answered; all other members count as unreachable
     * @param now the time at which the statuses were requested
     */
    public static ClusterVerdict of(Collection<StatusReply> replies, Instant now) {
        return new Assessment(new Replies(replies), now).verdict();
    }

    /** The concerns of all members. A concern that several members report is listed once. */
    public List<Concern> concerns() {
        return nodes.stream()
                .flatMap(node -> node.concerns().stream())
                .distinct()
                .toList();
    }

    /**
     * The verdict in one line: {@code degraded: 2 of 3 nodes; node 3 is down since 02:13; one more loss stops it}.
     *
     * @param time formats a time for display
     */
    public String text(Function<Instant, String> time) {
        return state.word() + ": " + String.join("; ", reasons(time));
    }

    /** The parts of {@link #text} after the state: how many nodes are up, and what is wrong. */
    public List<String> reasons(Function<Instant, String> time) {
        return new VerdictText(this, time).reasons();
    }
}
