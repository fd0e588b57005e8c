package io.quorate.server.config;

import io.quorate.api.NodeId;
import io.quorate.api.SettingProblem;
import io.quorate.config.reader.PeerPort;
import io.quorate.config.reader.ReplicaKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks whether a node can open its ports, as far as its config alone shows that. */
public final class NodePorts {
    private final Config config;
    private final NodeConfig node;

    private NodePorts(Config config, NodeId self) {
        this.config = config;
        this.node = NodeConfigs.of(config, self);
    }

    private static Optional<NodePorts> of(Config config, NodeId self) {
        boolean isKnown = config.isStandalone()
                || config.members().stream().anyMatch(member -> member.id().equals(self));
        return isKnown && config.mistakes().isEmpty() ? Optional.of(new NodePorts(config, self)) : Optional.empty();
    }

    /** The ports that a node cannot open; none if the config has other mistakes. */
    public static List<Mistake> mistakes(Config config, NodeId self) {
        List<Mistake> mistakes = new ArrayList<>();
        of(config, self).ifPresent(ports -> {
            ports.exposure(true).ifPresent(mistakes::add);
            mistakes.addAll(ports.collisions());
        });
        return mistakes;
    }

    /** The mistake that a node has, unless the name of its host stands for a loopback address. */
    public static Optional<String> warning(Config config, NodeId self) {
        return of(config, self)
                .flatMap(ports -> ports.exposure(false))
                .map(mistake -> mistake.key() + " " + mistake.problem());
    }

    private List<PeerPort> peerPorts() {
        return config.isStandalone() ? List.of() : node.peerPorts();
    }

    private Optional<Mistake> exposure(boolean ofNumericHost) {
        return peerPorts().reversed().stream()
                .flatMap(port -> port.exposure(ofNumericHost, port.prefix() + "tls_certificate").stream())
                .findFirst()
                .map(this::mistake);
    }

    private List<Mistake> collisions() {
        Map<String, String> addresses = new LinkedHashMap<>();
        addPeerPort(false, addresses);
        addresses.put(keyOf(ConfigSchema.LISTEN, "client_address"), node.clientAddress());
        node.frontEnds()
                .forEach((protocol, at) -> addresses.put(
                        keyOf(ClientProtocols.listenKey(protocol), ClientProtocols.addressKey(protocol)), at.listen()));
        addresses.put(keyOf(ConfigSchema.HTTP_LISTEN, "http_address"), node.httpAddress());
        addPeerPort(true, addresses);
        return PeerPort.collisions(addresses).stream().map(this::mistake).toList();
    }

    private void addPeerPort(boolean second, Map<String, String> addresses) {
        for (PeerPort port : peerPorts()) {
            if (port.isSecond() == second) {
                port.listening().ifPresent(address -> addresses.put(port.key(), address.toString()));
            }
        }
    }

    private String keyOf(String listenKey, String memberKey) {
        return config.text(listenKey).isEmpty() ? ReplicaKeys.MEMBERS + "." + memberKey : listenKey;
    }

    private Mistake mistake(SettingProblem problem) {
        String key = problem.key();
        String origin = config.members().stream()
                .filter(member -> key.startsWith(ReplicaKeys.MEMBERS))
                .filter(member -> member.id().equals(node.self()))
                .map(Config.MemberConfig::origin)
                .findFirst()
                .orElse(config.origin(key));
        return new Mistake(origin, key, problem.problem());
    }
}
