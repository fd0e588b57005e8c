package io.quorate.server.config;

import io.quorate.api.Settings;
import io.quorate.api.StorageProvider;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.MemberTables;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.Reading;
import io.quorate.config.reader.ReplicaChecks;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.protocol.KvFrontEndProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks a server's settings against each other, and makes its {@link Config}. */
final class ServerChecks {
    private final ConfigSchema schema;
    private final ServerSources sources;
    private final Reading reading;
    private final ReplicaChecks shared;
    private final Map<String, String> origins = new TreeMap<>();
    private final Set<String> clientAddresses = new HashSet<>();
    private final Set<String> httpAddresses = new HashSet<>();

    ServerChecks(ConfigSchema schema, ServerSources sources) {
        this.schema = schema;
        this.sources = sources;
        this.reading = new Reading(sources);
        this.shared = new ReplicaChecks(reading);
    }

    Config config() {
        boolean standalone = text(ConfigSchema.MODE).equals(DeploymentMode.STANDALONE.word());
        reading.defaultPath(ReplicaKeys.DATA_DIR, text(ReplicaKeys.DATA_DIR));
        if (sources.hasFile()) {
            origins.put(ReplicaKeys.DATA_DIR, Reading.DEFAULT);
        }
        if (!standalone) {
            reading.defaultPath(ConfigSchema.FOUNDED_FILE, sources.fileName() + ".founded");
        }
        shared.checkNames();
        Map<String, ListenCheck> listening = checkListenAddresses();
        new SecurityChecks(this::text, reading::mistake, reading::warn)
                .run(standalone, reading.isTrue(ReplicaKeys.INSECURE));
        MemberTables tables = new MemberTables(
                reading,
                standalone ? _ -> Optional.empty() : shared::addressProblem,
                (key, address) -> portProblems(key, address, listening.getOrDefault(key, ListenCheck.ANYWHERE)));
        sources.members().forEach(tables::read);
        schema.protocols.forEach(protocol -> fitCommands(protocol, standalone));
        if (standalone) {
            checkStandalone();
            shared.checkSettings(NodeConfig.STORE, tables);
        } else {
            checkLimits();
            checkReplicated();
            checkVoters(tables);
            schema.parts().forEach(part -> shared.checkSettings(part, tables));
            shared.warnOfOtherEngines();
            shared.checkTransportChange(tables);
        }
        schema.protocols.forEach(this::checkSettings);
        shared.checkBackups(ReplicaKeys.DATA_DIR);
        return config(tables.entries().stream().map(this::member).toList());
    }

    private Config config(List<Config.MemberConfig> members) {
        if (reading.mistakeCount() == 0) {
            IgnoredSettings.warnings(schema, reading.values(), members).forEach(reading::warn);
        }
        sources.values().forEach((key, value) -> origins.put(key, value.origin()));
        return new Config(
                reading.values(),
                origins,
                members,
                Mistake.of(reading.mistakes()),
                Stream.concat(sources.aliases.warnings().stream(), reading.warnings().stream())
                        .toList(),
                sources.numbers,
                sources.references());
    }

    private Config.MemberConfig member(MemberTables.Entry entry) {
        Map<String, String> further = new LinkedHashMap<>();
        for (KvFrontEndProvider protocol : schema.protocols) {
            further.put(protocol.name(), entry.text(ClientProtocols.addressKey(protocol.name())));
        }
        return new Config.MemberConfig(
                entry.id(),
                entry.text("address"),
                entry.text("client_address"),
                further,
                entry.text("http_address"),
                entry.text("zone"),
                entry.votes(),
                entry.origin());
    }

    private List<String> portProblems(String key, String address, ListenCheck check) {
        List<String> problems = new ArrayList<>();
        check.problem(address).ifPresent(problems::add);
        if (!(key.equals("http_address") ? httpAddresses : clientAddresses).add(address)) {
            problems.add("'" + address + "' occurs twice");
        }
        return problems;
    }

    private void checkVoters(MemberTables tables) {
        List<MemberTables.Entry> members = tables.entries();
        if (members.isEmpty() && reading.mistakeCount() == 0) {
            // Missing members are reported only if there is no other mistake.
            reading.mistake(
                    new ConfigError(
                            reading.origin(ConfigSchema.MODE),
                            ReplicaKeys.MEMBERS,
                            "is missing: a replicated node needs a [[cluster.members]] table for each node, or deployment.mode = \"standalone\""));
        } else if (tables.isComplete() && members.size() == 2 && tables.voters() == 2 && !hasData()) {
            reading.mistake(new ConfigError(
                    members.getLast().origin(),
                    ReplicaKeys.MEMBERS,
                    "has two voters: the loss of either stops both; take one or three"));
        } else {
            tables.checkVoters();
        }
    }

    /** Whether a node of this config has files, which means that the cluster already exists. */
    private boolean hasData() {
        return reading.areValid(ReplicaKeys.DATA_DIR)
                && !NodeFolder.allIn(Path.of(text(ReplicaKeys.DATA_DIR))).isEmpty();
    }

    private void checkSettings(KvFrontEndProvider protocol) {
        String prefix = ClientProtocols.settingKey(protocol, "");
        if (reading.isValidBelow(prefix)) {
            reading.mistakes(prefix, protocol.problems(ClientProtocols.settings(protocol, reading.values())));
        }
    }

