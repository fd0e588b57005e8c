package io.quorate.config.reader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Resolves the paths in a config file: a relative path is relative to that file. */
public record ConfigPaths(Path folder) {

    public static ConfigPaths of(Path file) {
        return new ConfigPaths(folderOf(file));
    }

    /**
     * The folder that contains a file. For a symbolic link, this is the folder of its target. For a path that is not a
     * regular file, such as a pipe, it is the working directory.
     */
    private static Path folderOf(Path file) {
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
    public Path resolve(String given) {
        Path path = Path.of(given);
        return path.isAbsolute() ? path : PlainPath.of(folder.resolve(path));
    }
}
