package io.quorate.server.config;

import io.quorate.api.NodeId;
import io.quorate.api.internal.DurableFiles;
import io.quorate.config.reader.PlainPath;
import io.quorate.runtime.backup.SetAside;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of a node's files. A marker file in it records the config with which the node was last started, and the
 * folder's own path at that time, which distinguishes a copy from the original.
 */
public final class NodeFolder {

    private static final String MARKER = "started-by";

    /** A folder that some file systems create at their root. It does not belong to the node. */
    private static final String LOST_AND_FOUND = "lost+found";

    private static final Pattern NAME = Pattern.compile("node-([1-9]\\d{0,4})");

    private final Path folder;

    public NodeFolder(Path folder) {
        this.folder = folder;
    }

    /** Whether the folder holds a log. */
    public boolean hasLog() {
        Path log = folder.resolve(NodeConfig.CONSENSUS_FOLDER);
        return Files.isDirectory(log) && !new NodeFolder(log).isEmpty();
    }

    /**
     * Whether the folder is known to hold no log. False if the log may only be out of reach: in a folder that cannot be
     * read, or behind a link to a disk that is not mounted.
     */
    public boolean lacksLog() {
        Path nearest = folder.resolve(NodeConfig.CONSENSUS_FOLDER).toAbsolutePath();
        while (nearest != null && Files.notExists(nearest, LinkOption.NOFOLLOW_LINKS)) {
            nearest = nearest.getParent();
        }
        return nearest != null && Files.isDirectory(nearest) && !hasLog();
    }

    /**
     * Moves the files of a stopped node into a new subfolder, since the folder itself may be a mount point. The log
     * moves last, so an interruption never leaves a store without its log.
     *
     * @return the subfolder; empty if there was nothing to move
     * @throws IOException also if the node runs, or keeps its log or store on another disk
     */
    public Optional<Path> setAside() throws IOException {
        return setAside(SetAside.dataIn(folder));
    }

    /** As {@link #setAside()}, but the further namespaces stay: they may be intact, and have no other copy. */
    public Optional<Path> setDefaultAside() throws IOException {
        return setAside(SetAside.dataIn(folder).stream()
                .filter(entry -> !entry.endsWith(NodeConfig.NAMESPACES_FOLDER))
                .toList());
    }

    private Optional<Path> setAside(List<Path> data) throws IOException {
        List<Path> entries = new ArrayList<>(data);
        entries.sort(Comparator.comparing(entry -> entry.endsWith(NodeConfig.CONSENSUS_FOLDER)));
        Optional<Path> aside = SetAside.move(folder, entries);
        if (aside.isPresent()) {
            // The file "reserve" only sets disk space aside, and the next start creates it again.
            DurableFiles.delete(aside.get().resolve("reserve"));
        }
        return aside;
    }

    /** Whether the folder holds no files of a node. */
    public boolean isEmpty() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.allMatch(file -> file.endsWith(LOST_AND_FOUND));
        } catch (IOException e) {
            return !Files.exists(folder);
        }
    }

    /** The nodes that keep files in a {@code server.data_dir}. */
    static Map<NodeId, NodeFolder> allIn(Path dataDirectory) {
        Map<NodeId, NodeFolder> nodes = new TreeMap<>();
        try (Stream<Path> files = Files.list(dataDirectory)) {
            for (Path file : files.filter(Files::isDirectory).toList()) {
                Matcher name = NAME.matcher(file.getFileName().toString());
                NodeFolder folder = new NodeFolder(file);
                if (name.matches() && Integer.parseInt(name.group(1)) <= NodeId.MAX && !folder.isEmpty()) {
                    nodes.put(NodeId.parse(name.group(1)), folder);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            return Map.of();
        }
        return nodes;
    }

    /** Whether the folder has the marker file that {@link #startedBy} writes. Older releases do not write it. */
    public boolean hasMarker() {
        return Files.exists(marker());
    }

    private Path marker() {
        return folder.resolve(MARKER);
    }

    /**
     * The config file with which the node was last started in this folder. Empty if that file is {@code config} or no
     * longer exists, or if this folder is a copy.
     */
    public Optional<Path> otherConfig(Path config) {
        try {
            List<String> lines = Files.readAllLines(marker());
            Path other = Path.of(lines.get(0));
            boolean isCopy = !Files.isSameFile(Path.of(lines.get(1)), folder);
            return isCopy || Files.isSameFile(other, config) ? Optional.empty() : Optional.of(other);
        } catch (IOException | RuntimeException e) {
            // There is no marker file, or the paths in it no longer exist.
            return Optional.empty();
        }
    }

    /**
     * Records in the folder's marker file that the node was started with {@code config}, unless the node keeps no
     * files.
     *
     * @param config the node's config file; the working directory if it has none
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
            // The marker file is optional. Without it, a later start with a different config is
            // just not detected.
        }
    }
}
