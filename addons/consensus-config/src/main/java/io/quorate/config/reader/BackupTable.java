package io.quorate.server.config;

import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.backup.schedule.SchedulerProvider;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSchedulerProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table {@code [backup]} of a config. */
public final class BackupConfig {
    public static final String PREFIX = "backup.";

    private static final BackupSchedulerProvider PROVIDER = new SchedulerProvider();

    private BackupConfig() {}

    /** The settings, by their keys in a config. */
    static List<Setting> settings() {
        return PROVIDER.settings().stream()
                .map(setting -> setting.withKey(PREFIX + setting.key()))
                .toList();
    }

    /** The folder or URL of the backups; empty if the config has none. */
    public static Optional<String> location(Map<String, String> values) {
        return Stream.of("url", "folder")
                .map(key -> values.getOrDefault(PREFIX + key, ""))
                .filter(location -> !location.isEmpty())
                .findFirst();
    }

    /** The time between two uploads of the log. */
    public static Duration logInterval(Map<String, String> values) {
        return Settings.of(PROVIDER, given(values)).duration("log_interval");
    }

    /** The table's values, by their keys without the prefix. */
    public static Map<String, String> given(Map<String, String> values) {
        return values.entrySet().stream()
                .filter(value -> value.getKey().startsWith(PREFIX))
                .collect(Collectors.toMap(value -> value.getKey().substring(PREFIX.length()), Map.Entry::getValue));
    }

    /** The contradictions among values that are each valid, by keys without the prefix. */
    static List<SettingProblem> problems(Map<String, String> values) {
        if (location(values).isEmpty()) {
            return List.of();
        }
        List<SettingProblem> problems = new ArrayList<>(PROVIDER.problems(Settings.of(PROVIDER, given(values))));
        String folder = values.getOrDefault(PREFIX + "folder", "");
        Path data = PlainPath.of(Path.of(values.getOrDefault(ConfigSchema.DATA_DIR, "")));
        if (!folder.isEmpty() && PlainPath.of(Path.of(folder)).startsWith(data)) {
            problems.add(
                    new SettingProblem("folder", "lies in " + ConfigSchema.DATA_DIR + ", and would be lost with it"));
        }
        return problems;
    }

    /** The scheduler of a node; empty if its config has no backups. */
    public static Optional<BackupScheduler> open(NodeConfig config) {
        return location(config.values())
                .map(any -> PROVIDER.open(
                        config.self(), config.dataDirectory(), Settings.of(PROVIDER, given(config.values()))));
    }
}
