package io.quorate.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Resolves the paths in a config file: a relative path is relative to that file. */
final class ConfigPaths {
    private final Path folder;
    private final MisplacedData misplaced;

    /**
     * Creates the resolver for one config file.
     *
     * @param text the content of the file
     */
    ConfigPaths(Path file, String text, Path workingDirectory) {
        this.folder = folderOf(file);
        this.misplaced = new MisplacedData(file, text, workingDirectory);
    }

    /**
     * The folder that contains a file. For a symbolic link, this is the folder of its target. For a path that is not a
     * regular file, such as a pipe, it is the working directory.
     */
    static Path folderOf(Path file) {
        Path found = PlainPath.of(file);
        if (!Files.isRegularFile(found)) {
            return Path.of("").toAbsolutePath();
        }
        try {
            while (Files.isSymbolicLink(found)) {
                found = PlainPath.of(found.resolveSibling(Files.readSymbolicLink(found)));
            }
        } catch (IOException e) {
            // Falls back to the folder of the unreadable link.
        }
        Path parent = found.getParent();
        return parent == null ? found : parent;
    }

    /** Resolves a path relative to the config file. */
    Path resolve(String given) {
        Path path = Path.of(given);
        return path.isAbsolute() ? path : PlainPath.of(folder.resolve(path));
    }

    /**
     * Resolves {@code server.data_dir}.
     *
     * @throws IllegalArgumentException if the config's nodes have data elsewhere, or these are another cluster's; the
     *     message is worded to follow the setting's name
     */
    String data(String given) {
        Path resolved = resolve(given);
        Optional<Path> other = misplaced.find(Path.of(given), resolved);
        if (other.isPresent()
                && !Path.of(given).isAbsolute()
                && !NodeFolder.allIn(resolved).isEmpty()) {
            throw new IllegalArgumentException(
                    "leads to %s, but there are data of nodes in %s as well; move the current folder of each node into one of them, name that in data_dir, and move the other away"
                            .formatted(resolved, other.get()));
        }
        if (other.isEmpty() && misplaced.isOfTheOriginal(Path.of(given))) {
            throw new IllegalArgumentException(
                    "is %s, the data of the cluster from which this config was copied; for a cluster of its own, write data_dir = \"data\" under [server]"
                            .formatted(resolved));
        }
        if (other.isPresent()) {
            throw new IllegalArgumentException(
                    "leads to %s, but there are data of nodes in %s; to go on with those, write data_dir = \"%s\" under [server]; otherwise move them away"
                            .formatted(resolved, other.get(), other.get()));
        }
        return resolved.toString();
    }

    /**
     * Resolves the path in a setting other than {@code server.data_dir}. The path may contain {@code {node}} for a
     * node's ID.
     */
    String file(String given) {
        return given.isEmpty() ? "" : resolve(given).toString();
    }
}
