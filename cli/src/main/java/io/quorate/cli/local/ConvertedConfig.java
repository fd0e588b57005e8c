package io.quorate.cli.local;

import io.quorate.api.Setting;
import io.quorate.config.reader.PlainPath;
import io.quorate.config.reader.References;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.dialect.Numbers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes a config in Quorate's own format, omitting the settings that were not given. */
public final class ConvertedConfig {

    private static final String CLUSTER = "cluster";

    private final Map<String, Setting> settings = new ConfigReader().settings();
    private final StringBuilder text = new StringBuilder();
    private final Config config;
    private final Path folder;

    /**
     * @param file the original config file. If it is in the working directory, paths in the output are relative, since
     *     the output will probably be saved there too.
     */
    public ConvertedConfig(Config config, Path file) {
        this.config = config;
        Path parent = PlainPath.of(file).getParent();
        this.folder = parent == null ? PlainPath.of(file) : parent;
        TreeMap<String, TreeMap<String, String>> tables = new TreeMap<>();
        config.values().forEach((key, value) -> {
            Setting setting = settings.get(key);
            if (setting != null && (!value.equals(setting.defaultValue()) || isGiven(key))) {
                int dot = key.lastIndexOf('.');
                tables.computeIfAbsent(key.substring(0, dot), name -> new TreeMap<>())
                        .put(key.substring(dot + 1), reference(key).orElseGet(() -> tomlValue(setting, value)));
            }
        });
        tables.computeIfAbsent(CLUSTER, name -> new TreeMap<>()).putIfAbsent("name", quoted("cluster.name"));
        text.append(ConfigReader.RELATIVE_PATHS).append(".\n");
        config.numbers()
                .own()
                .map(config.numbers()::node)
                .ifPresent(node -> text.append("# The original named its node; pass it with --node " + node + ".\n"));
        tables.forEach(this::table);
    }

    /**
     * Whether a setting was given explicitly. Giving a setting can have a different effect from omitting it, even if
     * the given value is the default.
     */
    private boolean isGiven(String key) {
        return !config.origins().getOrDefault(key, "default").equals("default");
    }

    private Optional<String> reference(String key) {
        return config.references().of(key).map(LocalClusterConfig::tomlString);
    }

    /** A warning for each variable of the original that the converted config does not name. */
    public List<String> warnings() {
        return config.references().variables().stream()
                .filter(name -> text.indexOf("${" + name + "}") < 0 && text.indexOf("${" + name + ":-") < 0)
                .sorted()
                .map(name -> "the converted config does not name the variable "
                        + name
                        + ": what follows from it is written out")
                .toList();
    }

    private String quoted(String key) {
        return LocalClusterConfig.quoted(config.values().getOrDefault(key, ""));
    }

    private String tomlValue(Setting setting, String value) {
        return switch (setting.type()) {
            case NUMBER, FRACTION, BOOLEAN -> value;
            case PATH -> LocalClusterConfig.quoted(relative(value));
            case TEXT, CHOICE, DURATION, SIZE -> LocalClusterConfig.quoted(value);
        };
    }

    private String relative(String path) {
        if (path.isEmpty()) {
            return path;
        }
        Path file = PlainPath.of(Path.of(path));
        boolean isBeside = file.startsWith(folder) && !file.equals(folder);
        return isBeside && folder.equals(PlainPath.of(Path.of("")))
                ? folder.relativize(file).toString()
                : file.toString();
    }

    private void table(String name, Map<String, String> keys) {
        text.append("\n[").append(name).append("]\n");
        keys.forEach(this::line);
        if (name.equals(CLUSTER)) {
            config.members().forEach(this::member);
        }
    }

    private void member(Config.MemberConfig member) {
        text.append("\n[[cluster.members]]\n");
        if (config.numbers().fromZero() && member.id().value() == Numbers.ZERO) {
            text.append("# Number 0 in the file from which this was converted.\n");
        }
        int index = config.members().indexOf(member);
        line(
                "id",
                reference(References.ofMember(index, "id")).orElse(member.id().toString()));
        memberLine(index, "address", member.address());
        memberLine(index, "client_address", member.clientAddress());
        ClientProtocols.further()
                .forEach(protocol -> memberLine(
                        index, ClientProtocols.addressKey(protocol.name()), member.clientAddress(protocol.name())));
        memberLine(index, "http_address", member.httpAddress());
        memberLine(index, "zone", member.zone());
        memberLine(index, "role", member.votes() ? "" : "learner");
    }

    private void memberLine(int index, String key, String value) {
        reference(References.ofMember(index, key))
                .or(() -> Optional.of(value).filter(given -> !given.isEmpty()).map(LocalClusterConfig::quoted))
                .ifPresent(written -> line(key, written));
    }

    private void line(String key, String value) {
        text.append(key).append(" = ").append(value).append('\n');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
