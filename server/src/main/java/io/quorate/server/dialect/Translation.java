package io.quorate.server.dialect;

import io.quorate.api.HostPort;
import io.quorate.api.Providers;
import io.quorate.api.Setting;
import io.quorate.api.TransportProvider;
import io.quorate.api.internal.TypedText;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.ConfigSources;
import io.quorate.kv.protocol.KvProtocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A config in the dialect of another program, translated to the settings of Quorate. */
public final class Translation {

    private static final String TRANSPORT = "consensus.transport";
    private static final String GRPC = "transport.grpc.";

    private final Map<String, Given> values = new LinkedHashMap<>();
    private final List<Map<String, Given>> members = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private final List<ConfigError> problems = new ArrayList<>();
    private Numbers numbers = Numbers.OWN;
    private Map<String, Given> rest = Map.of();

    Translation() {}

    void set(String key, Given value) {
        Given before = values.put(key, value);
        if (before != null
                && !before.origin().equals(value.origin())
                && !before.text().equals(value.text())) {
            remark(ConfigSources.overridden(key, before.origin(), value.origin()));
        }
    }

    /** Adds a member, given as a map with the same keys as a {@code cluster.members} table of the config. */
    void member(Map<String, Given> member) {
        Given id = member.get("id");
        if (id != null) {
            String node = numbers.translate(id.text());
            if (!node.equals(id.text())) {
                remark("member 0 is node " + node + " here; all others keep their numbers");
            }
            member.put("id", id.with(node));
        }
        members.add(member);
    }

    /**
     * Makes the client addresses in the config file serve {@code protocol}. Nodes still call each other over the
     * default client protocol, which therefore gets separate ports.
     */
    void serveOver(String protocol) {
        if (protocol.equals(KvProtocol.DEFAULT)) {
            return;
        }
        Optional.ofNullable(values.get("server.listen")).ifPresent(listen -> {
            set("server." + protocol + "_listen", listen);
            set("server.listen", withDerivedPorts(List.of(listen)).get(0));
        });
        List<Given> served = members.stream()
                .flatMap(member -> Optional.ofNullable(member.get("client_address")).stream())
                .toList();
        if (served.size() == members.size()) {
            List<Given> derived = withDerivedPorts(served);
            for (int i = 0; i < served.size(); i++) {
                members.get(i).put(protocol + "_address", served.get(i));
                members.get(i).put("client_address", derived.get(i));
            }
        }
    }

    private List<Given> withDerivedPorts(List<Given> addresses) {
        List<HostPort> known = new ArrayList<>();
        addresses.forEach(at -> HostPort.findLenient(at.text()).ifPresent(known::add));
        List<HostPort> peers = new ArrayList<>();
        members.forEach(member -> Optional.ofNullable(member.get("address"))
                .flatMap(at -> HostPort.findLenient(at.text()))
                .ifPresent(peers::add));
        List<HostPort> free = new FreePorts(known, peers).next().orElse(null);
        if (free == null) {
            problem("the file", addresses.get(0), FreePorts.NONE);
            return addresses;
        }
        List<Given> found = new ArrayList<>();
        for (int i = 0; i < addresses.size(); i++) {
            // An invalid address stays as it is, and is refused later.
            Given given = addresses.get(i);
            found.add(free.size() == addresses.size() ? given.with(free.get(i).toString()) : given);
        }
        return found;
    }

    void remark(String sentence) {
        remarks.add(sentence);
    }

    void problem(String key, Given value, String problem) {
        problems.add(new ConfigError(value.origin(), key, problem));
    }

    void numbers(Numbers found) {
        numbers = found;
    }

    void rest(Map<String, Given> left) {
        rest = left;
    }

    /**
     * Moves the translated settings from {@code transport.grpc} to the section of the transport that the config selects
     * with {@code consensus.transport}.
     */
    void useTransport() {
        Given named = values.getOrDefault(TRANSPORT, rest.get(TRANSPORT));
        Optional<TransportProvider> chosen = Optional.ofNullable(named)
                .flatMap(given -> Providers.transports().find(TypedText.word(given.text())));
        if (chosen.isEmpty()) {
            return;
        }
        for (Setting setting : chosen.get().settings()) {
            Given given = values.remove(GRPC + setting.key());
            if (given != null) {
                set("transport." + chosen.get().name() + "." + setting.key(), given);
            }
        }
    }

    /** The translated settings, by their keys in Quorate. */
    public Map<String, Given> values() {
        return values;
    }

    /** The members, each as a map with the same keys as a {@code cluster.members} table. */
    public List<Map<String, Given>> members() {
        return members;
    }

    /** Warnings for the user, one sentence each. */
    public List<String> remarks() {
        return remarks;
    }

    public List<ConfigError> problems() {
        return problems;
    }

    /** How the config file numbers its members, which may differ from their node IDs. */
    public Numbers numbers() {
        return numbers;
    }

    /** The entries of the file that the translation has not used; they may be settings of Quorate. */
    public Map<String, Given> rest() {
        return rest;
    }
}
