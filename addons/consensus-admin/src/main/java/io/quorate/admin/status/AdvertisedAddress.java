package io.quorate.admin.status;

import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;

/** The address at which other machines reach a port of this node. */
public final class AdvertisedAddress {

    private AdvertisedAddress() {}

    /** The listen address, with the host of this node's peer address in place of a wildcard. */
    public static String of(String listening, NodeId self, List<Member> members) {
        Optional<HostPort> wildcard =
                HostPort.findLenient(listening).filter(at -> at.host().matches("0\\.0\\.0\\.0|[0:]+"));
        Optional<String> host = members.stream()
                .filter(member -> member.id().equals(self))
                .flatMap(member -> HostPort.findLenient(member.address()).stream())
                .map(HostPort::host)
                .findFirst();
        return wildcard.flatMap(at -> host.map(name -> new HostPort(name, at.port()).toString()))
                .orElse(listening);
    }
}
