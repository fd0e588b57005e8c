package io.quorate.server.config;

import io.quorate.api.ClusterId;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Provider;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.StorageProvider;
import io.quorate.api.TransportProvider;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.protocol.KvFrontEndProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads configs, and reports all mistakes at once. */
public final class ConfigReader {

    /**
     * A comment line for config files. For a file that has it, data in the working directory are not taken for
     * {@link MisplacedData}.
     */
    public static final String RELATIVE_PATHS = "# Paths are relative to this file";

    private final ConfigSchema schema = new ConfigSchema();

    /**
     * Reads a config. Later sources win: the file, the environment, {@code sets}.
     *
     * @param file the TOML file; null for none
     * @param environment the environment variables
     * @param sets each {@code key=value}
     */
    public Config read(@Nullable Path file, Map<String, String> environment, List<String> sets) {
        return read(file, environment, sets, ClientProtocols.MAIN);
    }

    /**
     * Reads a config.
     *
     * @param protocol the protocol of the client addresses, if the file is in another program's dialect, which does not
     *     name it
     */
    public Config read(@Nullable Path file, Map<String, String> environment, List<String> sets, String protocol) {
        return read(file, environment, sets, protocol, config -> List.of());
    }

    /**
     * Reads a config in two passes, where the result of the first can add overrides for the second. The file is read
     * only once, since it may be a pipe.
     *
     * @param moreSets given the config of the first pass, returns further overrides in the form of {@code sets}
     */
    public Config read(
            @Nullable Path file,
            Map<String, String> environment,
            List<String> sets,
            String protocol,
            Function<Config, List<String>> moreSets) {
        ConfigSources sources = new ConfigSources(schema, protocol, environment);
        if (file != null) {
            sources.readFile(file);
        }
        sources.readEnvironment();
        sources.readSets(sets);
        Config config = new Reading(sources).config();
        List<String> more = moreSets.apply(config);
        if (more.isEmpty()) {
            return config;
        }
        sources.readSets(more);
        return new Reading(sources).config();
    }

    /** Reads a file without overrides: {@code variables} serve only its references. */
    public Config readFile(Path file, Map<String, String> variables) {
        ConfigSources sources = new ConfigSources(schema, ClientProtocols.MAIN, variables);
        sources.readFile(file);
        return new Reading(sources).config();
    }

    /** All settings, by key. */
    public Map<String, Setting> settings() {
        return Collections.unmodifiableMap(schema.settings());
    }

    /** The environment variable that sets {@code key}. */
    public static String environmentName(String key) {
        return ConfigSchema.environmentName(key);
    }

    /** Reads one config. */
    private final class Reading {
        private final ConfigSources sources;
        private final List<Mistake> mistakes;
        private final List<String> warnings = new ArrayList<>();
        private final Map<String, String> values = new TreeMap<>();
        private final Set<String> faulty = new TreeSet<>();
        private final Map<String, String> origins = new TreeMap<>();

        Reading(ConfigSources sources) {
            this.sources = sources;
            this.mistakes = new ArrayList<>(sources.mistakes);
        }

