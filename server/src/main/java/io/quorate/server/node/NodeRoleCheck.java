package io.quorate.server.node;

import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.server.access.Gate;
import io.quorate.server.config.NodeConfig;
import java.util.Optional;

/**
 * Warns if the users file does not grant this node the role {@code node}. The other nodes should have the same users,
 * so they would refuse its calls.
 */
final class NodeRoleCheck {

    private NodeRoleCheck() {}

    /**
     * A warning if the users file does not grant this node the role {@code node}; empty if it does. The text continues
     * a sentence that begins with the node's name, such as "node 1".
     */
    static Optional<String> problem(NodeConfig config, Gate gate) {
        KvSecurity own = config.clients().asClient();
        KvCaller asCaller = new KvCaller(
                Optional.empty(),
                own.tls().filter(tls -> tls.trust().isPresent()).flatMap(KvTls::names),
                own.token(),
                false);
        return gate.refusal(asCaller, Role.NODE, "calling other nodes")
                .filter(why -> config.clients().users().isPresent())
                .map(why -> "is not known as a node to "
                        + config.clients().users().orElseThrow()
                        + ", so other nodes will not answer it: "
                        + why.getMessage());
    }
}
