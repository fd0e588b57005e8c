package io.quorate.server.config;

import io.quorate.api.internal.TypedText;
import io.quorate.config.reader.ConfigPaths;
import io.quorate.config.reader.PlainPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the data of a config of 0.1.0 where {@code server.data_dir} does not lead, so that no node starts empty beside
 * them. That release took relative paths from the working directory. Its {@code init} wrote absolute ones, which stay
 * behind when the cluster's folder is moved or copied.
 *
 * @param text the content of the file {@code config}
 */
record MisplacedData(Path config, String text, Path workingDirectory) {

    /** The comment in which that {@code init} named the folder of the config. */
    private static final Pattern OWN_FOLDER = Pattern.compile(
            "(?m)^# .*quorate (?:serve --config|config check) (/.*)/quorate\\.toml" + "(?: --node 1)?\\s*$");

    /**
     * Resolves {@code server.data_dir}.
     *
     * @throws IllegalArgumentException if the config's nodes have data elsewhere, or these are another cluster's; the
     *     message is worded to follow the setting's name
     */
    String resolve(String given) {
        Path resolved = ConfigPaths.of(config).resolve(given);
        Optional<Path> other = find(Path.of(given), resolved);
        if (other.isPresent()
                && !Path.of(given).isAbsolute()
                && !NodeFolder.allIn(resolved).isEmpty()) {
            throw new IllegalArgumentException(
                    "leads to %s, but there are data of nodes in %s as well; move the current folder of each node into one of them, name that in data_dir, and move the other away"
                            .formatted(resolved, other.get()));
        }
        if (other.isEmpty() && isOfTheOriginal(Path.of(given))) {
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
     * Another directory with nodes of this config; empty if there is none.
     *
     * @param given {@code server.data_dir} as it is written
     * @param resolved where it leads
     */
    private Optional<Path> find(Path given, Path resolved) {
        return (given.isAbsolute() ? movedWithConfig(given) : inWorkingDirectory(given))
                .filter(other -> !isSame(other, resolved))
                .filter(this::hasOwnNodes);
    }

    /** Whether this is a copy of a config that still exists, and whose nodes have their data in {@code given}. */
    private boolean isOfTheOriginal(Path given) {
        return originOf(given)
                        .map(origin -> origin.resolve("quorate.toml"))
                        .filter(original -> Files.exists(original) && !isSame(original, config))
                        .isPresent()
                && !NodeFolder.allIn(given).isEmpty();
    }

    /** The folder for which the config was written, if {@code given} lies in it. */
    private Optional<Path> originOf(Path given) {
        Matcher own = OWN_FOLDER.matcher(text);
        return own.find() ? Optional.of(Path.of(own.group(1))).filter(given::startsWith) : Optional.empty();
    }

    private Optional<Path> movedWithConfig(Path given) {
        return originOf(given).map(origin -> ConfigPaths.of(config).folder().resolve(origin.relativize(given)));
    }

    private Optional<Path> inWorkingDirectory(Path given) {
        boolean isRuledOut =
                text.lines().map(TypedText::plain).anyMatch(line -> line.startsWith(ConfigReader.RELATIVE_PATHS));
        return isRuledOut ? Optional.empty() : Optional.of(PlainPath.of(workingDirectory.resolve(given)));
    }

    private boolean hasOwnNodes(Path directory) {
        return NodeFolder.allIn(directory).values().stream()
                .anyMatch(node -> node.otherConfig(config).isEmpty());
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException oneIsMissing) {
            return false;
        }
    }
}
