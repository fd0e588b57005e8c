package io.quorate.server.route;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.OwnPortList;

/** What a node has reported of a namespace's own port. */
public enum PortState {
    OPEN,

    /** Another program has the port, or another namespace. */
    FAILED,

    UNREPORTED;

    /**
     * Looks a port up in a node's report.
     *
     * @param offset see {@link NamespaceAddresses#offset}
     */
    public static PortState of(OwnPortList report, Namespace namespace, String protocol, int offset) {
        int number = namespace.getPortsOrThrow(protocol) + offset;
        return report.getPortsList().stream()
                .filter(port -> port.getNamespaceId() == namespace.getId())
                .filter(port -> port.getProtocol().equals(protocol) && port.getPort() == number)
                .map(port -> port.getOpen() ? OPEN : FAILED)
                .findFirst()
                .orElse(UNREPORTED);
    }
}
