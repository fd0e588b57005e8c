package io.quorate.server.config;

import io.quorate.admin.access.AdminAccess;
import io.quorate.api.ClusterId;
import io.quorate.api.EngineLimits;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Provider;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import io.quorate.api.TransportChange;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.TransportChangeTable;
import io.quorate.kv.KvLimits;
import io.quorate.kv.protocol.FrontEndContext.ClientCertificates;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvTls;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates the config of one node from a {@link Config}, which must be valid. */
public final class NodeConfigs {

    /** The value of {@code http.listen} that turns HTTP off. */
    static final String OFF = "off";

    private static final String STANDALONE_LISTEN = "localhost:50051";
    private static final String STANDALONE_HTTP = "localhost:9400";

    /** At least what a call of a program adds to a key and a value. */
    private static final int CALL_OVERHEAD_BYTES = 4 << 10;

    /** The least that an engine admits: the node's own commands, such as a change of engine, fit. */
    private static final long ENGINE_COMMAND_BYTES_MIN = 1 << 20;

    private NodeConfigs() {}

    /**
     * The config of node {@code self}.
     *
     * @throws IllegalArgumentException if there is no such member; the message gives advice
     */
    public static NodeConfig of(Config config, NodeId self) {
        return ofFitted(HeapDefaults.fit(config, ProcessLimits.current()), self);
    }

    private static NodeConfig ofFitted(Config config, NodeId self) {
        DeploymentMode mode = config.isStandalone() ? DeploymentMode.STANDALONE : DeploymentMode.REPLICATED;
        List<Member> members =
                config.members().stream().map(Config.MemberConfig::member).toList();
        if (mode == DeploymentMode.REPLICATED
                && members.stream().noneMatch(member -> member.id().equals(self))) {
            throw new IllegalArgumentException("node " + self + " is not among the members; add it to cluster.members");
        }
        Settings typed = new ConfigSchema().typed(config.values());
        Map<Part, Map<String, String>> settings = new HashMap<>();
        for (Part part : NodeConfig.PARTS) {
            Provider provider = part.providers().named(config.text(part.key()));
            settings.put(part, part.given(provider, config.values()));
        }
        // From step 2 of a change on, the member's address has the new transport.
        Optional<TransportChange> moved =
                TransportChangeTable.of(config.values()).filter(change -> change.step() == 2);
        moved.ifPresent(change -> settings.put(Part.TRANSPORT, change.settings()));
        KvLimits sizes = kvLimits(config, typed, mode);
        return new NodeConfig(
                mode,
                new ClusterId(config.text(ReplicaKeys.CLUSTER)),
                self,
                members,
                config.text(ConfigSchema.ENGINE),
                moved.map(TransportChange::transport).orElse(config.text(ConfigSchema.TRANSPORT)),
                config.text(ConfigSchema.STORAGE),
                config.text(ConfigSchema.STORE),
                settings,
                engineSettings(config),
                ReplicaKeys.nodeFolder(config.values(), self),
                clientAddress(config, members, self),
                frontEnds(config, self),
                clients(config, self),
                config.text(ConfigSchema.ROUTING).equals(ConfigSchema.FORWARD),
                httpAddress(config, mode, self),
                Boolean.parseBoolean(config.text(ConfigSchema.HTTP_TLS)),
                withZone(config, self),
                AdminAccess.of(config.text(ConfigSchema.ADMIN)),
                engineLimits(typed),
                sizes,
                ProcessLimits.current().callLimits(config, typed, sizes),
                typed.bool(ConfigSchema.FAULT_INJECTION),
                typed.number(ConfigSchema.DIGEST_INTERVAL));
    }

    /** All settings, with the member's zone unless they have one. */
    private static Map<String, String> withZone(Config config, NodeId self) {
        Map<String, String> values = new HashMap<>(config.values());
        config.members().stream()
                .filter(member -> member.id().equals(self)
                        && config.text(ConfigSchema.ZONE).isEmpty())
                .forEach(member -> values.put(ConfigSchema.ZONE, member.zone()));
        return values;
    }

    private static Map<String, Map<String, String>> engineSettings(Config config) {
        Map<String, Map<String, String>> engines = new LinkedHashMap<>();
        for (Provider engine : Part.ENGINE.providers().all()) {
            Map<String, String> given = Part.ENGINE.given(engine, config.values());
            for (Setting setting : engine.settings()) {
                if (!config.origins().containsKey(Part.ENGINE.key(engine, setting.key()))) {
                    given.remove(setting.key(), setting.defaultValue());
                }
            }
            engines.put(engine.name(), Map.copyOf(given));
        }
        return engines;
    }