        Config config() {
            warnings.addAll(sources.aliases.warnings());
            schema.settings().forEach((key, setting) -> values.put(key, setting.defaultValue()));
            if (sources.paths != null) {
                // The default data directory is relative to the config file too.
                sources.values.putIfAbsent(
                        ConfigSchema.DATA_DIR, new ConfigValue(text(ConfigSchema.DATA_DIR), "default", true));
            }
            sources.values.forEach(this::take);
            boolean standalone = text(ConfigSchema.MODE).equals(DeploymentMode.STANDALONE.word());
            if (sources.paths != null && !standalone && !sources.values.containsKey(ConfigSchema.FOUNDED_FILE)) {
                takePath(ConfigSchema.FOUNDED_FILE, sources.fileName + ".founded");
            }
            warnings.addAll(sources.warnings);
            for (Part part : Part.values()) {
                checkName(part);
            }
            checkCluster();
            boolean insecure = text(ConfigSchema.INSECURE).equals("true");
            Map<String, ListenCheck> ofMembers = checkListenAddresses();
            new SecurityChecks(this::text, this::mistake, warnings::add).run(standalone, insecure);
            MemberTables members =
                    new MemberTables(schema, mistakes, standalone ? address -> Optional.empty() : addressProblem());

            sources.members.forEach(table -> members.read(table, ofMembers));
            schema.protocols.forEach(protocol -> fitCommands(protocol, standalone));
            if (standalone) {
                checkStandalone();
            } else {
                checkLimits();
                checkReplicated();
                members.checkVoters(origin(ConfigSchema.MODE), this::hasData, warnings);
            }
            for (Part part : standalone ? List.of(Part.STORE) : List.of(Part.values())) {
                chosen(part).ifPresent(provider -> checkSettings(part, provider, members));
            }
            if (!standalone) {
                schema.providers(Part.ENGINE).all().forEach(this::warnOfOtherEngine);
                checkTransportChange(members);
            }
            schema.protocols.forEach(this::checkSettings);
            checkBackups();
            if (mistakes.isEmpty()) {
                warnings.addAll(IgnoredSettings.warnings(schema, values, members.members()));
            }

            sources.values.forEach((key, value) -> origins.put(key, value.origin()));
            return new Config(
                    values,
                    origins,
                    members.members(),
                    sources.reported(mistakes),
                    sources.printable(warnings),
                    sources.numbers,
                    sources.references());
        }

        private boolean hasData() {
            return areValid(ConfigSchema.DATA_DIR)
                    && !NodeFolder.allIn(Path.of(text(ConfigSchema.DATA_DIR))).isEmpty();
        }

        /** Lets a provider check its settings against each other, if each is valid by itself. */
        private void checkSettings(Part part, Provider provider, MemberTables members) {
            if (faulty.stream().anyMatch(key -> key.startsWith(part.key(provider, "")))) {
                return;
            }
            Settings settings = part.settings(provider, values);
            List<SettingProblem> problems = new ArrayList<>(provider.problems(settings));
            if (provider instanceof EngineProvider engine) {
                members.membership().ifPresent(group -> problems.addAll(engine.problems(settings, group)));
            }
            problems.forEach(problem -> mistake(part.key(provider, problem.key()), problem.problem()));
        }

        /** After a change of engine, a node runs another one than its config names. */
        private void warnOfOtherEngine(Provider engine) {
            if (engine.name().equals(text(ConfigSchema.ENGINE))) {
                return;
            }
            for (SettingProblem problem : engine.problems(Part.ENGINE.settings(engine, values))) {
                warnings.add("%s %s; a node does not start with it if the cluster has changed to the engine '%s'"
                        .formatted(Part.ENGINE.key(engine, problem.key()), problem.problem(), engine.name()));
            }
        }

        private void checkSettings(KvFrontEndProvider protocol) {
            String prefix = ClientProtocols.settingKey(protocol, "");
            if (faulty.stream().noneMatch(key -> key.startsWith(prefix))) {
                protocol.problems(ClientProtocols.settings(protocol, values))
                        .forEach(problem -> mistake(prefix + problem.key(), problem.problem()));
            }
        }

        private void checkTransportChange(MemberTables members) {
            if (faulty.stream().anyMatch(key -> key.startsWith("transport"))) {
                return;
            }
            List<Member> all =
                    members.members().stream().map(Config.MemberConfig::member).toList();
            chosen(Part.TRANSPORT)
                    .map(old -> TransportChangeConfig.problems(values, (TransportProvider) old, all))
                    .orElse(List.of())
                    .forEach(problem -> mistake(problem.key(), problem.problem()));
        }

        private void checkBackups() {
            if (faulty.stream().noneMatch(key -> key.startsWith(BackupConfig.PREFIX))) {
                BackupConfig.problems(values)
                        .forEach(problem -> mistake(BackupConfig.PREFIX + problem.key(), problem.problem()));
            }
        }

