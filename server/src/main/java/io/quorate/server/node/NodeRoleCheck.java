package io.quorate.server.node;

import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvRole;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.server.access.Gate;
import io.quorate.server.config.NodeConfig;
import java.util.Optional;

/** The role that this node has among its own users. Other nodes should have the same users. */
final class NodeRoleCheck {

    private NodeRoleCheck() {}

    /**
     * The problem if the users do not include this node, as a phrase after "node 1"; empty if they
     * do.
     */
    static Optional<String> problem(NodeConfig config, Gate gate) {
        KvSecurity own = config.clients().asClient();
        KvCaller asCaller =
                new KvCaller(
                        Optional.empty(),
                        own.tls().filter(tls -> tls.trust().isPresent()).flatMap(KvTls::names),
                        own.token(),
                        false);
        return gate.refusal(asCaller, KvRole.NODE, "asking other nodes")
                .map(
                        why ->
                                "is not known as a node to "
                                        + config.clients().users().orElseThrow()
                                        + ", so other nodes will not answer it: "
                                        + why.getMessage());
    }
}
