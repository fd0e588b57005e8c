package io.quorate.server.route;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.FrontEndAddresses;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.status.OpenPorts;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** The addresses at which the nodes serve the clients of a namespace. An unknown one is empty. Thread-safe. */
@Singleton
public final class NamespaceAddresses {
    private final NodeConfig config;
    private final ConsensusEngine cluster;
    private final PeerDirectory peers;
    private final OpenPorts ports;

    NamespaceAddresses(NodeConfig config, ConsensusEngine cluster, PeerDirectory peers, OpenPorts ports) {
        this.config = config;
        this.cluster = cluster;
        this.peers = peers;
        this.ports = ports;
    }

    /**
     * A node's address for a namespace: that of the namespace's own port if it has one, and then none unless the node
     * has opened that.
     */
    public String of(Namespace namespace, String protocol, NodeId node) {
        String shared = members().stream()
                .filter(member -> member.id().equals(node))
                .map(member -> shared(member, protocol))
                .findFirst()
                .orElse("");
        if (!namespace.containsPorts(protocol)) {
            return shared;
        }
        PortState state = PortState.of(peers.ownPorts(node), namespace, protocol, offset(node, members()));
        return state == PortState.OPEN ? withPort(shared, namespace.getPortsOrThrow(protocol), node) : "";
    }

    /** The address of a member's shared port. The only member falls back to its listen address. */
    public String shared(Member member, String protocol) {
        FrontEndAddresses configured = config.frontEnds().get(protocol);
        if (protocol.equals(ClientProtocols.MAIN)) {
            return peers.clientAddress(member);
        }
        String address = peers.frontEndAddress(member.id(), protocol, configured == null ? "" : configured.of(member));
        return address.isEmpty() && cluster.status().membership().members().size() == 1
                ? ports.clientAddress(protocol).orElse("")
                : address;
    }

    /** The host of an address, with the port at which a node serves a namespace's own port. */
    String withPort(String address, int port, NodeId node) {
        int own = port + offset(node, members());
        return HostPort.findLenient(address)
                .map(at -> (at.host().contains(":") ? "[" + at.host() + "]" : at.host()) + ":" + own)
                .orElse("");
    }

    /** What a node adds to own ports. It goes by the ID, so that no port moves when a node leaves. */
    public static int offset(NodeId node, List<Member> members) {
        Optional<String> host = members.stream()
                .filter(member -> member.id().equals(node))
                .findFirst()
                .flatMap(NamespaceAddresses::hostOf);
        boolean isShared = host.map(HostPort::isLoopback).orElse(true)
                || members.stream()
                        .anyMatch(other ->
                                !other.id().equals(node) && hostOf(other).equals(host));
        return isShared ? node.value() - 1 : 0;
    }

    private static Optional<String> hostOf(Member member) {
        return HostPort.findLenient(member.address()).map(HostPort::host);
    }

    /** The config knows a node that has yet to join, and all before the engine has recovered. */
    private List<Member> members() {
        List<Member> stored = cluster.status().membership().members();
        return stored.stream().anyMatch(member -> member.id().equals(config.self())) ? stored : config.members();
    }
}