    private static String clientAddress(Config config, List<Member> members, NodeId self) {
        String listen = config.text(ConfigSchema.LISTEN);
        if (listen.isEmpty()) {
            listen = members.stream()
                    .filter(member -> member.id().equals(self))
                    .map(Member::clientAddress)
                    .filter(address -> !address.isEmpty())
                    .findFirst()
                    .map(address -> bound(config, address))
                    .orElse(STANDALONE_LISTEN);
        }
        return listen;
    }

    /**
     * The listen address for a member's address: that address, with its host replaced by {@code server.bind} if that is
     * set.
     */
    private static String bound(Config config, String address) {
        return ReplicaKeys.bound(config.text(ReplicaKeys.BIND), address);
    }

    private static Map<String, FrontEndAddresses> frontEnds(Config config, NodeId self) {
        Map<String, FrontEndAddresses> frontEnds = new LinkedHashMap<>();
        for (KvFrontEndProvider protocol : ClientProtocols.further()) {
            Map<NodeId, String> members = new LinkedHashMap<>();
            for (Config.MemberConfig member : config.members()) {
                String address = member.clientAddress(protocol.name());
                if (!address.isEmpty()) {
                    members.put(member.id(), address);
                }
            }
            String given = config.text(ClientProtocols.listenKey(protocol.name()));
            String listen = given.isEmpty() ? bound(config, members.getOrDefault(self, "")) : given;
            if (!listen.isEmpty()) {
                frontEnds.put(protocol.name(), new FrontEndAddresses(listen, members));
            }
        }
        return frontEnds;
    }

    private static ClientAccess clients(Config config, NodeId self) {
        return new ClientAccess(
                clientTls(config, self),
                config.text(ConfigSchema.TLS_CLIENTS).equals(ConfigSchema.OPTIONAL)
                        ? ClientCertificates.OPTIONAL
                        : ClientCertificates.REQUIRED,
                file(config, ReplicaKeys.USERS, self),
                file(config, ConfigSchema.NODE_TOKEN_FILE, self),
                Boolean.parseBoolean(config.text(ReplicaKeys.INSECURE)));
    }

    private static Optional<KvTls> clientTls(Config config, NodeId self) {
        Optional<Path> certificate = file(config, ConfigSchema.TLS_CERTIFICATE, self);
        return certificate.isEmpty()
                ? Optional.empty()
                : Optional.of(new KvTls(
                        certificate,
                        file(config, ConfigSchema.TLS_KEY, self),
                        file(config, ConfigSchema.TLS_TRUST, self)));
    }

    /** The file that {@code key} names for node {@code self}, if it names one. */
    static Optional<Path> file(Config config, String key, NodeId self) {
        String text = config.text(key).replace("{node}", self.toString());
        return text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
    }

    private static String httpAddress(Config config, DeploymentMode mode, NodeId self) {
        String listen = config.text(ConfigSchema.HTTP_LISTEN);
        if (listen.equals(OFF)) {
            return "";
        }
        if (!listen.isEmpty()) {
            return listen;
        }
        return config.members().stream()
                .filter(member -> member.id().equals(self))
                .map(Config.MemberConfig::httpAddress)
                .findFirst()
                .filter(address -> !address.isEmpty())
                .map(address -> bound(config, address))
                .orElse(mode == DeploymentMode.STANDALONE ? STANDALONE_HTTP : "");
    }

    /**
     * The limits of keys, values and commands. Every leader must accept the same commands, even in a cluster of mixed
     * releases, or a client's retry could fail after an election. So, unless an operator sets it, the size limit for
     * commands is the one that earlier releases use.
     */
    private static KvLimits kvLimits(Config config, Settings typed, DeploymentMode mode) {
        int key = Math.toIntExact(typed.size(ConfigSchema.KEY_BYTES));
        int value = Math.toIntExact(typed.size(ConfigSchema.VALUE_BYTES));
        int usual = new KvLimits(key, value + CALL_OVERHEAD_BYTES).commandBytesMax();
        int setting = Math.toIntExact(typed.size(ReplicaKeys.COMMAND_BYTES));
        boolean isGiven = config.origins().containsKey(ReplicaKeys.COMMAND_BYTES);
        if (mode == DeploymentMode.REPLICATED) {
            return new KvLimits(key, value, isGiven ? setting : Math.min(setting, usual));
        }
        return new KvLimits(key, value, isGiven ? Math.max(setting, usual) : usual);
    }

    private static EngineLimits engineLimits(Settings typed) {
        return ReplicaKeys.engineLimits(
                typed, Math.max(ENGINE_COMMAND_BYTES_MIN, typed.size(ReplicaKeys.COMMAND_BYTES)));
    }
}
