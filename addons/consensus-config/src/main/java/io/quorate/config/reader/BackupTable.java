package io.quorate.config.reader;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.runtime.backup.BackupSchedulerProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table {@code [backup]} of a config. It has keys only if the module {@code consensus-backup} is present. */
public final class BackupTable {

    private BackupTable() {}

    public static Optional<BackupSchedulerProvider> provider() {
        return Providers.services(BackupSchedulerProvider.class).findFirst();
    }

    /** The settings, by their keys without the prefix. */
    public static List<Setting> settings() {
        return provider().map(Provider::settings).orElse(List.of());
    }

    /** The folder or URL of the backups; empty if the config has none. */
    public static Optional<String> location(Map<String, String> values) {
        return Stream.of("url", "folder")
                .map(key -> values.getOrDefault(ReplicaKeys.BACKUP + key, ""))
                .filter(location -> !location.isEmpty())
                .findFirst();
    }

    /** The table's values, by their keys without the prefix. */
    public static Map<String, String> given(Map<String, String> values) {
        return values.entrySet().stream()
                .filter(value -> value.getKey().startsWith(ReplicaKeys.BACKUP))
                .collect(Collectors.toMap(
                        value -> value.getKey().substring(ReplicaKeys.BACKUP.length()), Map.Entry::getValue));
    }

    /** The table's values, converted to their types. */
    public static Settings typed(Map<String, String> values) {
        return Settings.of(provider().orElseThrow(), given(values));
    }

    /** The contradictions among values that are each valid, by keys without the prefix. */
    static List<SettingProblem> problems(Map<String, String> values, String dataKey) {
        if (location(values).isEmpty()) {
            return List.of();
        }
        List<SettingProblem> problems = new ArrayList<>(provider().orElseThrow().problems(typed(values)));
        String folder = values.getOrDefault(ReplicaKeys.BACKUP + "folder", "");
        Path data = PlainPath.of(Path.of(values.getOrDefault(dataKey, "")));
        if (!folder.isEmpty() && PlainPath.of(Path.of(folder)).startsWith(data)) {
            problems.add(new SettingProblem("folder", "lies in " + dataKey + ", and would be lost with it"));
        }
        return problems;
    }
}
