package io.quorate.cli;

import io.quorate.admin.status.ShellWord;
import io.quorate.cli.command.Variables;
import io.quorate.cli.local.ClusterFolder;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --dir} of {@code up} and {@code down}: the folder of the cluster. */
final class FolderOption {

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The cluster's folder (default: $QUORATE_DIR, or else quorate-cluster).")
    private @Nullable Path directory;

    ClusterFolder folder() {
        Path chosen = directory == null
                ? Variables.value(System.getenv(), ClusterFolder.DIR_VARIABLE)
                        .map(Path::of)
                        .orElse(ClusterFolder.DEFAULT_PATH)
                : directory;
        return new ClusterFolder(chosen);
    }

    /**
     * The {@code --dir} option to append to a command that is suggested to the user, so that it selects this folder;
     * empty if no option is needed.
     */
    String again() {
        boolean isDefault = directory == null && !System.getenv().containsKey(ClusterFolder.ENDPOINTS_VARIABLE);
        return isDefault ? "" : " --dir " + ShellWord.of(folder().path());
    }
}