    /**
     * Checks the addresses at which the node listens.
     *
     * @return the checks for the addresses in a member's table at which nodes listen, by key
     */
    private Map<String, ListenCheck> checkListenAddresses() {
        ListenCheck clients = ListenCheck.ofClients(this::text);
        Map<String, ListenCheck> ofMembers = new LinkedHashMap<>();
        checkListen(ConfigSchema.LISTEN, "client_address", clients, ofMembers);
        for (KvFrontEndProvider protocol : schema.protocols) {
            String name = protocol.name();
            checkListen(ClientProtocols.listenKey(name), ClientProtocols.addressKey(name), clients, ofMembers);
        }
        if (!text(ConfigSchema.HTTP_LISTEN).equals(NodeConfigs.OFF)) {
            ListenCheck pages = ListenCheck.ofPages(this::text);
            checkListen(ConfigSchema.HTTP_LISTEN, "http_address", pages, ofMembers);
        }
        String bind = text(ReplicaKeys.BIND);
        if (bind.isEmpty()) {
            return ofMembers;
        }
        // That host replaces those of the members' addresses, also for the pages.
        ofMembers.entrySet().stream()
                .filter(entry -> isInMemberTable(entry.getKey()))
                .flatMap(entry -> entry.getValue().problemOfHost(bind).stream())
                .findFirst()
                .ifPresent(what -> reading.mistake(ReplicaKeys.BIND, what));
        return Map.of();
    }

    private boolean isInMemberTable(String key) {
        return sources.members().stream().anyMatch(table -> table.containsKey(key));
    }

    /**
     * Checks the listen address in the setting {@code key}. If that is not set, the node listens at the address under
     * {@code addressKey} in its member table, so the check is added to {@code ofMembers}.
     */
    private void checkListen(String key, String addressKey, ListenCheck check, Map<String, ListenCheck> ofMembers) {
        if (text(key).isEmpty()) {
            ofMembers.put(addressKey, check);
        } else {
            check.problem(text(key)).ifPresent(what -> reading.mistake(key, what));
        }
    }

    private void checkStandalone() {
        String store = text(ConfigSchema.STORE);
        if (!storeSurvives(true)) {
            reading.warn("store '" + store + "' forgets everything when a standalone node stops");
        }
    }

    /**
     * Warns if the store survives a restart but the log does not: a node cannot start with a state that is ahead of its
     * log.
     */
    private void checkReplicated() {
        String storage = text(ConfigSchema.STORAGE);
        String store = text(ConfigSchema.STORE);
        boolean logIsLost = shared.chosen(Part.STORAGE)
                .map(StorageProvider.class::cast)
                .map(provider -> !provider.survivesProcess())
                .orElse(false);
        if (logIsLost && storeSurvives(false)) {
            reading.warn(
                    "storage '%s' loses the log when a node stops, and store '%s' keeps the state: the node will refuse to start on it again; use storage 'wal'"
                            .formatted(storage, store));
        }
    }

    private boolean storeSurvives(boolean ifUnknown) {
        return shared.chosen(NodeConfig.STORE)
                .map(KvStoreProvider.class::cast)
                .map(KvStoreProvider::survivesProcess)
                .orElse(ifUnknown);
    }

    /**
     * Makes room in a command for the largest request of a protocol, if the config sets its size. A standalone node
     * takes a given limit of commands only as a minimum.
     */
    private void fitCommands(KvFrontEndProvider protocol, boolean standalone) {
        String prefix = ClientProtocols.settingKey(protocol, "");
        if (!reading.areValid(ReplicaKeys.COMMAND_BYTES) || !reading.isValidBelow(prefix)) {
            return;
        }
        KvFrontEndProvider.CommandNeed need = protocol.commandNeed(ClientProtocols.settings(protocol, reading.values()))
                .orElse(null);
        if (need == null) {
            return;
        }
        Optional<String> cause = need.settings().stream()
                .map(prefix::concat)
                .filter(reading::isGiven)
                .findFirst();
        long command = reading.typed().size(ReplicaKeys.COMMAND_BYTES);
        if (reading.isGiven(ReplicaKeys.COMMAND_BYTES) && !standalone) {
            cause.filter(key -> command < need.bytes())
                    .ifPresent(key -> reading.mistake(
                            key,
                            "contradicts another: %s must be at least %d for the largest request; raise it, or leave it out"
                                    .formatted(ReplicaKeys.COMMAND_BYTES, need.bytes())));
        } else if (cause.isPresent() && need.bytes() > KvLimits.DEFAULT.commandBytesMax()) {
            reading.derive(ReplicaKeys.COMMAND_BYTES, Long.toString(Math.max(command, need.bytes())));
            origins.put(ReplicaKeys.COMMAND_BYTES, cause.get());
        }
    }

    /** Checks limits against each other, where each is valid by itself. */
    private void checkLimits() {
        Settings typed = reading.typed();
        long command = typed.size(ReplicaKeys.COMMAND_BYTES);
        shared.checkPendingBytes();
        long largest = typed.size(ConfigSchema.KEY_BYTES)
                + typed.size(ConfigSchema.VALUE_BYTES)
                + KvCommandCodec.OVERHEAD_BYTES_MAX;
        if (reading.areValid(ReplicaKeys.COMMAND_BYTES, ConfigSchema.KEY_BYTES, ConfigSchema.VALUE_BYTES)
                && command < largest) {
            reading.mistake(
                    reading.firstGiven(ConfigSchema.VALUE_BYTES, ConfigSchema.KEY_BYTES, ReplicaKeys.COMMAND_BYTES),
                    "contradicts others: %s must be at least %s for the largest key with the largest value"
                            .formatted(ReplicaKeys.COMMAND_BYTES, largest));
        }
    }

    private String text(String key) {
        return reading.text(key);
    }
}
