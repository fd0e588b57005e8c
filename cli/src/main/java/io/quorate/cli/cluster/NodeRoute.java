package io.quorate.cli.cluster;

import io.quorate.admin.status.GroupStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The way to one node: its own endpoint, or the admin port of another replica of its application, which passes calls
 * on. Its text is {@code HOST:PORT}, or {@code HOST:PORT/NODE}.
 *
 * @param behind the node to which the endpoint passes calls on; empty for the endpoint's own
 */
record NodeRoute(String endpoint, Optional<NodeId> behind) {

    private static final Pattern RELAYED = Pattern.compile("(.+:\\d+)/([1-9]\\d{0,8})");

    static NodeRoute to(String endpoint) {
        return new NodeRoute(endpoint, Optional.empty());
    }

    /**
     * The route to a member of the group whose node has sent {@code reply} over this route. Its endpoint is empty if
     * none is known.
     */
    NodeRoute toMember(StatusReply reply, NodeId member, String clientAddress) {
        // An application's client addresses, if it has any, speak its own protocol.
        return GroupStatus.isOfApplication(reply) ? new NodeRoute(endpoint, Optional.of(member)) : to(clientAddress);
    }

    /** Reads the text of a route. */
    static NodeRoute parse(String text) {
        Matcher relayed = RELAYED.matcher(text);
        return relayed.matches()
                ? new NodeRoute(relayed.group(1), Optional.of(NodeId.of(Integer.parseInt(relayed.group(2)))))
                : to(text);
    }

    /** A config whose calls take this route. */
    KvClientConfig in(KvClientConfig config) {
        return config.onlyAt(endpoint)
                .as(behind.map(config.security()::atMember).orElse(config.security()));
    }

    @Override
    public String toString() {
        return behind.map(node -> endpoint + "/" + node).orElse(endpoint);
    }
}
