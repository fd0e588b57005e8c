package io.quorate.server.config;

import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.TransportChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks whether a node can open its ports, as far as its config alone shows that. */
public final class NodePorts {
    private static final String PEER_ADDRESS = ConfigSchema.MEMBERS + ".address";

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

    /** The address for peers, if the transport has a port. */
    private Optional<HostPort> peerAddress() {
        Map<String, String> transport = node.settingsOf(Part.TRANSPORT);
        if (config.isStandalone() || !transport.containsKey("insecure")) {
            return Optional.empty();
        }
        String bind = transport.getOrDefault("bind", "");
        return node.members().stream()
                .filter(member -> member.id().equals(node.self()))
                .map(Member::address)
                .findFirst()
                .flatMap(HostPort::findLenient)
                .map(address -> bind.isEmpty() ? address : new HostPort(bind, address.port()));
    }

    /**
     * @param ofNumericHost whether to look at an IP address, or else at a name, which only the node's own machine can
     *     resolve
     */
    private Optional<Mistake> exposure(boolean ofNumericHost) {
        Optional<TransportChange> change = TransportChangeConfig.of(config.values());
        // At step 2, the main port has the settings of the second, which name the right keys.
        return change.flatMap(to -> exposure(
                        secondPort(), to.settings(), TransportChangeConfig.prefixOf(to.transport()), ofNumericHost))
                .or(() -> exposure(
                        peerAddress(),
                        node.settingsOf(Part.TRANSPORT),
                        "transport." + node.transport() + ".",
                        ofNumericHost));
    }

    private Optional<HostPort> secondPort() {
        return config.isStandalone() ? Optional.empty() : TransportChangeConfig.secondPort(node);
    }

    private Optional<Mistake> exposure(
            Optional<HostPort> port, Map<String, String> transport, String prefix, boolean ofNumericHost) {
        if (!transport.getOrDefault("tls_certificate", "").isEmpty()
                || !transport.containsKey("insecure")
                || "true".equals(transport.get("insecure"))) {
            return Optional.empty();
        }
        String key = transport.getOrDefault("bind", "").isEmpty() ? PEER_ADDRESS : prefix + "bind";
        return port.map(HostPort::host)
                .filter(host -> !HostPort.isLoopback(host))
                .filter(host -> host.matches("[0-9.]+|.*:.*") == ofNumericHost)
                .map(host -> mistake(
                        key,
                        "'%s' can be reached from other machines, so the node does not listen there without TLS; set %2$stls_certificate, or %2$sinsecure = true if that is meant"
                                .formatted(host, prefix)));
    }

    private List<Mistake> collisions() {
        Map<String, String> addresses = new LinkedHashMap<>();
        peerAddress().ifPresent(address -> addresses.put(PEER_ADDRESS, address.toString()));
        addresses.put(keyOf(ConfigSchema.LISTEN, "client_address"), node.clientAddress());
        node.frontEnds()
                .forEach((protocol, at) -> addresses.put(
                        keyOf(ClientProtocols.listenKey(protocol), ClientProtocols.addressKey(protocol)), at.listen()));
        addresses.put(keyOf(ConfigSchema.HTTP_LISTEN, "http_address"), node.httpAddress());

        secondPort().ifPresent(address -> addresses.put(TransportChangeConfig.PORT_OFFSET, address.toString()));
        Map<String, String> owners = new HashMap<>();
        List<Mistake> mistakes = new ArrayList<>();
        addresses.forEach((key, address) -> {
            String owner = owners.putIfAbsent(address, key);
            if (owner != null && !address.endsWith(":0")) {
                mistakes.add(mistake(key, "'" + address + "' is taken by " + owner));
            }
        });
        return mistakes;
    }

    private String keyOf(String listenKey, String memberKey) {
        return config.text(listenKey).isEmpty() ? ConfigSchema.MEMBERS + "." + memberKey : listenKey;
    }

    private Mistake mistake(String key, String problem) {
        String origin = config.members().stream()
                .filter(member -> key.startsWith(ConfigSchema.MEMBERS))
                .filter(member -> member.id().equals(node.self()))
                .map(Config.MemberConfig::origin)
                .findFirst()
                .orElse(config.origin(key));
        return new Mistake(origin, key, problem);
    }
}
