package io.quorate.cli.local;

import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.process.UnusedPorts;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.Config.MemberConfig;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Chooses the addresses of a node that joins a cluster on this machine. */
final class NewAddresses {

    private static final int PORT_MAX = 65_535;

    private NewAddresses() {}

    /**
     * Chooses an address of each kind that the last member has, and returns them by config key. Uses the ports that
     * follow the last member's if they are all free, and otherwise any free ports.
     *
     * @param given addresses that the operator has chosen
     */
    static Map<String, String> of(NodeId node, List<MemberConfig> members, Map<String, String> given)
            throws IOException {
        MemberConfig last =
                members.stream().max(Comparator.comparing(MemberConfig::id)).orElseThrow();
        Set<Integer> taken = new HashSet<>();
        members.forEach(member -> byKey(member).values().forEach(at -> taken.add(at.port())));
        given.values().forEach(at -> taken.add(HostPort.parse(at).port()));
        Map<String, HostPort> kinds = byKey(last);
        kinds.keySet().removeAll(given.keySet());
        int step = node.value() - last.id().value();
        boolean continues = kinds.values().stream().allMatch(at -> isAvailable(at.port() + step, taken));
        Map<String, String> addresses = new LinkedHashMap<>(given);
        for (Map.Entry<String, HostPort> kind : kinds.entrySet()) {
            HostPort at = kind.getValue();
            int port = continues ? at.port() + step : unused(taken);
            addresses.put(kind.getKey(), new HostPort(at.host(), port).toString());
        }
        return addresses;
    }

    private static boolean isAvailable(int port, Set<Integer> taken) {
        return port > 0 && port <= PORT_MAX && !taken.contains(port) && NewPorts.isFree(port);
    }

    /** A free port that is not in {@code taken}, which includes the ports of stopped members. */
    private static int unused(Set<Integer> taken) throws IOException {
        int port = UnusedPorts.find(1, taken).get(0);
        taken.add(port);
        return port;
    }

    /** The addresses that a member has, by their keys. */
    static Map<String, HostPort> byKey(MemberConfig member) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("address", member.address());
        all.put("client_address", member.clientAddress());
        all.put("http_address", member.httpAddress());
        new TreeMap<>(member.furtherAddresses())
                .forEach((protocol, at) -> all.put(ClientProtocols.addressKey(protocol), at));
        Map<String, HostPort> parsed = new LinkedHashMap<>();
        all.forEach((key, at) -> HostPort.findLenient(at).ifPresent(found -> parsed.put(key, found)));
        return parsed;
    }
}
