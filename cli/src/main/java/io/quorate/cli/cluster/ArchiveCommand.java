package io.quorate.cli.cluster;

import io.quorate.backup.archive.Archive;
import io.quorate.cli.backup.ArchiveOptions;
import io.quorate.cli.backup.BackupStore;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.Uses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@code quorate cluster backup} that reads scheduled backups. */
@Uses({Uses.JSON, Uses.NAMESPACE, "--group"})
abstract class ArchiveCommand extends BaseCommand {
    @Mixin
    ArchiveOptions options = new ArchiveOptions();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A config, whose table [backup] says where the backups are.")
    private @Nullable Path configFile;

    @ParentCommand
    private ClusterBackupCommand parent = new ClusterBackupCommand();

    private Map<String, String> config = Map.of();

    final BackupStore store(@Nullable String location) {
        config = configFile == null ? Map.of() : ConfigFiles.values(configFile, List.of(), err());
        return options.store(location, config);
    }

    /** The values that {@link #store} has read; empty without a config. */
    final Map<String, String> config() {
        return config;
    }

    /** The one archive that is meant. A store that only the config names is its cluster's. */
    final Archive archiveIn(BackupStore store, @Nullable String location) throws IOException {
        String own = location == null ? config.getOrDefault("cluster.name", "") : "";
        return store.archive(options.of().isEmpty() ? own : options.of(), group(), namespace());
    }

    /** The names of the namespaces whose backups lie beside those of {@code default}. */
    static List<String> namespacesBeside(BackupStore store, Archive archive) throws IOException {
        return store.namespaces(archive.id() + "_");
    }

    final Optional<String> namespace() {
        return parent.endpoints().namespace();
    }

    /** Whether the command was given one namespace, also {@code default}, or one group. */
    final boolean isNarrowed() {
        return parent.endpoints().isNarrowed();
    }

    final List<String> without() {
        return parent.without();
    }

    final OptionalInt group() {
        return parent.endpoints().group();
    }
}
