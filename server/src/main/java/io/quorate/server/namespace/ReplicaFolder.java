package io.quorate.server.namespace;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.internal.DurableFiles;
import io.quorate.kv.state.KeptWindow;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of a replica's own files, named by its group. Its file {@value #OWNER} describes its namespace, so that
 * the folder can be used without a catalog.
 */
record ReplicaFolder(Path path) {
    private static final String OWNER = "namespace";
    private static final String ENDED = "ended";
    static final String LOG = "log";
    static final String KEPT_SUFFIX = "-deleted";
    private static final Pattern OWNER_FORMAT =
            Pattern.compile("([0-9a-f]{16}) (\\S+) ([1-9]\\d{0,17}) ([1-9]\\d{0,17})\n");

    /** The namespace that a folder belongs to. */
    record Owner(long id, String name, KeptWindow window) {}

    /** The folder of all further namespaces on a node. */
    static Path parentOf(NodeConfig config) {
        return config.dataDirectory().resolve(NodeConfig.NAMESPACES_FOLDER);
    }

    /** The log that the replicas of a node share. */
    static Path logOf(NodeConfig config) {
        return parentOf(config).resolve(LOG);
    }

    static ReplicaFolder of(NodeConfig config, int group) {
        return new ReplicaFolder(parentOf(config).resolve(Integer.toString(group)));
    }

    /** The groups that have a folder on a node. */
    static List<Integer> groups(NodeConfig config) throws IOException {
        return groups(config, "");
    }

    /** The groups that have a file whose name is their number and a suffix. */
    static List<Integer> groups(NodeConfig config, String suffix) throws IOException {
        return groupsIn(parentOf(config), suffix);
    }

    static List<Integer> groupsIn(Path parent, String suffix) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        Pattern format = Pattern.compile("([1-9][0-9]{0,4})" + Pattern.quote(suffix));
        try (Stream<Path> files = Files.list(parent)) {
            return files.map(file -> format.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> Integer.valueOf(name.group(1)))
                    .toList();
        }
    }

    /** Empty if the folder does not say. */
    Optional<Owner> owner() throws IOException {
        Path file = path.resolve(OWNER);
        Matcher fields = OWNER_FORMAT.matcher(
                Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "");
        return fields.matches()
                ? Optional.of(new Owner(
                        HexFormat.fromHexDigitsToLong(fields.group(1)),
                        fields.group(2),
                        new KeptWindow(Long.parseLong(fields.group(3)), Long.parseLong(fields.group(4)))))
                : Optional.empty();
    }

    /** Writes nothing to a folder that exists, whose disk may be full. */
    void create(Namespace owner) throws IOException {
        if (owner().isEmpty()) {
            DurableFiles.createDirectories(path);
            DurableFiles.write(
                    path.resolve(OWNER),
                    HexFormat.of().toHexDigits(owner.getId())
                            + " "
                            + owner.getName()
                            + " "
                            + owner.getHistoryVersions()
                            + " "
                            + owner.getHistoryBytes()
                            + "\n");
        }
    }

    /** Whether this is the last replica of a group that has ended. */
    boolean hasEnded() {
        return Files.exists(path.resolve(ENDED));
    }

    void markEnded() throws IOException {
        DurableFiles.write(path.resolve(ENDED), "");
    }

    /** Where the folder is kept after its namespace was deleted in this node's absence. */
    ReplicaFolder kept() {
        return new ReplicaFolder(path.resolveSibling(path.getFileName() + KEPT_SUFFIX));
    }

    /** Where the folder is kept after its state has diverged. */
    Path evidence() {
        return path.resolveSibling(path.getFileName() + "-diverged");
    }

    /** Deletes the folder, unless it is the first of its group whose state has diverged. */
    void discard() throws IOException {
        if (new DivergenceMark(path).read().isPresent() && !Files.exists(evidence())) {
            DurableFiles.move(path, evidence());
        }
        DurableFiles.deleteTree(path);
    }

    /** Deletes all that is left of a deleted namespace. */
    void delete() throws IOException {
        DurableFiles.deleteTree(evidence());
        DurableFiles.deleteTree(path);
    }
}
