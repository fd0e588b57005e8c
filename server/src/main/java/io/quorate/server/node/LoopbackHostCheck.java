package io.quorate.server.node;

import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.config.reader.Part;
import io.quorate.server.config.NodeConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * Warns if this node's host name resolves to a loopback address, as it does on a new Debian system. The node then
 * listens where no other machine can reach it.
 */
final class LoopbackHostCheck {

    private LoopbackHostCheck() {}

    /**
     * The problem with this node's member address; empty if there is none. The text continues a sentence that begins
     * with the node's name, such as "node 1".
     */
    static Optional<String> problem(NodeConfig config) {
        String bind = config.settingsOf(Part.TRANSPORT).getOrDefault("bind", "");
        Optional<String> own = config.members().stream()
                .filter(member -> member.id().equals(config.self()))
                .flatMap(member -> host(member).stream())
                .findFirst();
        boolean isAmongOthers = config.members().stream()
                .flatMap(member -> host(member).stream())
                .anyMatch(host -> !HostPort.isLoopback(host) && !own.equals(Optional.of(host)));
        if (own.isEmpty() || !isAmongOthers || !bind.isEmpty()) {
            return Optional.empty();
        }
        return loopback(own.get())
                .map(address -> "cannot be reached by other machines: its host name '"
                        + own.get()
                        + "' means "
                        + address
                        + " here:"
                        + " correct the name in /etc/hosts, or set transport."
                        + config.transport()
                        + ".bind, and server.bind for clients, to \"0.0.0.0\"");
    }

    private static Optional<String> host(Member member) {
        return HostPort.findLenient(member.address()).map(HostPort::host);
    }

    private static Optional<String> loopback(String host) {
        try {
            InetAddress found = InetAddress.getByName(host);
            return found.isLoopbackAddress() ? Optional.of(found.getHostAddress()) : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
