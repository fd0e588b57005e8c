package io.quorate.kv.resp.command;

import io.quorate.api.HostPort;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The cluster as Redis clients see it: one shard, with the leader as its primary. Every node serves
 * every command, so an outdated view does no harm.
 *
 * @param primary the leader; this node if the leader is unknown, disconnected or has no RESP
 *     address
 * @param nodes the nodes that serve RESP and are connected to this one, the primary first
 */
record Topology(StatusReply status, Node self, Node primary, List<Node> nodes) {

    record Node(int number, String host, int port) {

        /** Clients expect 40 hexadecimal digits. */
        String id() {
            return String.format(Locale.ROOT, "%040x", number);
        }
    }

    static Topology of(Client client) {
        StatusReply status = client.server().node().status();
        Map<Integer, Node> known = new TreeMap<>();
        for (MemberStatus member : status.getMembersList()) {
            HostPort.findLenient(member.getClientAddress())
                    .ifPresent(
                            at ->
                                    known.put(
                                            member.getNode(),
                                            new Node(member.getNode(), at.host(), at.port())));
        }
        status.getLinksList().stream()
                .filter(link -> !link.getConnected() && link.hasLostMillis())
                .forEach(link -> known.remove(link.getNode()));
        HostPort own = client.localAddress();
        Node self =
                known.computeIfAbsent(
                        status.getNode(), number -> new Node(number, own.host(), own.port()));
        Node primary = known.getOrDefault(status.getLeader(), self);
        return new Topology(
                status,
                self,
                primary,
                Stream.concat(Stream.of(primary), known.values().stream()).distinct().toList());
    }

    List<Node> replicas() {
        return nodes.subList(1, nodes.size());
    }

    List<Node> others() {
        return nodes.stream().filter(node -> !node.equals(self)).toList();
    }

    int majority() {
        return (int) status.getMembersList().stream().filter(MemberStatus::getVotes).count() / 2
                + 1;
    }

    boolean hasLeader() {
        return status.getLeader() != 0;
    }

    /**
     * Whether writes survive a restart. A standalone node has no log, so that depends on its store.
     */
    boolean isDurable() {
        return !(status.getStorage().isEmpty() ? status.getStore() : status.getStorage())
                .equals("memory");
    }
}
