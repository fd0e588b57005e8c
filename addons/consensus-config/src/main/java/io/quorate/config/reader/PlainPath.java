package io.quorate.config.reader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Normalizes paths as the operating system resolves them. Unlike {@link Path#normalize}, it handles {@code ..} after a
 * symbolic link correctly.
 */
public final class PlainPath {

    private PlainPath() {}

    /**
     * The absolute path without {@code .} and {@code ..}. A symbolic link is resolved only if {@code ..} follows it.
     */
    public static Path of(Path path) {
        Path absolute = path.toAbsolutePath();
        Path plain = absolute.getRoot();
        for (Path name : absolute) {
            plain = switch (name.toString()) {
                case "", "." -> plain;
                case ".." -> parent(plain);
                default -> plain.resolve(name);
            };
        }
        return plain;
    }

    private static Path parent(Path path) {
        Path from = path;
        try {
            from = Files.isSymbolicLink(path) ? path.toRealPath() : path;
        } catch (IOException e) {
            // The link is dangling, so its own location is used.
        }
        Path parent = from.getParent();
        return parent == null ? from : parent;
    }
}