        private void take(String key, ConfigValue value) {
            Setting setting = schema.settings().get(key);
            if (setting == null) {
                String problem = ConfigSchema.unknown(key, schema.settings().keySet());
                mistakes.add(new Mistake(value.origin(), key, problem));
                return;
            }
            if (sources.isUnexpanded(key, value.origin())) {
                faulty.add(key);
                return;
            }
            if (SecurityChecks.isMisplacedToken(key, value.text())) {
                mistake(key, "must be the name of a file, not its content");
                return;
            }
            Optional<String> problem = setting.problem(value.text());
            if (problem.isPresent()) {
                String advice = key.equals(TransportChangeConfig.STEP) ? TransportChangeConfig.LAST_STEP : "";
                mistake(key, problem.get() + ", not '" + value.text() + "'" + advice);
            } else if (setting.type() == Setting.Type.PATH && startsWithHome(value.text())) {
                mistake(key, "begins with '~', which only a shell knows: write the full path");
            } else if (setting.type() == Setting.Type.PATH && value.isInFile()) {
                takePath(key, value.text());
            } else {
                values.put(key, value.text());
            }
        }

        /** Whether a path starts with the shell's {@code ~}, and no folder of that name exists. */
        private boolean startsWithHome(String path) {
            return path.startsWith("~/")
                    && !Files.exists(Path.of("~"))
                    && (sources.paths == null || !Files.exists(sources.paths.resolve("~")));
        }

        private void takePath(String key, String path) {
            ConfigPaths paths = Objects.requireNonNull(sources.paths);
            try {
                if (key.equals(ConfigSchema.DATA_DIR)) {
                    values.put(key, paths.data(path));
                } else {
                    values.put(key, paths.file(path));
                }
            } catch (IllegalArgumentException e) {
                mistake(key, String.valueOf(e.getMessage()));
            }
        }

        private void checkName(Part part) {
            String name = text(part.key());
            List<String> known = schema.providers(part).names();
            if (!known.contains(name)) {
                mistake(
                        part.key(),
                        "'%s' is unknown; on the class path: %s"
                                .formatted(name, known.isEmpty() ? "none" : String.join(", ", known)));
            }
        }

