package io.quorate.cli;

import io.quorate.admin.status.ShellWord;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.api.internal.TypedText;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.ProtocolNames;
import io.quorate.cli.command.SetOption;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Warning;
import io.quorate.config.application.ApplicationKeys;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that select a config file, override its settings, and select a node in it. */
final class NodeOptions {

    private static final String FALLBACK = "--fallback-data-dir";
    private static final String CONFIG_VARIABLE = "CONFIG_PATH";

    @Option(names = "--config", paramLabel = "FILE", description = "The TOML file (default: $" + CONFIG_VARIABLE + ").")
    private @Nullable Path file;

    @Option(
            names = {"--node", "--node_id"},
            paramLabel = "N",
            description = "The number of this node, unless the config names it.")
    private @Nullable String node;

    @Option(names = "--port", paramLabel = "PORT", description = "The port for clients, if not the one in the file.")
    private @Nullable Integer port;

    @Option(
            names = "--protocol",
            paramLabel = "NAME",
            completionCandidates = ProtocolNames.class,
            description = "The protocol of --port, and of the client addresses in another program's "
                    + "config: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private String protocol = ClientProtocols.MAIN;

    @Option(
            names = FALLBACK,
            paramLabel = "DIR",
            description =
                    "For a service's unit: takes the place of server.data_dir if the node has files there, or cannot create any in that.")
    private @Nullable Path fallback;

    @Mixin
    private SetOption overrides = new SetOption();

    /** Set by picocli. */
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    /** The config file, if there is one. */
    Optional<Path> file() {
        String named = System.getenv().getOrDefault(CONFIG_VARIABLE, "");
        return Optional.ofNullable(file).or(() -> named.isBlank() ? Optional.empty() : Optional.of(Path.of(named)));
    }

    /** Sets the config file from a positional parameter, unless that is null. */
    void file(@Nullable Path given) {
        if (given != null && file != null && !given.equals(file)) {
            throw new UsageException("both " + given + " and --config " + file + " are named: name one file");
        }
        file = given == null ? file : given;
    }

    /** Whether {@code --node} was given. */
    boolean isNodeGiven() {
        return node != null;
    }

    /** The overrides for an application's config, in which the node is a key. */
    List<String> applicationSets() {
        GivenOptions.of(command).refuse("is only for a server's config", "--port", "--protocol", FALLBACK);
        List<String> sets = new ArrayList<>(overrides.all());
        if (node != null && node.isBlank()) {
            throw new UsageException("--node has no number; is a variable empty?");
        } else if (node != null) {
            sets.add(ApplicationKeys.NODE + "=" + node);
        }
        return sets;
    }

    /** The {@code serve} command with these options. It appears in logs, so secrets are masked. */
    String serveCommand(NodeId self) {
        List<Object> words = new ArrayList<>(List.of("quorate", "serve"));
        file().ifPresent(path -> words.addAll(List.of("--config", path.toAbsolutePath())));
        words.addAll(List.of("--node", self));
        if (port != null) {
            words.addAll(List.of("--port", port));
        }
        if (!protocol.equals(ClientProtocols.MAIN)) {
            words.addAll(List.of("--protocol", protocol));
        }
        if (fallback != null) {
            words.addAll(List.of(FALLBACK, fallback.toAbsolutePath()));
        }
        for (String set : overrides.all()) {
            words.addAll(List.of("--set", masked(set)));
        }
        return words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    }

    private static String masked(String set) {
        String key = set.split("=", 2)[0];
        return TypedText.isSecret(TypedText.stripped(key)) ? key + "=..." : set;
    }

    /** Reads the config. Mistakes in it are part of the result, and are not thrown. */
    Config config(Map<String, String> environment) {
        UsageException.ifInvalid(() -> KvFrontEndProvider.all().named(protocol));
        Config config = new ConfigReader()
                .read(
                        file().orElse(null),
                        environment,
                        overrides.all(),
                        protocol,
                        read -> Stream.concat(portSets(read).stream(), fallbackSet(read).stream())
                                .toList());
        if (port == null && !protocol.equals(ClientProtocols.MAIN) && !isServed(config)) {
            Warning.print(
                    command.commandLine().getErr(),
                    "--protocol %s has no effect: the config has no address for it; add --port".formatted(protocol));
        }
        return config;
    }

    private boolean isServed(Config config) {
        return !config.values()
                        .getOrDefault(ClientProtocols.listenKey(protocol), "")
                        .isEmpty()
                || config.members().stream()
                        .anyMatch(member -> !member.clientAddress(protocol).isEmpty());
    }

    private Optional<String> fallbackSet(Config config) {
        if (fallback == null || !config.mistakes().isEmpty() || node(config).isEmpty()) {
            return Optional.empty();
        }
        NodeId self = node(config).orElseThrow();
        Path configured = ConfigFiles.nodeConfig(config, self).dataDirectory().toAbsolutePath();
        Path other = fallback.toAbsolutePath();
        if (!new FallbackFolder(configured, other.resolve("node-" + self)).isNeeded()) {
            return Optional.empty();
        }
        Warning.print(
                command.commandLine().getErr(),
                "node %s keeps its files in %s, but restore and salvage look in %s; set server.data_dir to %2$s in the config"
                        .formatted(self, other, configured));
        return Optional.of("server.data_dir=" + other);
    }

    /** Where a node's files are by the config file alone. */
    Optional<Path> folderByFile(NodeId self) {
        return file().filter(Files::isRegularFile)
                .map(path -> new ConfigReader()
                        .readFile(path, System.getenv())
                        .values()
                        .get("server.data_dir"))
                .map(data -> Path.of(data, "node-" + self));
    }

    private List<String> portSets(Config config) {
        return Optional.ofNullable(port)
                .flatMap(chosen -> listen(config, chosen))
                .map(at -> List.of(ClientProtocols.listenKey(protocol) + "=" + at))
                .orElse(List.of());
    }

    /** The chosen node; empty if neither the options nor the file name it. */
    Optional<NodeId> node(Config config) {
        String number = node == null ? config.numbers().own().orElse("") : node;
        if (node != null && node.isBlank()) {
            throw new UsageException("--node has no number; is a variable empty?");
        }
        return UsageException.ifInvalid(() -> number.isEmpty()
                ? Optional.empty()
                : Optional.of(config.numbers().node(number)));
    }

    /** The listen address for {@code --port}; empty if the config already has this port. */
    private Optional<String> listen(Config config, int chosen) {
        Optional<NodeId> self = node(config);
        String own = config.values().getOrDefault(ClientProtocols.listenKey(protocol), "");
        String host = config.values().getOrDefault("server.bind", "");
        for (Config.MemberConfig member : config.members()) {
            Optional<HostPort> at = HostPort.findLenient(member.clientAddress(protocol));
            boolean isSelf = self.equals(Optional.of(member.id()));
            if (at.isPresent() && at.get().port() == chosen && isSelf && own.isEmpty()) {
                return Optional.empty();
            }
            if (at.isPresent() && at.get().port() == chosen && !isSelf && node == null) {
                throw new UsageException(
                        "port %s is that of node %2$s: add --node %2$s".formatted(chosen, member.id()));
            }
            if (at.isPresent() && isSelf && host.isEmpty()) {
                host = at.get().host();
            }
        }
        String found = HostPort.findLenient(own).map(HostPort::host).orElse(host);
        return Optional.of(new HostPort(found.isEmpty() ? "localhost" : found, chosen).toString());
    }
}
