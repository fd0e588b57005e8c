package io.quorate.server.frontend;

import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.status.OpenPorts;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The addresses of a node's front ends, as the node announces them to its peers. */
record OwnAddresses(NodeConfig config, OpenPorts ports) {

    /**
     * The address for each additional client protocol that this node serves. Call it once the ports are open. An empty
     * address means that peers should use the one in their config.
     */
    Map<String, String> byProtocol() {
        Optional<Member> self = config.members().stream()
                .filter(member -> member.id().equals(config.self()))
                .findFirst();
        Map<String, String> addresses = new HashMap<>();

        config.frontEnds()
                .forEach((protocol, given) -> addresses.put(
                        protocol,
                        self.map(given::of)
                                .flatMap(this::configured)
                                .or(() -> listening(protocol, self))
                                .orElse("")));
        return addresses;
    }

    /**
     * The address to announce to peers, derived from {@code address}, which the config lists for this member; empty if
     * {@code address} has no port. It takes precedence over the listen address, since it may belong to a proxy.
     */
    private Optional<String> configured(String address) {
        return HostPort.findLenient(address).filter(at -> at.port() != 0).map(at -> ports.advertised(address));
    }

    /** The listen address of a protocol; empty if it is a loopback address, and the cluster spans several machines. */
    private Optional<String> listening(String protocol, Optional<Member> self) {
        boolean hasRemotePeers = self.flatMap(member -> HostPort.findLenient(member.address()))
                .filter(at -> !HostPort.isLoopback(at.host()))
                .isPresent();
        return ports.clientAddress(protocol)
                .map(ports::advertised)
                .filter(address -> !hasRemotePeers
                        || HostPort.findLenient(address)
                                .filter(at -> HostPort.isLoopback(at.host()))
                                .isEmpty());
    }
}
