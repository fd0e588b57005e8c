package io.quorate.config.application;

import io.quorate.api.HostPort;
import io.quorate.api.Setting;
import io.quorate.config.reader.MemberTables;
import io.quorate.config.reader.Reading;
import io.quorate.config.reader.ReplicaKeys;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A port of an application's node, other than that for its peers. Its address is in a setting, or in the member's
 * table.
 */
public enum Port {
    ADMIN("admin.", "listen", "admin_address"),
    CLIENT("client_port.", "listen", "client_address"),
    /** The cluster page, which belongs to the admin port. */
    PAGE("admin.", "http_listen", "http_address");

    static final String ADVERTISE = "client_port.advertise";

    final String prefix;
    final String listenKey;
    final String tlsKey;
    final String memberKey;

    Port(String prefix, String listen, String memberKey) {
        this.prefix = prefix;
        this.listenKey = prefix + listen;
        this.tlsKey = prefix + "tls";
        this.memberKey = memberKey;
    }

    /** The settings that a port has besides those of its provider. */
    List<Setting> settings() {
        return List.of(
                Setting.text(
                        listenKey,
                        "",
                        "Where the port listens, host:port. Unless it is set, at the member's " + memberKey
                                + ". If that is missing too, or this is empty, the port is closed."),
                Setting.bool(
                        tlsKey,
                        false,
                        "Whether the port uses the files of [tls]. Unless it is set, it does if TLS is on."));
    }

    /** Where the port of a member listens; empty if it is closed. */
    String listening(Reading reading, MemberTables.Entry member) {
        return reading.isGiven(listenKey)
                ? ofNode(reading.text(listenKey), member)
                : ReplicaKeys.bound(reading.text(ReplicaKeys.BIND), member.text(memberKey));
    }

    /** The address by which the config tells others to reach the port of a member; empty if it names none. */
    String advertised(Reading reading, MemberTables.Entry member) {
        return this == CLIENT && reading.isGiven(ADVERTISE)
                ? ofNode(reading.text(ADVERTISE), member)
                : member.text(memberKey);
    }

    /** Where others reach the open ports of the members. */
    List<String> endpoints(Reading reading, List<MemberTables.Entry> members) {
        Set<String> endpoints = new LinkedHashSet<>();
        for (MemberTables.Entry member : members) {
            String listening = listening(reading, member);
            String advertised = advertised(reading, member);
            if (!listening.isEmpty()) {
                endpoints.add(advertised.isEmpty() ? withoutWildcard(listening, member) : advertised);
            }
        }
        return List.copyOf(endpoints);
    }

    private static String withoutWildcard(String address, MemberTables.Entry member) {
        boolean isWildcard = HostPort.findLenient(address)
                .filter(at -> at.host().matches("[0.:]+"))
                .isPresent();
        String host =
                HostPort.findLenient(member.text("address")).map(HostPort::host).orElse("localhost");
        return isWildcard ? ReplicaKeys.bound(host, address) : address;
    }

    private static String ofNode(String text, MemberTables.Entry member) {
        return text.strip().replace(ReplicaKeys.NODE_PLACE, member.id().toString());
    }
}