        private void checkCluster() {
            try {
                new ClusterId(text(ConfigSchema.CLUSTER));
            } catch (IllegalArgumentException e) {
                mistake(ConfigSchema.CLUSTER, "is wrong: " + e.getMessage());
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
            String bind = text(ConfigSchema.BIND);
            if (bind.isEmpty()) {
                return ofMembers;
            }
            // That host replaces those of the members' addresses, also for the pages.
            ofMembers.entrySet().stream()
                    .filter(entry -> isInMemberTable(entry.getKey()))
                    .flatMap(entry -> entry.getValue().problemOfHost(bind).stream())
                    .findFirst()
                    .ifPresent(what -> mistake(ConfigSchema.BIND, what));
            return Map.of();
        }

        private boolean isInMemberTable(String key) {
            return sources.members.stream().anyMatch(table -> table.containsKey(key));
        }

        /**
         * Checks the listen address in the setting {@code key}. If that is not set, the node listens at the address
         * under {@code addressKey} in its member table, so the check is added to {@code ofMembers}.
         */
        private void checkListen(String key, String addressKey, ListenCheck check, Map<String, ListenCheck> ofMembers) {
            if (text(key).isEmpty()) {
                ofMembers.put(addressKey, check);
            } else {
                check.problem(text(key)).ifPresent(what -> mistake(key, what));
            }
        }

        /** Returns the mistake that the chosen transport finds in an address, if there is one. */
        private Function<String, Optional<String>> addressProblem() {
            Optional<TransportProvider> chosen = chosen(Part.TRANSPORT).map(TransportProvider.class::cast);
            return address -> chosen.flatMap(transport -> transport.addressProblem(address));
        }

        private void checkStandalone() {
            String store = text(ConfigSchema.STORE);
            if (!storeSurvives(true)) {
                warnings.add("store '" + store + "' forgets everything when a standalone node stops");
            }
        }

        /**
         * Warns if the store survives a restart but the log does not: a node cannot start with a state that is ahead of
         * its log.
         */
        private void checkReplicated() {
            String storage = text(ConfigSchema.STORAGE);
            String store = text(ConfigSchema.STORE);
            boolean logIsLost = chosen(Part.STORAGE)
                    .map(StorageProvider.class::cast)
                    .map(provider -> !provider.survivesProcess())
                    .orElse(false);
            if (logIsLost && storeSurvives(false)) {
                warnings.add(
                        "storage '%s' loses the log when a node stops, and store '%s' keeps the state: the node will refuse to start on it again; use storage 'wal'"
                                .formatted(storage, store));
            }
        }

        /** The provider that the config selects for a part; empty if its name is unknown. */
        private Optional<? extends Provider> chosen(Part part) {
            return schema.providers(part).find(text(part.key()));
        }

        private boolean storeSurvives(boolean ifUnknown) {
            return chosen(Part.STORE)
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
            if (!areValid(ConfigSchema.COMMAND_BYTES) || faulty.stream().anyMatch(key -> key.startsWith(prefix))) {
                return;
            }
            KvFrontEndProvider.CommandNeed need = protocol.commandNeed(ClientProtocols.settings(protocol, values))
                    .orElse(null);
            if (need == null) {
                return;
            }
            Optional<String> cause = need.settings().stream()
                    .map(prefix::concat)
                    .filter(sources.values::containsKey)
                    .findFirst();
            long command = schema.typed(values).size(ConfigSchema.COMMAND_BYTES);
            if (sources.values.containsKey(ConfigSchema.COMMAND_BYTES) && !standalone) {
                cause.filter(key -> command < need.bytes())
                        .ifPresent(key -> mistake(
                                key,
                                "contradicts another: %s must be at least %d for the largest request; raise it, or leave it out"
                                        .formatted(ConfigSchema.COMMAND_BYTES, need.bytes())));
            } else if (cause.isPresent() && need.bytes() > KvLimits.DEFAULT.commandBytesMax()) {
                values.put(ConfigSchema.COMMAND_BYTES, Long.toString(Math.max(command, need.bytes())));
                origins.put(ConfigSchema.COMMAND_BYTES, cause.get());
            }
        }

        /** Checks limits against each other, where each is valid by itself. */
        private void checkLimits() {
            Settings typed = schema.typed(values);
            long command = typed.size(ConfigSchema.COMMAND_BYTES);
            if (areValid(ConfigSchema.PENDING_BYTES, ConfigSchema.COMMAND_BYTES)
                    && typed.size(ConfigSchema.PENDING_BYTES) < command) {
                mistake(
                        given(ConfigSchema.PENDING_BYTES, ConfigSchema.COMMAND_BYTES),
                        "contradicts the other: %s must be at least %s, %s"
                                .formatted(ConfigSchema.PENDING_BYTES, ConfigSchema.COMMAND_BYTES, command));
            }
            long largest = typed.size(ConfigSchema.KEY_BYTES)
                    + typed.size(ConfigSchema.VALUE_BYTES)
                    + KvCommandCodec.OVERHEAD_BYTES_MAX;
            if (areValid(ConfigSchema.COMMAND_BYTES, ConfigSchema.KEY_BYTES, ConfigSchema.VALUE_BYTES)
                    && command < largest) {
                mistake(
                        given(ConfigSchema.VALUE_BYTES, ConfigSchema.KEY_BYTES, ConfigSchema.COMMAND_BYTES),
                        "contradicts others: %s must be at least %s for the largest key with the largest value"
                                .formatted(ConfigSchema.COMMAND_BYTES, largest));
            }
        }

        private boolean areValid(String... keys) {
            return Arrays.stream(keys).noneMatch(faulty::contains);
        }

        /** The first of {@code keys} that was given. */
        private String given(String... keys) {
            return Arrays.stream(keys)
                    .filter(sources.values::containsKey)
                    .findFirst()
                    .orElse(keys[0]);
        }

        private void mistake(String key, String problem) {
            faulty.add(key);
            mistakes.add(new Mistake(origin(key), key, problem));
        }

        private String text(String key) {
            return values.getOrDefault(key, "");
        }

        private String origin(String key) {
            ConfigValue value = sources.values.get(key);
            return value == null ? "default" : value.origin();
        }
    }
}
