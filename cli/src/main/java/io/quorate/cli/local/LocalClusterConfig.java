package io.quorate.cli.local;

import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.config.reader.References;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.process.UnusedPorts;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tomlj.Toml;

/**
 * Generates the config of a temporary cluster on this machine, for demos and benchmarks.
 *
 * @param name the cluster's name
 * @param engine the engine's name
 * @param transport the transport's name
 * @param storage the storage's name
 * @param store the store's name
 * @param nodes how many nodes, numbered from 1 up
 */
public record LocalClusterConfig(
        String name, String engine, String transport, String storage, String store, int nodes) {

    /**
     * The text of the config file, with ports that are currently free.
     *
     * @param directory the parent of the nodes' data directories
     */
    public String toml(Path directory) throws IOException {
        return toml(directory, false);
    }

    /** Like {@link #toml(Path)}; with {@code pages}, each node serves the status page over HTTP. */
    public String toml(Path directory, boolean pages) throws IOException {
        StringBuilder toml = new StringBuilder();
        toml.append("[log]\nlevel = \"warn\"\n[cluster]\n" + setting("name", name));
        boolean networked = Providers.transports().named(transport).crossesProcesses();
        List<KvFrontEndProvider> protocols = ClientProtocols.further();
        Iterator<String> free = UnusedPorts.find((3 + protocols.size()) * nodes).stream()
                .map(port -> "localhost:" + port)
                .iterator();
        for (int id = 1; id <= nodes; id++) {
            toml.append("[[cluster.members]]\nid = " + id + "\n");
            toml.append(setting("address", networked ? free.next() : directory.getFileName() + "/" + id));
            toml.append(setting("client_address", free.next()));
            if (pages) {
                toml.append(setting("http_address", free.next()));
            }
            for (KvFrontEndProvider protocol : protocols) {
                toml.append(setting(ClientProtocols.addressKey(protocol.name()), free.next()));
            }
        }
        return toml.append("[consensus]\n" + setting("engine", engine))
                .append(setting("transport", transport) + setting("storage", storage))
                .append("[kv]\n" + setting("store", store))
                .append("[server]\n"
                        + setting("data_dir", directory.resolve("data").toString()))
                .toString();
    }

    private static String setting(String key, String value) {
        return key + " = " + quoted(value) + "\n";
    }

    /**
     * Writes a config file, and reads it as a server would.
     *
     * @param sets overrides of config keys, {@code key=value}
     * @throws IllegalArgumentException that names every mistake
     */
    public static Config read(Path file, String toml, List<String> sets) throws IOException {
        Files.writeString(file, toml);
        // Values may name variables, but no variable overrides a setting of this cluster.
        Map<String, String> variables = new TreeMap<>(System.getenv());
        variables.keySet().removeIf(name -> name.startsWith("QUORATE_"));
        Config config = new ConfigReader().read(file, variables, sets);
        if (!config.mistakes().isEmpty()) {
            throw new IllegalArgumentException(config.mistakes().stream()
                    .map(mistake -> mistake.key() + " " + mistake.problem())
                    .collect(Collectors.joining(System.lineSeparator())));
        }
        return config;
    }

    /** The config of each node. */
    public TreeMap<NodeId, NodeConfig> nodeConfigs(Config config) {
        TreeMap<NodeId, NodeConfig> configs = new TreeMap<>();
        for (int id = 1; id <= nodes; id++) {
            configs.put(NodeId.of(id), NodeConfigs.of(config, NodeId.of(id)));
        }
        return configs;
    }

    /** Quotes a text as a value of a config, in which nothing is expanded. */
    public static String quoted(String text) {
        return tomlString(References.escaped(text));
    }

    static String tomlString(String text) {
        return "\"" + Toml.tomlEscape(text) + "\"";
    }
}
