package io.quorate.server.namespace;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.support.DurableFiles;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The folder of a replica's own files, named by its group. Its file {@value #OWNER} has the ID and
 * the name of its namespace.
 */
record ReplicaFolder(Path path) {

    private static final String OWNER = "namespace";

    static ReplicaFolder of(NodeConfig config, int group) {
        return new ReplicaFolder(
                config.dataDirectory()
                        .resolve(NodeConfig.NAMESPACES_FOLDER)
                        .resolve(Integer.toString(group)));
    }

    /** The groups that have a folder on a node. */
    static List<Integer> groups(NodeConfig config) throws IOException {
        try (Stream<Path> folders =
                Files.list(config.dataDirectory().resolve(NodeConfig.NAMESPACES_FOLDER))) {
            return folders.map(folder -> folder.getFileName().toString())
                    .filter(name -> name.matches("[1-9][0-9]{0,4}"))
                    .map(Integer::valueOf)
                    .toList();
        }
    }

    /** The ID of the namespace; empty if the folder does not say. */
    OptionalLong owner() throws IOException {
        Path file = path.resolve(OWNER);
        String id =
                Files.exists(file)
                        ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                                .split(" ", 2)[0]
                        : "";
        return id.matches("[0-9a-f]{16}")
                ? OptionalLong.of(HexFormat.fromHexDigitsToLong(id))
                : OptionalLong.empty();
    }

    void create(Namespace owner) throws IOException {
        DurableFiles.createDirectories(path);
        DurableFiles.write(
                path.resolve(OWNER),
                HexFormat.of().toHexDigits(owner.getId()) + " " + owner.getName() + "\n");
    }

    void delete() throws IOException {
        DurableFiles.deleteTree(path);
    }
}
