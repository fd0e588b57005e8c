package io.quorate.config.reader;

import io.quorate.api.CertificateValidity;
import io.quorate.api.ClusterId;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportProvider;
import io.quorate.runtime.dual.SecondAddresses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A port at which a node listens for its peers.
 *
 * @param prefix what precedes the settings of its transport in the config
 * @param address its address in the transport's notation
 * @param isSecond whether it is the second port of a change of the transport
 */
public record PeerPort(
        String prefix, TransportProvider transport, Map<String, String> settings, String address, boolean isSecond) {

    /** The key of a member's address in messages. */
    public static final String ADDRESS = ReplicaKeys.MEMBERS + ".address";

    /** The ports of the member at an address, with the main port first; none if the transport is unknown. */
    public static List<PeerPort> of(Map<String, String> values, String address) {
        TransportProvider old = Providers.transports()
                .find(values.getOrDefault(Part.TRANSPORT.key(), ""))
                .orElse(null);
        if (old == null) {
            return List.of();
        }
        PeerPort main =
                new PeerPort(Part.TRANSPORT.key(old, ""), old, Part.TRANSPORT.given(old, values), address, false);
        TransportChange change = TransportChangeTable.of(values).orElse(null);
        if (change == null) {
            return List.of(main);
        }
        TransportProvider to = Providers.transports().named(change.transport());
        String prefix = TransportChangeTable.prefixOf(to.name());
        return List.of(
                change.step() == 1 ? main : new PeerPort(prefix, to, change.settings(), address, false),
                new PeerPort(
                        prefix, to, change.settings(), new SecondAddresses(change.portOffset()).of(address), true));
    }

    /** The setting that decides its number. */
    public String key() {
        return isSecond ? ReplicaKeys.CHANGE_PORT_OFFSET : ADDRESS;
    }

    /** Where it listens; empty if it is no port of the network. */
    public Optional<HostPort> listening() {
        return isSecond || settings.containsKey("insecure")
                ? HostPort.findLenient(ReplicaKeys.bound(bind(), address))
                : Optional.empty();
    }

    private String bind() {
        return settings.getOrDefault("bind", "");
    }

    /** Whether it would listen without TLS, and without the consent of {@code insecure}. */
    public boolean isUnprotected() {
        return settings.getOrDefault("tls_certificate", "").isEmpty() && "false".equals(settings.get("insecure"));
    }

    /**
     * The problem, by its key in the config, if the node refuses to listen here.
     *
     * @param ofNumericHost whether to look at an IP address, or else at a name, which only the node's own machine can
     *     resolve
     * @param tls what to set for TLS
     */
    public Optional<SettingProblem> exposure(boolean ofNumericHost, String tls) {
        return listening()
                .map(HostPort::host)
                .filter(host -> isUnprotected() && !HostPort.isLoopback(host))
                .filter(host -> host.matches("[0-9.]+|.*:.*") == ofNumericHost)
                .map(host -> new SettingProblem(
                        bind().isEmpty() ? ADDRESS : prefix + "bind",
                        "'%s' can be reached from other machines, so the node does not listen there without TLS; set %s, or %sinsecure = true if that is meant"
                                .formatted(host, tls, prefix)));
    }

    /** The files that a node cannot use, by the transport's own keys. */
    public List<SettingProblem> fileProblems(ClusterId cluster, NodeId self) {
        return transport.fileProblems(Settings.of(transport, settings), cluster, self);
    }

    public List<CertificateValidity> certificates(ClusterId cluster, NodeId self) {
        return transport.certificates(Settings.of(transport, settings), cluster, self);
    }

    /** A problem for each of a node's addresses, by key, that an earlier one has taken. */
    public static List<SettingProblem> collisions(Map<String, String> addresses) {
        Map<String, String> owners = new HashMap<>();
        List<SettingProblem> problems = new ArrayList<>();
        addresses.forEach((key, address) -> {
            String owner = owners.putIfAbsent(address, key);
            if (owner != null && !address.endsWith(":0")) {
                problems.add(new SettingProblem(key, "'" + address + "' is taken by " + owner));
            }
        });
        return problems;
    }
}
