package io.quorate.server.config;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Resolves the paths in a config file: a relative path is relative to that file, unless {@link
 * LegacyPaths} finds that the config was written for Quorate's first release, which resolved it
 * differently.
 */
final class ConfigPaths {
    private final Path folder;
    private final LegacyPaths legacy;

    /**
     * Creates the resolver for one config file.
     *
     * @param text the content of the file
     * @param warning receives the text of each warning
     */
    ConfigPaths(Path file, String text, Path workingDirectory, Consumer<String> warning) {
        this.folder = folderOf(file);
        this.legacy = new LegacyPaths(file, text, folder, workingDirectory, warning);
    }

    /**
     * The folder that contains a file. For a symbolic link, this is the folder of its target. For a
     * path that is not a regular file, such as a pipe, it is the working directory.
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

    /** Resolves a path relative to the config file, without the guesses of {@link LegacyPaths}. */
    Path resolve(String given) {
        Path path = Path.of(given);
        return path.isAbsolute() ? path : PlainPath.of(folder.resolve(path));
    }

    /**
     * Resolves {@code server.data_dir}.
     *
     * @throws IllegalArgumentException if the directory may hold the data of another cluster; the
     *     message is worded to follow the setting's name
     */
    String data(String given) {
        Path normal = resolve(given);
        return legacy.dataDirectory(Path.of(given), normal).orElse(normal).toString();
    }

    /**
     * The nodes' folders that Quorate's first release created outside the directory that {@link
     * #data} returns.
     */
    Map<NodeId, Path> legacyFolders(String given) {
        return legacy.nodeFolders(Path.of(given), resolve(given));
    }

    /**
     * Resolves the path in a setting other than {@code server.data_dir}. The path may contain
     * {@code {node}} for a node's ID.
     */
    String file(String key, String given) {
        Path normal = resolve(given);
        return given.isEmpty()
                ? ""
                : legacy.file(key, Path.of(given), normal).orElse(normal).toString();
    }
}
