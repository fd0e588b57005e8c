package io.quorate.kv.resp.command;

import io.quorate.api.HostPort;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The cluster as Redis clients see it: one shard, with the leader as its primary. Every node serves every command, so
 * an outdated view does no harm.
 *
 * @param primary the leader, or a voter in its place if the leader has no RESP address; empty unless this node is
 *     serving
 * @param nodes the nodes that serve RESP and are connected to this one, the primary first
 */
record Topology(StatusReply status, ServingState state, Node self, Optional<Node> primary, List<Node> nodes) {

    record Node(int number, String host, int port) {

        /** The node's id in the form that Redis clients expect: 40 hexadecimal digits. */
        String id() {
            return String.format(Locale.ROOT, "%040x", number);
        }
    }

    static Topology of(Client client) {
        StatusReply status = client.server().node().status();
        Map<Integer, Node> known = new TreeMap<>();
        for (MemberStatus member : status.getMembersList()) {
            HostPort.findLenient(member.getClientAddress())
                    .ifPresent(at -> known.put(member.getNode(), new Node(member.getNode(), at.host(), at.port())));
        }
        status.getLinksList().stream()
                .filter(link -> !link.getConnected() && link.hasLostMillis())
                .forEach(link -> known.remove(link.getNode()));
        HostPort own = client.localAddress();
        Node self = known.computeIfAbsent(status.getNode(), number -> new Node(number, own.host(), own.port()));
        ServingState state = client.server().node().servingState();
        Optional<Node> primary = state.isServing()
                ? Optional.ofNullable(known.get(status.getLeader()))
                        .or(() -> Stream.concat(Stream.of(self), known.values().stream())
                                .filter(node -> !isLearner(status, node))
                                .findFirst())
                : Optional.empty();
        return new Topology(
                status,
                state,
                self,
                primary,
                Stream.concat(primary.stream(), known.values().stream())
                        .distinct()
                        .toList());
    }

    private static boolean isLearner(StatusReply status, Node node) {
        return status.getMembersList().stream()
                .anyMatch(member -> member.getNode() == node.number() && !member.getVotes());
    }

    /** The error that makes a client ask another node. */
    static RespError unavailable(ServingState state) {
        return RespError.outage("this node " + state.phrase() + "; try another node, or see 'quorate status'");
    }

    /**
     * The primary.
     *
     * @throws RespError if there is none
     */
    Node requirePrimary() {
        return primary.orElseThrow(() -> isServing()
                ? RespError.outage("this node is a learner, and knows no voter with a resp_address")
                : unavailable(state));
    }

    /**
     * Whether this node reports the role {@code master}. Every serving voter does, since it accepts writes, and clients
     * refuse to write to any other role.
     */
    boolean isMaster() {
        return state == ServingState.SERVING;
    }

    List<Node> replicas() {
        return primary.isPresent() ? nodes.subList(1, nodes.size()) : List.of();
    }

    List<Node> others() {
        return nodes.stream().filter(node -> !node.equals(self)).toList();
    }

    int majority() {
        return (int) status.getMembersList().stream()
                                .filter(MemberStatus::getVotes)
                                .count()
                        / 2
                + 1;
    }

    boolean isServing() {
        return state.isServing();
    }

    /** Whether writes survive a restart. A standalone node has no log, so that depends on its store. */
    boolean isDurable() {
        return !(status.getStorage().isEmpty() ? status.getStore() : status.getStorage()).equals("memory");
    }
}
