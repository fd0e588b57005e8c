package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.api.NodeId;
import io.quorate.api.Setting;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Warning;
import io.quorate.cli.local.ApplicationFile;
import io.quorate.cli.local.ConvertedConfig;
import io.quorate.config.application.ReplicaSchema;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.ConfigReference;
import io.quorate.server.config.Mistake;
import io.quorate.server.config.NodeFiles;
import io.quorate.server.config.NodePorts;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate config}. */
@Command(
        name = "config",
        description = {
            "Checks configs, and lists their keys.",
            "The TOML file sets a key. The environment variable that 'config keys --json'"
                    + " names overrides the file, and --set overrides both."
        },
        footer = {
            "  quorate config keys",
            "  quorate config keys log",
            "  quorate config check quorate.toml",
            "  quorate config reference > configuration.md"
        })
final class ConfigCommand extends BaseCommand {

    @Override
    public Integer call() {
        throw new UsageException(
                "use 'quorate config check FILE', 'quorate config keys' or 'quorate config" + " reference'");
    }

    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            description = {
                "Reads a config as a node would, and prints every mistake.",
                "The config is a server's or an application's, as its keys show.",
                "It also reads the certificates, keys, tokens and users of each member, and warns of those"
                        + " that are unusable on this machine.",
                "With --node it reads only the files of that member, and their problems are mistakes.",
                "It warns of certificates that expire within 30 days, in all files that it can read."
            },
            footer = {
                "  quorate config check quorate.toml --set consensus.engine=mock",
                "  quorate config check quorate.toml --node 1",
                "  quorate config check shop.toml --application",
                "  quorate config check other.toml --convert > quorate.toml"
            })
    int check(
            @Parameters(paramLabel = "FILE", arity = "0..1", description = "The TOML file, unless --config names it.")
                    @Nullable
                    Path file,
            @Mixin NodeOptions options,
            @Option(
                            names = "--convert",
                            description =
                                    "Prints the config in Quorate's format, even if it is in that of another program.")
                    boolean convert,
            @Option(names = "--application", description = "Checks it as an application's config, whatever its keys.")
                    boolean application,
            @Option(names = "--server", description = "Checks it as a server's config, whatever its keys.")
                    boolean server,
            @Option(names = "--json", description = "Prints one JSON object.") boolean json) {
        options.file(file);
        Path read = options.file().orElseThrow(() -> new UsageException("name a file: quorate config check FILE"));
        if (application && (server || convert)) {
            throw new UsageException((server ? "--server" : "--convert") + " is not for an application's config");
        }
        if (application || (!server && !convert && ApplicationFile.isOne(read))) {
            ApplicationCheck found = ApplicationCheck.of(read, System.getenv(), options.applicationSets());
            return report("application", found.mistakes(), found.warnings(), found.values(), json);
        }
        Config config = options.config(System.getenv());
        List<NodeId> nodes =
                options.isNodeGiven() ? options.node(config).stream().toList() : List.of();
        List<Mistake> mistakes = new ArrayList<>(ConfigFiles.mistakes(config, nodes));
        if (nodes.isEmpty()) {
            mistakes.addAll(portsOfAll(config));
        }
        List<String> warnings = new ArrayList<>(config.warnings());
        if (mistakes.isEmpty()) {
            nodes.forEach(node -> ConfigFiles.nodeConfig(config, node));
            List<NodeId> checked = nodes.isEmpty() ? allNodes(config) : nodes;
            if (nodes.isEmpty()) {
                warnings.addAll(MemberFiles.warnings(checked, node -> NodeFiles.mistakes(config, node)));
            }
            warnings.addAll(NodeFiles.warnings(config, checked));
            warnings.addAll(portWarnings(config, checked));
        }
        if (convert && mistakes.isEmpty()) {
            if (json) {
                Warning.print(err(), "--json has no effect with --convert, which prints TOML");
            }
            ConvertedConfig converted = new ConvertedConfig(config, read);
            warnings.addAll(converted.warnings());
            ConfigFiles.printWarnings(warnings, err());
            out().print(converted);
            return ExitCode.DONE;
        }
        Map<String, String> values = new TreeMap<>(config.values());
        values.replaceAll(config.references()::printable);
        return report("server", mistakes, warnings, values, json);
    }

    private int report(
            String kind, List<Mistake> mistakes, List<String> warnings, Map<String, String> values, boolean json) {
        if (json) {
            out().println(asJson(mistakes, warnings, values).put("kind", kind));
        } else {
            mistakes.forEach(mistake -> out().println("mistake: " + mistake));
            ConfigFiles.printWarnings(warnings, out());
            if (mistakes.isEmpty()) {
                out().println(
                                kind.equals("server")
                                        ? "the config has no mistakes"
                                        : "the config of the application has no mistakes");
            }
        }
        return mistakes.isEmpty() ? ExitCode.DONE : ExitCode.USAGE;
    }

    @Command(
            name = "keys",
            mixinStandardHelpOptions = true,
            description = "Lists every key with its type, default and meaning.",
            footer = {"  quorate config keys", "  quorate config keys log --json", "  quorate config keys --application"
            })
    int keys(
            @Parameters(
                            paramLabel = "PREFIX",
                            arity = "0..1",
                            defaultValue = "",
                            description = "Only the keys that start with this prefix.")
                    String prefix,
            @Option(
                            names = "--application",
                            description = "The keys of an application's config, not those of a server.")
                    boolean application,
            @Option(names = "--json", description = "Prints one JSON object.") boolean json) {
        Map<String, Setting> settings =
                new TreeMap<>(application ? new ReplicaSchema().settings() : new ConfigReader().settings());
        settings.keySet().removeIf(key -> !key.startsWith(prefix));
        if (json) {
            List<Json> keys = new ArrayList<>();
            settings.forEach((key, setting) -> keys.add(asJson(key, setting)));
            out().println(new Json().put("keys", keys));
        } else {
            settings.forEach((key, setting) -> print(out(), key, setting));
        }
        if (settings.isEmpty()) {
            err().println("quorate: no key starts with '" + prefix + "'");
        }
        return settings.isEmpty() ? ExitCode.FAILED : ExitCode.DONE;
    }

    @Command(
            name = "reference",
            mixinStandardHelpOptions = true,
            description = {
                "Prints a page, in Markdown, with every key of a config.",
                "It includes the settings of all engines, transports, storages and stores on"
                        + " the class path and in QUORATE_PLUGINS."
            },
            footer = "  quorate config reference > configuration.md")
    int reference() {
        out().print(new ConfigReference().markdown());
        return ExitCode.DONE;
    }

    /** The mistakes in the ports if no member can start. A file may be meant for just one of them. */
    private static List<Mistake> portsOfAll(Config config) {
        List<List<Mistake>> byNode = allNodes(config).stream()
                .map(node -> NodePorts.mistakes(config, node))
                .toList();
        return byNode.stream().anyMatch(List::isEmpty)
                ? List.of()
                : byNode.stream().flatMap(List::stream).distinct().toList();
    }

    private static List<String> portWarnings(Config config, List<NodeId> nodes) {
        List<String> warnings = new ArrayList<>();
        for (NodeId node : nodes) {
            NodePorts.warning(config, node).ifPresent(warnings::add);
            NodePorts.mistakes(config, node)
                    .forEach(mistake -> warnings.add("node " + node + " cannot start: " + mistake));
        }
        return warnings.stream().distinct().toList();
    }

    /**
     * The IDs of the members, or just node 1 if the config lists no members, which is allowed for a standalone node.
     */
    private static List<NodeId> allNodes(Config config) {
        return config.members().isEmpty()
                ? List.of(NodeId.of(1))
                : config.members().stream().map(Config.MemberConfig::id).toList();
    }

    private static void print(PrintWriter out, String key, Setting setting) {
        String unset = setting.defaultValue().isEmpty() ? "none" : setting.defaultValue();
        out.println(key + "  (" + setting.notation() + "; default: " + unset + ")");
        out.println("    " + setting.description());
    }

    private static Json asJson(String key, Setting setting) {
        return new Json()
                .put("key", key)
                .put("type", setting.type().name().toLowerCase(Locale.ROOT))
                .put("choices", setting.choices())
                .put("takes", setting.taken())
                .put("default", setting.defaultValue())
                .put("environment", ConfigReader.environmentName(key))
                .put("description", setting.description());
    }

    private static Json asJson(List<Mistake> found, List<String> warnings, Map<String, String> printable) {
        List<Json> mistakes = new ArrayList<>();
        for (Mistake mistake : found) {
            mistakes.add(new Json()
                    .put("where", mistake.origin())
                    .put("key", mistake.key())
                    .put("problem", mistake.problem()));
        }
        Json values = new Json();
        printable.forEach(values::put);
        return new Json()
                .put("mistakes", mistakes)
                .put("warnings", List.copyOf(warnings))
                .put("values", values);
    }
}
