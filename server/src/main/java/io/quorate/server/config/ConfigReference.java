package io.quorate.server.config;

import io.quorate.api.Provider;
import io.quorate.api.Setting;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.TransportChangeTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The reference of all settings as a page in Markdown, generated from their declarations. */
public final class ConfigReference {

    private static final String HEAD = """
            # Configuration reference

            `quorate config reference` generates this page; do not edit it.

            A config is a TOML file, in which `log.level` is the key `level` in the table `[log]`. \
            Its variable, `QUORATE_LOG_LEVEL`, overrides the file; `--set key=value` \
            overrides both. Settings of parts that are not chosen have no effect, and cause a warning. \
            `quorate config check FILE` finds mistakes, and `quorate config keys PREFIX` shows \
            single settings.

            Numbers are whole, except shares, and ranges include their bounds. Durations take \
            `ms`, `s`, `m`, `h` or `d`: `"250ms"`. Sizes are bytes, or take `KiB`, `MiB` or `GiB`.

            Choices and units may have any letter case: `"RAFT"` is `raft`. Only `M` is refused \
            for minutes, since it may mean months. No-break spaces and invisible characters \
            are ignored, except in paths, URLs and secrets, where they cause a warning. \
            A path loses those at its ends, unless it exists with them.

            Paths in the file are relative to the file; others are relative to the working \
            directory. A config is refused if its `server.data_dir` would lead to data of nodes \
            from the working directory instead, unless it has the line \
            `# Paths are relative to this file`.

            ## Variables in values

            `${NAME}` in a value stands for that environment variable: \
            `data_dir = "${STATE_DIRECTORY}/quorate"`. This works in the file, in `QUORATE_` \
            variables and in `--set`. A number needs quotes for it.

            | written | gives |
            |---|---|
            | `${NAME}` | the variable, which is not expanded again; a mistake if it is unset or empty |
            | `${NAME:-default}` | the variable, or `default` if it is unset or empty |
            | `$${` | a literal `${`; any other `$` needs no escape |

            A path that exists with the literal `${` in its name is used as it is, with a warning. \
            `quorate config check --convert` keeps references, and warns of any that it cannot keep.

            A name that ends in `password`, `passphrase`, `secret`, `token`, `secret_key`, \
            `access_key` or `api_key` marks a secret. `quorate config check` prints the reference \
            to such a variable, not its value. Such a setting, which only plugins have, \
            may contain `${` only as one whole reference.
            """;

    private static final String MEMBERS = """

            ## cluster.members

            The file has a table `[[cluster.members]]` for each initial member. Afterwards, \
            `quorate cluster` changes the members.

            | key | takes | default | meaning |
            |---|---|---|---|
            """;

    private final ConfigSchema schema = new ConfigSchema();
    private final Map<String, String> names = new LinkedHashMap<>();

    /**
     * Maps a setting's declaration (name, accepted values, default, description) to the first table on the page that
     * lists it.
     */
    private final Map<List<String>, String> tables = new LinkedHashMap<>();

    private final StringBuilder page = new StringBuilder(HEAD);

    /** Creates the reference from the settings that the server and all providers on the class path declare. */
    public ConfigReference() {
        for (Part part : NodeConfig.PARTS) {
            names.put(
                    part.key(),
                    part.providers().names().stream().map(ConfigReference::code).collect(Collectors.joining(", ")));
        }
    }

    /** The complete settings reference in Markdown, with a final newline. */
    public String markdown() {
        List<Setting> left = new ArrayList<>(schema.settings().values());
        Map<String, List<Setting>> parts = new LinkedHashMap<>();
        for (Part part : NodeConfig.PARTS) {
            for (Provider provider : defaultFirst(part)) {
                String prefix = part.key(provider, "");
                List<Setting> own = startingWith(prefix, left);
                left.removeAll(own);
                parts.put(heading(part, provider, prefix), own);
            }
        }
        for (String transport : Part.TRANSPORT.providers().names()) {
            left.removeAll(startingWith(TransportChangeTable.prefixOf(transport), left));
        }
        while (!left.isEmpty()) {
            String key = left.get(0).key();
            String group = key.substring(0, key.indexOf('.') + 1);
            List<Setting> own = startingWith(group, left);
            left.removeAll(own);
            page.append("\n## ").append(group, 0, group.length() - 1).append("\n");
            table(own);
            if (group.equals("cluster.")) {
                members();
            }
        }
        parts.forEach((heading, own) -> {
            page.append(heading);
            table(own);
        });
        return page.toString();
    }

    /**
     * The providers of a part, with the default provider first, so that the page lists shared settings in the default
     * provider's table and the other providers link to it.
     */
    private List<? extends Provider> defaultFirst(Part part) {
        String name = Objects.requireNonNull(schema.settings().get(part.key())).defaultValue();
        return part.providers().all().stream()
                .sorted(Comparator.comparing(
                        (Provider provider) -> !provider.name().equals(name)))
                .toList();
    }

    private static List<Setting> startingWith(String prefix, List<Setting> settings) {
        return settings.stream().filter(s -> s.key().startsWith(prefix)).toList();
    }

    private static String heading(Part part, Provider provider, String prefix) {
        return "\n## "
                + prefix.substring(0, prefix.length() - 1)
                + "\n\nThe "
                + part.kind()
                + " `"
                + provider.name()
                + "`: "
                + provider.description()
                + ".\n";
    }

    /**
     * Appends a table of settings. A setting that an earlier table lists with the same declaration is not repeated, but
     * linked to.
     */
    private void table(List<Setting> settings) {
        List<Setting> own = new ArrayList<>();
        Map<String, List<String>> shared = new LinkedHashMap<>();
        for (Setting setting : settings) {
            String key = setting.key();
            int dot = key.lastIndexOf('.');
            String first = tables.putIfAbsent(
                    List.of(
                            key.substring(dot),
                            acceptedValuesOf(setting),
                            setting.defaultValue(),
                            setting.description()),
                    key.substring(0, dot));
            if (first == null) {
                own.add(setting);
            } else {
                shared.computeIfAbsent(first, table -> new ArrayList<>()).add(code(key));
            }
        }
        if (!own.isEmpty()) {
            page.append("\n| key | takes | default | meaning |\n|---|---|---|---|\n");
        }
        for (Setting setting : own) {
            String key = setting.key();
            row(code(key) + "<br>" + code(ConfigReader.environmentName(key)), setting);
        }
        shared.forEach((table, keys) -> {
            page.append("\nAs in [").append(table).append("](#").append(table.replace(".", ""));
            page.append("): ").append(String.join(", ", keys)).append(".\n");
        });
    }

    private void members() {
        page.append(MEMBERS);
        schema.memberSettings().forEach((key, setting) -> row(code(key), setting));
    }

    private void row(String name, Setting setting) {
        String unset = setting.defaultValue().isEmpty() ? "" : code(setting.defaultValue());
        page.append("| ").append(name);
        page.append(" | ").append(acceptedValuesOf(setting));
        page.append(" | ").append(unset);
        page.append(" | ").append(setting.description().replace("|", "\\|")).append(" |\n");
    }

    private String acceptedValuesOf(Setting setting) {
        return Optional.ofNullable(names.get(setting.key()))
                .orElseGet(() -> setting.type() == Setting.Type.CHOICE
                        ? setting.choices().stream().map(ConfigReference::code).collect(Collectors.joining(", "))
                        : setting.taken().replaceFirst("^an? (.* from )?", ""));
    }

    private static String code(String text) {
        return "`" + text + "`";
    }
}
