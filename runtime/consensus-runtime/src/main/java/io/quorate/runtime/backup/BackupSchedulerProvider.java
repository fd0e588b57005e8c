package io.quorate.runtime.backup;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import java.nio.file.Path;
import java.util.Map;

/** Internal: what the module {@code consensus-backup} adds. Its settings are those of backups. */
public interface BackupSchedulerProvider extends Provider {

    /**
     * Creates the scheduler of a node. It touches neither the folder nor the store yet.
     *
     * @param folder the node's folder, which takes the commands that wait for the store
     * @param settings have no {@link #problems}
     */
    BackupScheduler open(NodeId self, Path folder, Settings settings);

    /**
     * Checks an application's settings, and creates its node's scheduler.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if they are wrong
     */
    static BackupScheduler open(NodeId self, Path folder, Map<String, String> given) {
        BackupSchedulerProvider provider = Providers.services(BackupSchedulerProvider.class)
                .findFirst()
                .orElseThrow(
                        new ConsensusError.Invalid(
                                        "scheduled backups need the module io.quorate:consensus-backup; add it to the class path")
                                ::asException);
        Settings settings = Settings.of(provider, given);
        SettingProblem.refuse(provider.problems(settings));
        return provider.open(self, folder, settings);
    }
}
