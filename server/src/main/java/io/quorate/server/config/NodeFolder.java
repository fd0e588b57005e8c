package io.quorate.server.config;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of a node's files. A marker file in it records the config with which the node was last
 * started, and the folder's own path at that time, which distinguishes a copy from the original.
 */
public final class NodeFolder {

    private static final String MARKER = "started-by";

    /** A folder at the root of some file systems. */
    private static final String LOST_AND_FOUND = "lost+found";

    private static final Pattern NAME = Pattern.compile("node-([1-9]\\d{0,4})");

    private final Path folder;

    public NodeFolder(Path folder) {
        this.folder = folder;
    }

    /** Whether the folder holds no files of a node. */
    public boolean isEmpty() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.allMatch(file -> file.endsWith(LOST_AND_FOUND));
        } catch (IOException e) {
            return !Files.exists(folder);
        }
    }

    /**
     * The non-empty node folders in a {@code server.data_dir} that were not last started with
     * another config.
     */
    static Map<NodeId, Path> availableTo(Path config, Path dataDirectory) {
        Map<NodeId, Path> available = new TreeMap<>();
        allIn(dataDirectory)
                .forEach(
                        (node, folder) -> {
                            if (folder.otherConfig(config).isEmpty()) {
                                available.put(node, folder.folder);
                            }
                        });
        return available;
    }

    /** The nodes that keep files in a {@code server.data_dir}. */
    static Map<NodeId, NodeFolder> allIn(Path dataDirectory) {
        Map<NodeId, NodeFolder> nodes = new TreeMap<>();
        try (Stream<Path> files = Files.list(dataDirectory)) {
            for (Path file : files.filter(Files::isDirectory).toList()) {
                Matcher name = NAME.matcher(file.getFileName().toString());
                NodeFolder folder = new NodeFolder(file);
                if (name.matches()
                        && Integer.parseInt(name.group(1)) <= NodeId.MAX
                        && !folder.isEmpty()) {
                    nodes.put(NodeId.parse(name.group(1)), folder);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            return Map.of();
        }
        return nodes;
    }

    /** Whether a node was started here by a version that writes the marker. */
    boolean hasMarker() {
        return Files.exists(marker());
    }

    private Path marker() {
        return folder.resolve(MARKER);
    }

    /**
     * The config with which the node was last started here, if it is another one and still exists.
     */
    public Optional<Path> otherConfig(Path config) {
        try {
            List<String> lines = Files.readAllLines(marker());
            Path other = Path.of(lines.get(0));
            boolean isCopy = !Files.isSameFile(Path.of(lines.get(1)), folder);
            return isCopy || Files.isSameFile(other, config)
                    ? Optional.empty()
                    : Optional.of(other);
        } catch (IOException | RuntimeException e) {
            // There is no marker, or the paths in it no longer exist.
            return Optional.empty();
        }
    }

    /**
     * Writes the marker for a node that was started here, unless the node keeps no files.
     *
     * @param config its config file; the working directory if it has none
     */
    public void startedBy(Path config) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        List<String> lines =
                List.of(PlainPath.of(config).toString(), PlainPath.of(folder).toString());
        try {
            Files.write(marker(), lines);
        } catch (IOException e) {
            // The node works without the marker, but cannot recognize another config then.
        }
    }
}
