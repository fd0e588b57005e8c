package io.quorate.cli;

import io.quorate.cli.command.ShellWord;
import io.quorate.cli.command.Variables;
import io.quorate.cli.local.ClusterFolder;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The folder of a cluster of background processes, as an option. */
final class FolderOption {

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The cluster's folder (default: $QUORATE_DIR, or else quorate-cluster).")
    private @Nullable Path directory;

    ClusterFolder folder() {
        Path chosen =
                directory == null
                        ? Variables.value(System.getenv(), ClusterFolder.DIR_VARIABLE)
                                .map(Path::of)
                                .orElse(ClusterFolder.DEFAULT_PATH)
                        : directory;
        return new ClusterFolder(chosen);
    }

    /**
     * The option that names this folder in another command; empty if the command finds it without
     * one.
     */
    String again() {
        boolean isFound =
                directory == null && !System.getenv().containsKey(ClusterFolder.ENDPOINTS_VARIABLE);
        return isFound ? "" : " --dir " + ShellWord.of(folder().path());
    }
}
