package io.quorate.backup.schedule;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.backup.archive.Recipients;
import io.quorate.backup.store.ObjectStore;
import io.quorate.backup.store.ObjectStores;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSchedulerProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of scheduled backups, and the factory of their scheduler. */
public final class SchedulerProvider implements BackupSchedulerProvider {
    public SchedulerProvider() {}

    @Override
    public String name() {
        return "backup";
    }

    @Override
    public String description() {
        return "encrypted snapshots and the log, in a folder or an object store";
    }

    @Override
    public List<Setting> settings() {
        return Stream.concat(BackupSettings.ALL.stream(), new ObjectStores().settings().stream())
                .toList();
    }

    @Override
    public List<SettingProblem> problems(Settings settings) {
        List<SettingProblem> problems = new ArrayList<>(locationProblems(settings));
        try {
            Recipients.parse(settings.text(BackupSettings.RECIPIENTS));
        } catch (IllegalArgumentException e) {
            problems.add(new SettingProblem(BackupSettings.RECIPIENTS, String.valueOf(e.getMessage())));
        }
        return problems;
    }

    private static List<SettingProblem> locationProblems(Settings settings) {
        String url = settings.text(BackupSettings.URL);
        String folder = settings.text(BackupSettings.FOLDER);
        if (url.isEmpty() == folder.isEmpty()) {
            return List.of(new SettingProblem(BackupSettings.FOLDER, "or url must say where backups go, but not both"));
        }
        if (url.isEmpty()) {
            // As a path, a URL has lost one of its slashes.
            return folder.matches("(.*/)?[a-z][a-z0-9]+:/.*")
                    ? List.of(new SettingProblem(BackupSettings.FOLDER, "is a URL; set url instead"))
                    : List.of();
        }
        ObjectStores stores = new ObjectStores();
        return stores.urlProblem(url)
                .map(problem -> List.of(new SettingProblem(BackupSettings.URL, "cannot be used: " + problem)))
                .orElseGet(() -> stores.problems(url, valuesOf(settings)));
    }

    private static Map<String, String> valuesOf(Settings settings) {
        return settings.keys().stream().collect(Collectors.toMap(key -> key, settings::text));
    }

    @Override
    public BackupScheduler open(NodeId self, Path folder, Settings settings) {
        BackupSettings checked = BackupSettings.of(settings);
        if (ObjectStores.isUrl(checked.location())) {
            ObjectStore store = new ObjectStores().open(checked.location(), valuesOf(settings));
            return new BackupThreads(self, folder, checked, store);
        }
        Path root = Path.of(checked.location());
        if (absolute(root).startsWith(absolute(folder))) {
            throw new ConsensusError.Invalid(
                            "the folder for backups, %s, lies in the node's own, and would be lost with it"
                                    .formatted(checked.location()))
                    .asException();
        }
        return new BackupThreads(self, folder, checked, new MarkedFolder(root, folder.resolve(BackupThreads.SPOOLS)));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
