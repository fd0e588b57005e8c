package io.quorate.config.application;

import io.quorate.api.CertificateValidity;
import io.quorate.api.Providers;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.config.reader.MemberTables;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.Reading;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.Schema;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.support.tls.PemFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The admin port and the client port, as a config describes them. */
record ReplicaPorts(Reading reading, TlsTable tls) {

    /** The ports that have a provider of their own. */
    static final List<Port> OPENED = List.of(Port.ADMIN, Port.CLIENT);

    static Optional<AdminPortProvider> provider(Port port) {
        String name = port == Port.CLIENT ? AdminPortProvider.CLIENT : AdminPortProvider.ADMIN;
        return Providers.services(AdminPortProvider.class)
                .filter(provider -> provider.name().equals(name))
                .findFirst();
    }

    /** Gives both ports what is written once for them. */
    void inherit() {
        for (Port port : OPENED) {
            reading.inherit(port.prefix + "users", ReplicaKeys.USERS);
            reading.inherit(port.prefix + "insecure", ReplicaKeys.INSECURE);
            if (tls.isOnFor(port.tlsKey)) {
                tls.lendCertificate(port.prefix);
            }
        }
    }

    /** Refuses settings of a port for which nobody has given an address, not even an empty one. */
    void checkAddressesExist(List<MemberTables.Entry> members) {
        for (Port port : OPENED) {
            boolean hasSettings = !reading.givenBelow(port.prefix).isEmpty()
                    || (port == Port.ADMIN
                            && !Port.PAGE.endpoints(reading, members).isEmpty());
            if (hasSettings
                    && !reading.isGiven(port.listenKey)
                    && port.endpoints(reading, members).isEmpty()) {
                reading.mistake(
                        port.listenKey, "is missing; without an address, the port's other settings have no effect");
            }
        }
    }

    /** Refuses a list of members that would close the ports in the tables which it overrides. */
    void checkOverriddenTables() {
        for (Port port : Port.values()) {
            boolean isInTables = reading.sources().members().stream()
                    .map(table -> table.get(port.memberKey))
                    .anyMatch(address -> address != null && !address.text().isBlank());
            if (isInTables && reading.isGiven(ReplicaKeys.MEMBERS) && !reading.isGiven(port.listenKey)) {
                reading.mistake(
                        ReplicaKeys.MEMBERS,
                        "replaces the members' tables, and their %s with them; set %s too, or edit the tables"
                                .formatted(port.memberKey, port.listenKey));
            }
        }
    }

    /** The settings of a member's port, by the provider's own keys. */
    Map<String, String> settings(Port port, MemberTables.Entry member) {
        Map<String, String> settings = Schema.below(port.prefix, provider(port).orElseThrow(), reading.values());
        if (port == Port.CLIENT) {
            settings.put("advertise", port.advertised(reading, member));
            return settings;
        }
        String page = Port.PAGE.listening(reading, member);
        settings.put("http_listen", page);
        if (!page.isEmpty() && tls.isOnFor(port.tlsKey) && !reading.isGiven("admin.http_tls")) {
            settings.put("http_tls", "true");
        }
        return settings;
    }

    /** The addresses at which a member listens, by the keys that give them. */
    Map<String, String> addresses(MemberTables.Entry member) {
        Map<String, String> addresses = new LinkedHashMap<>();
        for (Port port : Port.values()) {
            String address = port.listening(reading, member);
            if (!address.isEmpty()) {
                addresses.put(addressKey(port), address);
            }
        }
        return addresses;
    }

    private String addressKey(Port port) {
        return reading.isGiven(port.listenKey) ? port.listenKey : ReplicaKeys.MEMBERS + "." + port.memberKey;
    }

    /**
     * The problems of a member's open ports, by their keys in the config.
     *
     * @param readsFiles whether this is the member's machine, which has its files
     */
    List<SettingProblem> problems(MemberTables.Entry member, boolean readsFiles) {
        List<SettingProblem> problems = new ArrayList<>();
        for (Port port : OPENED) {
            String address = port.listening(reading, member);
            if (address.isEmpty() || !reading.isValidBelow(port.prefix) || !reading.isValidBelow("tls.")) {
                continue;
            }
            AdminPortProvider provider = provider(port).orElse(null);
            if (provider == null) {
                problems.add(new SettingProblem(
                        addressKey(port), "needs a module: " + ApplicationSchema.dependency("consensus-admin")));
                continue;
            }
            // Where there is no file, as in Spring, code sets the limit of commands later.
            long commandBytes = reading.sources().hasFile() ? reading.typed().size(ReplicaKeys.COMMAND_BYTES) : 0;
            AdminPortProvider.Plan plan = new AdminPortProvider.Plan(
                    member.id(),
                    address,
                    Settings.of(provider, settings(port, member)),
                    reading.text(Part.TRANSPORT.key()),
                    reading.text(Part.STORAGE.key()),
                    ReplicaKeys.nodeFolder(reading.values(), member.id()),
                    Math.toIntExact(commandBytes));
            List<SettingProblem> found = provider.problems(plan);
            for (SettingProblem problem : found.isEmpty() && readsFiles ? provider.fileProblems(plan) : found) {
                problems.add(inConfig(port, problem));
            }
        }
        return problems;
    }

    /** The certificates of a member's open ports, as far as they can be read here. */
    List<CertificateValidity> certificates(MemberTables.Entry member) {
        List<CertificateValidity> found = new ArrayList<>();
        for (Port port : OPENED) {
            String written = reading.text(port.prefix + "tls_certificate");
            if (!written.isEmpty() && !port.listening(reading, member).isEmpty()) {
                try {
                    Path file = Path.of(
                            written.replace(ReplicaKeys.NODE_PLACE, member.id().toString()));
                    found.addAll(CertificateValidity.ofChain(file, PemFiles.certificates(file)));
                } catch (IllegalArgumentException e) {
                    // On the member's own machine, this is among its problems.
                }
            }
        }
        return found;
    }

    /** A port names its settings as a builder gets them, and its address is none of them. */
    private SettingProblem inConfig(Port port, SettingProblem problem) {
        String key = port.prefix + problem.key();
        if (key.equals(Port.PAGE.listenKey)) {
            key = addressKey(Port.PAGE);
        } else if (!reading.values().containsKey(key)) {
            key = addressKey(port);
        }
        return new SettingProblem(
                key,
                problem.problem()
                        .replaceAll(
                                "set (tls_certificate|http_tls),", "set " + ApplicationKeys.TLS_ENABLED + " = true,")
                        .replace("name users", "set " + port.prefix + "users")
                        .replace("insecure = true", port.prefix + "insecure = true"));
    }
}
