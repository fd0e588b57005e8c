package io.quorate.cli.cluster;

import io.quorate.backup.archive.Archive;
import io.quorate.cli.backup.ArchiveOptions;
import io.quorate.cli.backup.BackupStore;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.Uses;
import io.quorate.server.config.Config;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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

    private Optional<Config> config = Optional.empty();

    final BackupStore store(@Nullable String location) {
        config = Optional.ofNullable(configFile).map(file -> ConfigFiles.read(file, System.getenv(), List.of(), err()));
        return options.store(location, config);
    }

    /** What {@link #store} has read. */
    final Optional<Config> config() {
        return config;
    }

    /** The one archive that is meant. A store that only the config names is its cluster's. */
    final Archive archiveIn(BackupStore store, @Nullable String location) throws IOException {
        String own = config.filter(any -> location == null)
                .map(read -> read.values().getOrDefault("cluster.name", ""))
                .orElse("");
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
