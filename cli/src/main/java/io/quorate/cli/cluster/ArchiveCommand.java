package io.quorate.cli.cluster;

import io.quorate.cli.backup.BackupStore;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.Uses;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@code quorate cluster backup} that reads scheduled backups. */
@Uses({Uses.JSON, "--group"})
abstract class ArchiveCommand extends BaseCommand {
    @Mixin ArchiveOptions options = new ArchiveOptions();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A config, whose table [backup] says where the backups are.")
    private @Nullable Path configFile;

    @ParentCommand private ClusterBackupCommand parent = new ClusterBackupCommand();

    final BackupStore store(@Nullable String location) {
        return options.store(
                location,
                Optional.ofNullable(configFile)
                        .map(file -> ConfigFiles.read(file, System.getenv(), List.of(), err())));
    }

    final OptionalInt group() {
        return parent.endpoints().group();
    }
}
