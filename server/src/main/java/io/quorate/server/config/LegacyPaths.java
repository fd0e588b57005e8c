package io.quorate.server.config;

import io.quorate.api.NodeId;
import io.quorate.api.support.TypedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves the paths in a config that may have been written for Quorate's first release. All
 * heuristics for such configs are in this class. Where it returns empty, {@link ConfigPaths}
 * applies the normal rule: relative paths are relative to the config file.
 *
 * <p>That release differs in two ways, and a comment in the file reveals each:
 *
 * <ul>
 *   <li>Its relative paths were relative to the working directory. They still lead there if the
 *       files exist only there, unless the config has the line {@link ConfigReader#RELATIVE_PATHS}.
 *   <li>Its {@code init} wrote absolute paths, and named the config's own path in a comment. If the
 *       config is now in another folder, these paths move with it.
 * </ul>
 */
final class LegacyPaths {
    private static final String NODE = "{node}";
    private static final String SET_DATA_DIR = "--set " + ConfigSchema.DATA_DIR + "=";

    /**
     * Matches the comment in which the first release's {@code init} command wrote the config file's
     * path into that file.
     */
    private static final Pattern OWN_PATH =
            Pattern.compile(
                    "(?m)^# .*quorate (?:serve --config|config check) (/.*)/quorate\\.toml"
                            + "(?: --node 1)?\\s*$");

    private final Path config;
    private final Path folder;

    /**
     * The process's working directory; empty if the config states that its paths are relative to
     * the config file.
     */
    private final Optional<Path> workingDirectory;

    /**
     * The folder in which {@code init} created the config; empty if the config is still there, or
     * does not name that folder.
     */
    private final Optional<Path> original;

    private final Consumer<String> warning;

    /**
     * Detects from the comments in a config file whether it may be from the first release.
     *
     * @param text the content of the file
     * @param folder the folder of the file
     */
    LegacyPaths(
            Path config,
            String text,
            Path folder,
            Path workingDirectory,
            Consumer<String> warning) {
        this.config = config;
        this.folder = folder;
        this.warning = warning;
        this.workingDirectory =
                text.lines()
                                .map(TypedText::plain)
                                .anyMatch(line -> line.startsWith(ConfigReader.RELATIVE_PATHS))
                        ? Optional.empty()
                        : Optional.of(workingDirectory);
        Matcher own = OWN_PATH.matcher(text);
        this.original =
                own.find()
                        ? Optional.of(Path.of(own.group(1))).filter(path -> !isSame(path, folder))
                        : Optional.empty();
    }

    private static boolean isSame(Path original, Path folder) {
        try {
            return Files.isSameFile(original, folder);
        } catch (IOException originalIsGone) {
            return false;
        }
    }

    /**
     * The directory that {@code server.data_dir} refers to in a config of the first release; empty
     * if the path needs no special treatment.
     *
     * @param normal the directory if a relative path is resolved against the config file, as usual
     * @throws IllegalArgumentException if the directory may hold the data of another cluster
     */
    Optional<Path> dataDirectory(Path given, Path normal) {
        if (given.isAbsolute()) {
            return original.map(origin -> dataOfMovedConfig(origin, given));
        }
        Optional<Path> old = inWorkingDirectory(given, normal);
        if (old.isPresent() && servesAllNodes(old.get(), normal)) {
            return Optional.of(withWarning(ConfigSchema.DATA_DIR, old.get()));
        }
        old.flatMap(directory -> splitDataWarning(directory, normal)).ifPresent(warning);
        return Optional.empty();
    }

    /**
     * The node folders under the working directory, if the data is split: some nodes have their
     * files there, and others beside the config.
     */
    Map<NodeId, Path> nodeFolders(Path given, Path normal) {
        return inWorkingDirectory(given, normal)
                .filter(old -> !servesAllNodes(old, normal))
                .map(old -> NodeFolder.availableTo(config, old))
                .orElse(Map.of());
    }

    /**
     * The folder of a node's files. If the first release left a folder for the node under the
     * working directory, that folder is used, unless the node has since been started in {@code
     * server.data_dir}.
     */
    static Path nodeFolder(Config config, NodeId node) {
        Path normal = Path.of(config.text(ConfigSchema.DATA_DIR)).resolve("node-" + node);
        return new NodeFolder(normal).hasMarker()
                ? normal
                : config.legacyFolders().getOrDefault(node, normal);
    }

    /**
     * The error message if {@code server.data_dir} is ambiguous, because the node has run both
     * under the working directory and beside the config.
     */
    static Optional<String> ambiguity(Config config, NodeId node) {
        Path chosen = nodeFolder(config, node);
        return Optional.ofNullable(config.legacyFolders().get(node))
                .filter(old -> !old.equals(chosen))
                .map(old ->
                        "may mean two folders with files of node %s: %s"
                                .formatted(
                                        node,
                                        howToChoose(
                                                chosen.resolveSibling(""),
                                                old.resolveSibling(""))));
    }

    /**
     * The file that a setting other than {@code server.data_dir} refers to in a config of the first
     * release; empty if the usual path, {@code normal}, applies. The file's name may contain {@code
     * {node}}.
     */
    Optional<Path> file(String key, Path given, Path normal) {
        if (given.isAbsolute()) {
            return original.map(origin -> moved(origin, given))
                    .filter(moved -> exists(moved) || !exists(given));
        }
        return inWorkingDirectory(given, normal)
                .filter(old -> !exists(normal) && exists(old))
                .map(old -> withWarning(key, old));
    }

    private Optional<Path> inWorkingDirectory(Path given, Path normal) {
        return workingDirectory
                .filter(directory -> !given.isAbsolute())
                .map(directory -> PlainPath.of(directory.resolve(given)))
                .filter(old -> !old.equals(normal));
    }

    /**
     * Whether all nodes keep using the data directory under the working directory ({@code old}),
     * because none has files beside the config ({@code normal}).
     */
    private boolean servesAllNodes(Path old, Path normal) {
        // The directory may be a newly mounted disk on which no node has started yet.
        boolean isNewDisk =
                Files.isDirectory(old) && new NodeFolder(old).isEmpty() && !Files.exists(normal);
        return !hasNodes(normal) && (isNewDisk || !NodeFolder.availableTo(config, old).isEmpty());
    }

    private Path withWarning(String key, Path old) {
        warning.accept(
                "%s is %s, in the working directory, as for earlier versions; paths are relative to the config file: write \"%s\", and it is found from everywhere"
                        .formatted(key, old, folder.relativize(old)));
        return old;
    }

    /**
     * The warning for the case that the data directory under the working directory holds files of
     * nodes, but not all nodes use it.
     */
    private Optional<String> splitDataWarning(Path old, Path normal) {
        Map<NodeId, Path> available = NodeFolder.availableTo(config, old);
        if (!available.isEmpty()) {
            return Optional.of(
                    "there are files of node %s in %s, in the working directory, as for earlier versions, and of node %s in %s; %s"
                            .formatted(
                                    ids(available),
                                    old,
                                    ids(NodeFolder.allIn(normal)),
                                    normal,
                                    howToChoose(normal, old)));
        }
        Map<NodeId, NodeFolder> others = new TreeMap<>(NodeFolder.allIn(old));
        others.keySet().removeAll(NodeFolder.allIn(normal).keySet());
        return others.values().stream()
                .flatMap(each -> each.otherConfig(config).stream())
                .findFirst()
                .map(owner ->
                        "the files of node %s in %s belong to %s, and this config has its own in %s; %s"
                                .formatted(
                                        ids(others), old, owner, normal, howToChoose(normal, old)));
    }

    /**
     * Chooses the data directory for a config that was moved or copied: either the absolute path in
     * the config, or the corresponding path in the config's new folder.
     */
    private Path dataOfMovedConfig(Path origin, Path written) {
        Path moved = moved(origin, written);
        boolean isCopy = Files.exists(origin.resolve("quorate.toml"));
        String advice =
                "write \"data\" for those beside the config, or start with "
                        + SET_DATA_DIR
                        + written;
        if (moved.equals(written)) {
            if (isCopy) {
                warning.accept(
                        "this config is a copy of that in %s; both may work on the same data, in %s"
                                .formatted(origin, written));
            }
            return written;
        }
        if (!hasNodes(written)) {
            // The directory may be a newly mounted disk on which no node has started yet.
            boolean isNewDisk = Files.isDirectory(written) && !Files.exists(moved) && !isCopy;
            return isNewDisk ? written : moved;
        }
        if (hasNodes(moved)) {
            if (!isCopy) {
                throw new IllegalArgumentException(
                        "is %s, but there are data in %s as well; %s"
                                .formatted(written, moved, advice));
            }
            warning.accept(
                    "this config is a copy of that in %s, and has data of its own in %s; for those in %s start with %s"
                            .formatted(origin, moved, written, SET_DATA_DIR + written));
            return moved;
        }
        boolean isInUse =
                Files.exists(origin.resolve("run"))
                        || NodeFolder.availableTo(config, written).isEmpty();
        if (isCopy && isInUse) {
            throw new IllegalArgumentException(
                    "is %s, the data of the cluster from which this config was copied; %s"
                            .formatted(written, advice));
        }
        warning.accept(
                "this config was written for %s, and goes on with the data there, in %s"
                        .formatted(origin, written));
        return written;
    }

    /** The path in the config's present folder that corresponds to one in its original folder. */
    private Path moved(Path origin, Path path) {
        return path.startsWith(origin) ? folder.resolve(origin.relativize(path)) : path;
    }

    private static boolean hasNodes(Path dataDirectory) {
        return !NodeFolder.allIn(dataDirectory).isEmpty();
    }

    private static String ids(Map<NodeId, ?> nodes) {
        return nodes.keySet().stream().map(NodeId::toString).collect(Collectors.joining(", "));
    }

    private static String howToChoose(Path one, Path other) {
        return "to choose, start with " + SET_DATA_DIR + one + " or " + SET_DATA_DIR + other;
    }

    /** Whether a file exists. For a path with {@code {node}}, a match for any node counts. */
    private static boolean exists(Path path) {
        if (!path.toString().contains(NODE)) {
            return Files.exists(path);
        }
        Path parent = path.getParent();
        if (parent == null || parent.toString().contains(NODE)) {
            return parent != null && exists(parent);
        }
        String name = Pattern.quote(String.valueOf(path.getFileName())).replace(NODE, "\\E\\d+\\Q");
        try (Stream<Path> files = Files.list(parent)) {
            return files.anyMatch(file -> file.getFileName().toString().matches(name));
        } catch (IOException e) {
            return false;
        }
    }
}
